package io.minos.scenarios.launch;

import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Repeats a run that is UNKNOWN, as a busy machine can make it. The last attempt counts, whatever its verdict. */
record RetriedRun(PlannedRun run, int retries) {
    Judgement perform(Path directory, PrintWriter terminal) {
        List<String> reports = new ArrayList<>();
        try {
            Judgement judgement = run.perform(directory, terminal);
            while (reports.size() < retries && deservesRetry(judgement)) {
                reports.add(Files.readString(directory.resolve(Reports.HTML)));
                FileTrees.delete(directory);
                terminal.printf(Locale.ROOT, "%nThe run is undecided; retry %d of %d.%n", reports.size(), retries);
                judgement = run.perform(Files.createDirectory(directory), terminal);
            }
            // A run needs an empty directory, so these are written last.
            for (int i = 0; i < reports.size(); i++) {
                Reports.replace(directory.resolve("unknown-" + (i + 1) + ".html"), reports.get(i));
            }
            return judgement;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An unexplained exit or outage may be a rare bug, which a retry would hide. */
    private static boolean deservesRetry(Judgement judgement) {
        int exitCode = Baseline.recordedIn(judgement).exitCode(judgement);
        return exitCode == Verdict.UNKNOWN.exitCode()
                && judgement.toConfirm().isEmpty()
                && judgement.checks().stream()
                        .noneMatch(check -> check.check().equals(NodeLogs.NAME) && check.verdict() == Verdict.UNKNOWN);
    }
}
