package com.example.manual;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.BugHunt;
import io.minos.scenarios.ScenarioRun;
import java.io.IOException;
import java.nio.file.Path;

/** Starts a run and a hunt, as docs/java-store.md shows. */
final class OwnLauncher {
    private OwnLauncher() {}

    static String launch(Path run, Path hunt) throws IOException, InterruptedException {
        Judgement judgement = ScenarioRun.of("kills").target("own").seed(1).run(run);
        Verdict hunted = BugHunt.ofTarget("own").run(hunt);
        return judgement.verdict() == Verdict.VALID && hunted == Verdict.VALID ? "" : judgement.reason();
    }
}
