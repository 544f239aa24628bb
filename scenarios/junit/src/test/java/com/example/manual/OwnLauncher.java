package com.example.manual;

import io.minos.checker.judge.ModelSpec;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.BugHunt;
import io.minos.scenarios.ScenarioRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Starts a run, a hunt and a check, as docs/java-store.md and docs/histories.md show. */
final class OwnLauncher {
    private OwnLauncher() {}

    static String launch(Path run, Path hunt) throws IOException, InterruptedException {
        Judgement judgement = ScenarioRun.of("kills").target("own").seed(1).run(run);
        Verdict hunted = BugHunt.ofTarget("own").run(hunt);
        return judgement.verdict() == Verdict.VALID && hunted == Verdict.VALID ? "" : judgement.reason();
    }

    static Judgement check(Path history) {
        return ModelSpec.of("cas-register").judge(history, Duration.ofMinutes(1));
    }
}
