package io.minos.scenarios.run;

import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.reports.ForeignHistory;
import io.minos.reports.Reports;
import io.minos.reports.text.CrashFiles;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.run.composer.CommandLauncher;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes the reports, and keeps the nodes' data unless the run is VALID. */
final class ReportPhase {
    private ReportPhase() {}

    static void perform(
            Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs, History history)
            throws IOException {
        StoredCertificate.write(history, directory);
        report(directory, judgement, logs, history.events());
    }

    /** @param always whether the data is kept after a VALID too */
    static void keepData(
            ClusterLifecycle cluster, Path directory, Judgement judgement, boolean always, Consumer<String> notices) {
        try {
            if (always || judgement.verdict() != Verdict.VALID) cluster.keepData();
            else FileTrees.delete(directory.resolve(CommandLauncher.WORK));
        } catch (IOException e) {
            notices.accept(unsaved(e));
        }
    }

    /** A failure to save the nodes' files never hides a verdict. */
    static String unsaved(IOException failure) {
        return "The verdict stands, but not all of the nodes' files could be saved or removed: "
                + (failure instanceof AccessDeniedException ? "permission denied for " : "") + failure.getMessage();
    }

    /** A full disk must not keep the violation from being reported. */
    static void keepCrashFiles(RunContext run) {
        for (RecordedDisk disk : run.cluster
                .capability(RecordedDisks.class)
                .map(RecordedDisks::withoutSecrets)
                .orElse(List.of())) {
            Path files = CrashFiles.of(run.directory.resolve(RunLogs.NODES), disk.node());
            try {
                disk.writeLastCrash(files);
                Artifacts.maskKept(files);
            } catch (IOException e) {
                try {
                    FileTrees.delete(files);
                } catch (IOException further) {
                    run.progress.notice(unsaved(further));
                }
            }
        }
    }

    static void report(
            Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs, List<Event> events)
            throws IOException {
        Path file = Reports.history(directory);
        if (HistoryReader.run(file).filter(MaelstromHistory::isDescribedBy).isPresent()) {
            Recording recording = MaelstromHistory.of(
                            file.toString(),
                            events.isEmpty() ? HistoryReader.read(file).events() : events)
                    .recording();
            Reports.write(directory, judgement, new ForeignHistory(recording));
        } else {
            Reports.write(directory, judgement, logs, events);
        }
    }
}
