package io.minos.scenarios.gate.baseline;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.logs.RunLogs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/** Applies a baseline to a run that has been judged, whichever runner or JVM has written its directory. */
public final class BaselineReports {

    private BaselineReports() {}

    /** Returns the judgement with the baseline among its facts. A failure to write the reports changes no outcome. */
    public static Judgement apply(Baseline baseline, Judgement judgement, Path directory, PrintWriter terminal) {
        if (!baseline.given()) {
            return judgement;
        }
        Judgement recorded = baseline.recordIn(judgement);
        try {
            Reports.restate(directory, recorded, RunLogs.in(directory));
        } catch (IOException e) {
            terminal.println("The reports in " + directory + " do not show the baseline: " + e.getMessage());
        }
        return recorded;
    }
}
