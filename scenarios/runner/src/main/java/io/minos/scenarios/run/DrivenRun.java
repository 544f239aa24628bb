package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.run.schedule.Faults;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A run whose requests and faults are the caller's own: the other phases are those of any {@link Run}. */
public final class DrivenRun implements Closeable {
    private static final Duration TIME_PER_CHECK = Duration.ofMinutes(1);

    private final SystemUnderTest system;
    private final RunContext run;
    private final GracePeriod grace;
    private final AtomicBoolean isEnding = new AtomicBoolean();

    /**
     * Returns when every node serves.
     *
     * @param directory the run's own; made if missing
     * @param system not started yet; closed with this, or by the caller if this fails
     * @param facts for the history's first line
     * @param progress may ask for a hold
     */
    public DrivenRun(Path directory, SystemUnderTest system, ObjectNode facts, Progress progress) throws IOException {
        this.system = system;
        run = new RunContext(directory, system, facts, progress);
        try {
            SetupPhase.perform(run);
        } catch (IOException | RuntimeException | Error e) {
            run.phases.stopMeter();
            run.recorder.close();
            throw e;
        }
        grace = GracePeriod.open(this::cutShort);
    }

    /** Judges the calls so far, if the JVM shuts down or the caller gives up before {@link #end}. */
    private void cutShort() {
        if (isEnding.getAndSet(true)) return;
        try (grace) {
            new RunEnding(run, TIME_PER_CHECK, List.of()).cutShort();
        } catch (IOException | RuntimeException e) {
            run.progress.notice("The history in " + run.directory + " was not judged: " + e.getMessage());
        }
    }

    /** For all that clients do and are told. Open until {@link #end}. */
    public HistoryWriter recorder() {
        return run.recorder;
    }

    public ProcessIds ids() {
        return run.ids;
    }

    /**
     * Holds the cluster if that was asked for and the calls so far show a violation. No fault may be injected or healed
     * meanwhile. Returns whether the cluster has been held, after which only {@link #end} is left to do.
     *
     * @param endCalls waits for the calls under way, and refuses further ones
     */
    public boolean holdAtViolation(Faults faults, Runnable endCalls, Duration timePerCheck)
            throws IOException, InterruptedException {
        new TeardownPhase.Holding(run, timePerCheck, List.of()).atViolation(Optional.of(faults), endCalls);
        return run.wasHeld();
    }

    /**
     * Waits until every node serves again, reads everything back, stops the nodes and judges. To be called when all
     * calls have ended. It fails as {@link Run#perform} does.
     *
     * @param heal heals all faults
     * @param timeout of one operation
     * @param prefixes of all keys that were written
     */
    public Judgement end(Runnable heal, Duration timeout, Collection<String> prefixes, Duration timePerCheck)
            throws IOException, InterruptedException {
        if (isEnding.getAndSet(true)) throw new InterruptedException("the run was interrupted");
        var phases = new PhaseSequence(run, List.of(), timeout, false, timePerCheck);
        RunEnding.Phases last = () -> {
            try {
                run.phases.enter(Phase.HEAL);
            } finally {
                heal.run();
            }
            var reads = new FinalState(system, new NodeRecovery(timeout, system, run.recorder, run.ids), prefixes);
            phases.fromRecovery(reads.settlingFor(Guarantees.of(run.facts).waitBeforeFinalReads()));
        };
        try (grace) {
            return phases.judge(last, false);
        }
    }

    /** Closes the system too, whatever state it is in. */
    @Override
    public void close() throws IOException {
        cutShort();
        run.abandon();
    }
}
