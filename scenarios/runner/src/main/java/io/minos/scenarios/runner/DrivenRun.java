package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;

/** A run whose load and faults are somebody else's: it begins and ends as {@link Run} does, and is judged by what was recorded meanwhile. */
public final class DrivenRun implements Closeable {
    private final Path directory;
    private final SystemUnderTest system;
    private final HistoryWriter recorder;
    private final ProcessIds ids = new ProcessIds();
    private final StatusProbe probe;

    /**
     * Returns when every node serves.
     *
     * @param directory the run's own; made if missing
     * @param system not started yet; closed with this, or by the caller if this fails
     * @param facts for the history's first line
     */
    public DrivenRun(Path directory, SystemUnderTest system, ObjectNode facts) throws IOException {
        this.directory = directory;
        this.system = system;
        Files.createDirectories(directory);
        recorder = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts);
        try {
            Run.enter("setup", recorder);
            system.start(recorder, ids);
            Run.enter("load", recorder);
        } catch (IOException | RuntimeException | Error e) {
            recorder.close();
            throw e;
        }
        probe = new StatusProbe(system, recorder, new Progress());
    }

    /** For all that clients do and are told. Open until {@link #end}. */
    public HistoryWriter recorder() {
        return recorder;
    }

    public ProcessIds ids() {
        return ids;
    }

    /**
     * Waits until every node serves again, reads everything back, stops the nodes and judges. To be called when all calls have ended.
     *
     * @param heal heals all faults
     * @param timeout of one operation
     * @param prefixes of all keys that were written
     */
    public Judgement end(Runnable heal, Duration timeout, Collection<String> prefixes, Duration timePerCheck) throws IOException, InterruptedException {
        Run.enter("heal", recorder);
        heal.run();
        var finals = new FinalPhase(timeout, system, recorder, ids, prefixes);
        Run.enter("recovery", recorder);
        finals.awaitRecovery();
        Run.enter("final", recorder);
        finals.read();
        probe.close();
        Run.enter("done", recorder);
        system.stop();
        recorder.close();
        Judgement judgement = Run.judge(directory, system.logs(), timePerCheck);
        if (judgement.verdict() != Verdict.VALID) {
            system.keepData();
        }
        return judgement;
    }

    /** Closes the system too, whatever state it is in. */
    @Override
    public void close() throws IOException {
        probe.close();
        try {
            system.close();
        } finally {
            recorder.close();
        }
    }
}
