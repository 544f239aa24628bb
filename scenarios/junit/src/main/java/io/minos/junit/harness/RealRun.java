package io.minos.junit.harness;

import io.minos.checker.verdict.Judgement;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.reports.LongRunReports;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.launch.RunRequest;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;

/** A scenario against real processes, as {@code minos run} does it. */
final class RealRun {
    private final Installation installation;
    private final Wishes wishes;

    RealRun(Installation installation, RunPlan plan) {
        this.installation = installation.accepting(plan.of("baseline"));
        this.wishes = new Wishes(plan);
    }

    Judged perform(Path directory) throws Exception {
        String source = wishes.scenario().orElseGet(() -> Catalogue.names().get(0));
        Overrides given = wishes.overrides();
        RunRequest request = new RunRequest(installation.planting(wishes.mutant())).workloads(wishes.workloads())
                .target(given.target().orElse(null)).nodes(given.nodes().orElse(null)).rate(given.rate().orElse(null))
                .hosts(wishes.plan().of("hosts").orElse(null)).timeLimit(wishes.plan().of("timeLimit").orElse(null))
                .set(wishes.parameters());
        long seed = wishes.seed().orElseGet(() -> request.defaultSeed(source));
        Judgement judgement = request.perform(source, seed, directory, new PrintWriter(Writer.nullWriter()));
        new Provenance(judgement.run()).skipReasons()
                .forEach((kind, reason) -> HarnessLog.warn(source + " ran without " + kind + ", which " + reason));
        Optional<String> shrink = LongRunReports.isLongRun(directory) || new Provenance(judgement.run()).isAttached()
                ? Optional.empty()
                : Optional.of(NextCommands.of(judgement.run()).line("shrink", directory.toAbsolutePath()));
        return VerdictText.of(judgement, directory, "again   " + request.command(source, seed), shrink);
    }
}
