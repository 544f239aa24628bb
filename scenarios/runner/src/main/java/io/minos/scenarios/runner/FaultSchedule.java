package io.minos.scenarios.runner;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nemesis thread: carries out the scenario's faults while the load goes on, and heals all at its end. */
final class FaultSchedule {
    private static final long POLL_MILLIS = 50;
    private static final long OBSERVE_NANOS = Duration.ofSeconds(1).toNanos();
    /** A heal may restart every node and free a disk, and is tried three times; each step has a deadline of its own. */
    private static final Duration END_WITHIN = Duration.ofMinutes(10);

    private final StoppableFaults faults;
    private final Progress progress;
    private final FaultRounds rounds;
    private final Thread thread = new Thread(this::work, "nemesis");
    private volatile boolean through;
    private volatile boolean inForce;
    private volatile boolean ended;
    private volatile @Nullable Throwable failure;
    private long observedNanos = System.nanoTime();

    /**
     * The load begins now.
     *
     * @param state for faults that wait for a moment
     * @param load how long it is, as the scenario says
     */
    FaultSchedule(List<FaultSpec> specs, Faults faults, ClusterState state, Duration load, Progress progress) {
        this.faults = new StoppableFaults(faults);
        this.progress = progress;
        this.rounds = new FaultRounds(specs, this.faults, state, load, System::nanoTime, progress::invocations, progress::faults);
        this.through = specs.isEmpty();
        thread.setDaemon(true);
        thread.start();
    }

    /** Whether the load may end without cutting a fault short: each has had its turn, or will not have one. */
    boolean isThrough() {
        return through || !thread.isAlive();
    }

    /** Returns whether a fault is being injected, is in force or is being healed. */
    boolean hasFault() {
        return inForce || faults.isInjecting();
    }

    /** Heals everything now, whatever is under way, and injects nothing more. */
    void abort() {
        ended = true;
        faults.stop();
    }

    /** The load is over: heals everything, and returns, when that is done, the faults that were never injected. */
    List<FaultSpec> end() throws InterruptedException {
        ended = true;
        thread.join(END_WITHIN.toMillis());
        if (thread.isAlive()) {
            throw new IllegalStateException("the faults were not healed within " + END_WITHIN.toSeconds() + " s");
        }
        if (failure != null) {
            throw new IllegalStateException("the nemesis failed: " + failure.getMessage(), failure);
        }
        return rounds.neverInjected();
    }

    private void work() {
        try {
            while (!ended) {
                rounds.next(() -> ended);
                inForce = rounds.anyInForce();
                observe();
                through = rounds.areThrough();
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            // aborted; healing is all that is left to do
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        progress.faults("healing");
        faults.healAll();
        progress.faults("");
    }

    private void observe() {
        if (rounds.anyInForce() && System.nanoTime() - observedNanos >= OBSERVE_NANOS) {
            observedNanos = System.nanoTime();
            faults.observe();
        }
    }
}
