package io.minos.scenarios.runner.internal.episode;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.internal.threads.Waits;
import io.minos.scenarios.runner.Faults;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One fault of an episode. It has a thread of its own, so that its probes and restarts hold up no other step. */
final class EpisodeFault {
    private final FaultSpec spec;
    private final EpisodeStage stage;
    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch cutShort = new CountDownLatch(1);
    private final CompletableFuture<Void> done;
    private volatile List<String> targets;
    private volatile long writesAtInjection = -1;
    private volatile long writesAtHeal = -1;

    /** Begins to inject the fault. */
    EpisodeFault(FaultSpec spec, EpisodeStage stage) {
        this.spec = spec;
        this.stage = stage;
        targets = spec.target().named().toList();
        done = CompletableFuture.runAsync(this::live, task -> Daemons.start("nemesis-" + spec.kind().text(), task));
    }

    private void live() {
        Faults.Injected fault = stage.faults().inject(spec);
        targets = fault.targets();
        writesAtInjection = stage.clients().writes();
        Waits.unlessInterrupted(() -> {
            if (spec.duration().isZero()) {
                released.await(); // Every step has a deadline, and the episode's end releases all its faults.
            } else {
                cutShort.await(spec.duration().toNanos(), TimeUnit.NANOSECONDS);
            }
        });
        writesAtHeal = stage.clients().writes();
        fault.heal();
    }

    FaultKind kind() {
        return spec.kind();
    }

    /** Lets the fault heal, after its duration if it has one. */
    void release() {
        released.countDown();
    }

    void healNow() {
        release();
        cutShort.countDown();
    }

    boolean isReleased() {
        return released.getCount() == 0;
    }

    boolean isInjected() {
        return writesAtInjection >= 0 || isHealed();
    }

    /** Throws what the fault's thread has thrown. */
    void rethrow() {
        if (done.isCompletedExceptionally()) done.join();
    }

    boolean isHealed() {
        return done.isDone();
    }

    /** Returns whether the fault has taken this node away from the others. */
    boolean isOutageOf(String node) {
        return targets.contains(node) && (kind().definition().freezesProcess() || kind() == FaultKind.CLOG
                || spec.facts().has(FaultTrait.ENDS_PROCESS) || spec.facts().has(FaultTrait.CUTS_LINKS));
    }

    /** Returns how many writes were acknowledged while the fault was in force. */
    long missedWrites() {
        return writesAtInjection < 0 ? 0
                : (writesAtHeal < 0 ? stage.clients().writes() : writesAtHeal) - writesAtInjection;
    }
}
