package io.minos.junit.harness;

import io.minos.checker.verdict.Judgement;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.reports.LongRunReports;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;

/** A scenario against real processes, as {@code minos run} does it. */
final class RealRun {
    private final Installation installation;
    private final TestOptions options;

    RealRun(Installation installation, RunPlan plan) {
        this.installation = installation.accepting(plan.of("baseline"));
        this.options = new TestOptions(plan);
    }

    Judged perform(Path directory) throws Exception {
        String source = options.scenario().orElseGet(() -> Catalogue.names().get(0));
        var planner = new RunPlanner(installation.planting(options.mutant()), options.ofRun());
        long seed = options.seed().orElseGet(() -> planner.defaultSeed(source));
        Judgement judgement = planner.perform(source, seed, directory, new PrintWriter(Writer.nullWriter()));
        new Provenance(judgement.run())
                .skipReasons()
                .forEach((kind, reason) -> HarnessLog.warn(source + " ran without " + kind + ", which " + reason));
        Optional<String> shrink = LongRunReports.isLongRun(directory) || new Provenance(judgement.run()).isAttached()
                ? Optional.empty()
                : Optional.of(NextCommands.of(judgement.run()).line("shrink", directory.toAbsolutePath()));
        return VerdictText.of(judgement, directory, "again   " + planner.command(source, seed), shrink);
    }
}
