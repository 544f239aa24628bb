package io.minos.scenarios.run;

import io.minos.scenarios.run.load.Phase;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells a hunt whether a run is under load or only waits, as it does for a cluster that is stuck. Such a run goes on
 * watching its cluster until the checks' bounds have passed, and the hunt starts the next one meanwhile. Thread-safe.
 */
public final class RunActivity {
    /** An outage that is shorter than this belongs to the faults. */
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(3);
    /** A member has mostly started or caught up by then. */
    private static final Duration MEMBER_MAX = Duration.ofSeconds(5);

    private static final Set<String> LOAD_PHASES =
            Set.of(Phase.LOAD.text(), Phase.OVERTIME.text(), Phase.RESUMED.text(), Phase.HELD_BACK.text());

    private final LongSupplier nanos;
    private volatile boolean hasBegunLoad;
    private volatile OptionalLong loadEndedNanos = OptionalLong.empty();
    private volatile OptionalLong easedNanos = OptionalLong.empty();
    private volatile Supplier<OptionalLong> memberAwaitedNanos = OptionalLong::empty;
    private volatile long successNanos;
    private volatile boolean isFailing;
    private volatile boolean measures;

    public RunActivity(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes the phase that the run enters, by its name in the history. */
    public void enter(String phase) {
        if (LOAD_PHASES.contains(phase)) {
            if (!hasBegunLoad || loadEndedNanos.isPresent()) completed(true);
            loadEndedNanos = OptionalLong.empty();
            hasBegunLoad = true;
        } else if (hasBegunLoad && loadEndedNanos.isEmpty()) {
            loadEndedNanos = OptionalLong.of(nanos.getAsLong());
        }
    }

    /** Notes the outcome of a request of the load. */
    public void completed(boolean ok) {
        if (ok) successNanos = nanos.getAsLong();
        isFailing = !ok;
    }

    /** Notes whether the load is paused, or down to a trickle while the cluster is to recover. */
    public void ease(boolean isEased) {
        if (isEased != easedNanos.isPresent()) {
            easedNanos = isEased ? OptionalLong.of(nanos.getAsLong()) : OptionalLong.empty();
        }
    }

    /** Sets what tells since when a fault has waited for a member. The other members may serve the load meanwhile. */
    public void followMembers(Supplier<OptionalLong> awaitedSinceNanos) {
        memberAwaitedNanos = awaitedSinceNanos;
    }

    public boolean isUnderLoad() {
        return hasBegunLoad && waitingTime().isZero();
    }

    /** Returns for how long the load has been over, eased or without success, or a member has been overdue. */
    public Duration waitingTime() {
        long now = nanos.getAsLong();
        OptionalLong outage = isFailing ? OptionalLong.of(successNanos + OUTAGE_MAX.toNanos()) : OptionalLong.empty();
        OptionalLong overdue = memberAwaitedNanos.get().stream()
                .map(since -> since + MEMBER_MAX.toNanos())
                .findFirst();
        return Duration.ofNanos(Stream.of(loadEndedNanos, easedNanos, outage, overdue)
                .flatMapToLong(OptionalLong::stream)
                .map(since -> now - since)
                .reduce(0, Math::max));
    }

    /** Says that the run's episodes measure the store, so that no violation ends them early. */
    public void beginMeasuring() {
        measures = true;
    }

    /** Says that the episodes are over, and that the history's file has them. */
    public void endMeasuring() {
        measures = false;
    }

    public boolean isMeasuring() {
        return measures;
    }
}
