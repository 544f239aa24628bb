package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;

/** A run whose requests and faults are the caller's own: the {@link Runner} does everything before and after them. */
public final class DrivenRun implements Closeable {
    private final SystemUnderTest system;
    private final Runner runner;

    /**
     * Returns when every node serves.
     *
     * @param directory the run's own; made if missing
     * @param system not started yet; closed with this, or by the caller if this fails
     * @param facts for the history's first line
     */
    public DrivenRun(Path directory, SystemUnderTest system, ObjectNode facts) throws IOException {
        this.system = system;
        runner = new Runner(directory, system, facts, new Progress());
        try {
            runner.setUp();
        } catch (IOException | RuntimeException | Error e) {
            runner.recorder().close();
            throw e;
        }
    }

    /** For all that clients do and are told. Open until {@link #end}. */
    public HistoryWriter recorder() {
        return runner.recorder();
    }

    public ProcessIds ids() {
        return runner.ids();
    }

    /**
     * Waits until every node serves again, reads everything back, stops the nodes and judges. To be called when all calls have ended.
     *
     * @param heal heals all faults
     * @param timeout of one operation
     * @param prefixes of all keys that were written
     */
    public Judgement end(Runnable heal, Duration timeout, Collection<String> prefixes, Duration timePerCheck) throws IOException, InterruptedException {
        runner.heal(heal::run);
        runner.recoverAndRead(new FinalPhase(timeout, system, recorder(), ids(), prefixes), false);
        return runner.judge(timePerCheck, false);
    }

    /** Closes the system too, whatever state it is in. */
    @Override
    public void close() throws IOException {
        runner.abandon();
    }
}
