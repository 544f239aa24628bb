package io.minos.scenarios.cli.check;

import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.judge.StoredDispute;
import java.io.IOException;
import java.nio.file.Path;

/** A history in Minos's own format, judged as a run is, without a change to the run's directory. */
public final class RunHistory {
    private final Path file;
    private final Path directory;
    private final History history;

    /** @param path a history, or the directory of a run */
    public RunHistory(Path path, GuaranteeOptions guarantees) {
        file = HistoryFile.in(path);
        directory = file.toAbsolutePath().getParent();
        history = Run.history(directory, file);
        guarantees.restate(history);
    }

    /** Reads a history that keeps the guarantees of its run. */
    RunHistory(Path path) {
        this(path, new GuaranteeOptions());
    }

    History history() {
        return history;
    }

    Path file() {
        return file;
    }

    /** Refuses to pass a run's own history over a disagreement with Knossos that the run's result holds. */
    public Judgement judge(Judge judge) throws IOException {
        Judgement judgement = Run.judge(directory, history, RunLogs.in(directory), judge);
        if (judgement.verdict() == Verdict.VALID && file.toAbsolutePath().equals(Reports.history(directory))) {
            StoredDispute.requireJudgedAgain(directory, judgement);
        }
        return judgement;
    }

    /** Writes the reports, and a history that states the guarantees by which it was judged. */
    public void report(Path out, Judgement judgement) throws IOException {
        HistoryWriter.write(out.resolve(Reports.HISTORY), history.events());
        StoredCertificate.write(history, out);
        Run.report(out, judgement, RunLogs.in(directory), history.events());
    }
}
