package io.minos.scenarios.run.schedule;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A fault on a lane of its own, so that its probes and restarts hold up no other step. Thread-safe. */
public final class ScheduledFault {
    /** A fault without a duration is released by a step, and every step has a deadline. */
    private static final Duration UNTIL_RELEASED = Duration.ofDays(1);

    private static final long RELEASE_POLL_MILLIS = 2;
    private static final long STORM_POLL_MILLIS = 10;

    private final FaultSpec spec;
    private final LongSupplier writes;
    private final BooleanSupplier healed;
    private volatile List<String> targets;
    private volatile boolean released;
    private volatile long writesAtInjection = -1;
    private volatile long writesAtHeal = -1;
    private volatile Duration restart = Duration.ZERO;

    ScheduledFault(FaultSpec spec, FaultScheduler scheduler, LongSupplier writes, Runnable atReturn) {
        this.spec = spec;
        this.writes = writes;
        targets =
                spec.namesItsNodes() ? spec.namedNodes() : spec.target().named().toList();
        healed = scheduler.lane(spec.kind().text(), () -> live(scheduler, atReturn));
    }

    private void live(FaultScheduler scheduler, Runnable atReturn) {
        Faults.Injected fault = scheduler.inject(spec);
        targets = fault.targets();
        writesAtInjection = writes.getAsLong();
        if (spec.duration().isZero()) {
            scheduler.until(UNTIL_RELEASED, RELEASE_POLL_MILLIS, this::isReleased);
        } else {
            Duration least = spec.trigger() instanceof Trigger.Storm storm ? storm.shortest() : spec.duration();
            scheduler.rest(least);
            scheduler.until(spec.duration().minus(least), STORM_POLL_MILLIS, this::isReleased);
        }
        writesAtHeal = writes.getAsLong();
        boolean restarts = spec.facts().has(FaultTrait.ENDS_PROCESS);
        if (!restarts) atReturn.run();
        long healNanos = scheduler.nanos();
        fault.heal();
        if (restarts) {
            restart = Duration.ofNanos(scheduler.nanos() - healNanos);
            atReturn.run();
        }
    }

    /** Returns how long the heal took to start the nodes again, or zero if it has started none. */
    public Duration restart() {
        return restart;
    }

    public FaultSpec spec() {
        return spec;
    }

    public FaultKind kind() {
        return spec.kind();
    }

    public List<String> targets() {
        return targets;
    }

    /** Lets the fault heal, after its duration if it has one, or a storm's shortest length. */
    public void release() {
        released = true;
    }

    public boolean isReleased() {
        return released;
    }

    public boolean isInjected() {
        return writesAtInjection >= 0 || isHealed();
    }

    public boolean isHealed() {
        return healed.getAsBoolean();
    }

    /** Returns whether the fault has taken this node away from the others. */
    public boolean isOutageOf(String node) {
        return targets.contains(node)
                && (kind().definition().freezesProcess()
                        || spec.facts().has(FaultTrait.ENDS_PROCESS)
                        || spec.facts().has(FaultTrait.CUTS_LINKS));
    }

    /** Returns how many writes were acknowledged while the fault was in force. */
    long missedWrites() {
        return writesAtInjection < 0 ? 0 : (writesAtHeal < 0 ? writes.getAsLong() : writesAtHeal) - writesAtInjection;
    }
}
