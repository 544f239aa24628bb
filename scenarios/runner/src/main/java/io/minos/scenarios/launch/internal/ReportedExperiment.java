package io.minos.scenarios.launch.internal;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.process.internal.GracePeriod;
import io.minos.scenarios.scenario.Experiment;
import java.io.PrintWriter;
import java.nio.file.Path;

/**
 * A chaos experiment that a signal aborts like its abort condition, so that it still gets its report. Campaigns and
 * hunts do not use this, because they repeat an interrupted run.
 */
public record ReportedExperiment(RunSeries.Part run) implements RunSeries.Decorator {
    /** Returns any other run unchanged. */
    public static RunSeries.Part of(RunSeries.Part run) {
        boolean isExperiment = run instanceof AttachedRun
                || (run instanceof PlannedRun planned && !planned.written().experiment().equals(Experiment.NONE));
        return isExperiment ? new ReportedExperiment(run) : run;
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal) {
        try (var grace = GracePeriod.offer(() -> terminal.printf("%ninterrupted; healing, and writing the report%n"))) {
            return run.perform(directory, terminal);
        }
    }
}
