package io.minos.nemesis.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which faults are still to come, and when. It has no clock of its own: whoever carries the plan out says what time it is. */
public final class FaultPlan {
    /** An optional fault that comes once, and at no particular moment, waits no longer for a target. */
    private static final long OPTIONAL_WAIT_NANOS = Duration.ofSeconds(2).toNanos();

    /** A fault to come, for the first time or again. */
    private static final class Planned {
        private final FaultSpec spec;
        private long dueNanos;
        private boolean injected;
        private OptionalLong refusedSinceNanos = OptionalLong.empty();

        Planned(FaultSpec spec, long startNanos) {
            this.spec = spec;
            dueNanos = startNanos + spec.trigger().first().toNanos();
        }

        boolean isDue(long nowNanos, long invocations) {
            return spec.trigger() instanceof Trigger.Operations operations ? invocations >= operations.count() : nowNanos - dueNanos >= 0;
        }

        /** Notes that it is due and may not begin, and returns whether it has now waited for too long. */
        boolean givesUp(long nowNanos) {
            refusedSinceNanos = OptionalLong.of(refusedSinceNanos.orElse(nowNanos));
            return spec.optional() && spec.trigger().repetition().isEmpty() && spec.trigger().moment().isEmpty()
                    && nowNanos - refusedSinceNanos.getAsLong() >= OPTIONAL_WAIT_NANOS;
        }

        /** A whole period from now, so that one that had to wait is not followed at once by the next. */
        void again(Duration period, long nowNanos) {
            injected = true;
            dueNanos = nowNanos + period.toNanos();
        }
    }

    private static final Comparator<Planned> LONGEST_DUE_FIRST = Comparator.comparingLong(planned -> planned.dueNanos);

    private final List<Planned> waiting = new ArrayList<>();
    private final List<Planned> givenUp = new ArrayList<>();

    /** The load begins at {@code startNanos}. */
    public FaultPlan(List<FaultSpec> specs, long startNanos) {
        specs.forEach(spec -> waiting.add(new Planned(spec, startNanos)));
        waiting.sort(LONGEST_DUE_FIRST);
    }

    /**
     * The next fault to be injected now, to be asked until there is none; what has been due for longest comes first.
     *
     * @param invocations of operations so far
     * @param may what is due and may not yet begin stays due
     */
    public Optional<FaultSpec> next(long nowNanos, long invocations, Predicate<FaultSpec> may) {
        for (Iterator<Planned> i = waiting.iterator(); i.hasNext(); ) {
            Planned planned = i.next();
            if (!planned.isDue(nowNanos, invocations)) {
                continue;
            }
            if (may.test(planned.spec)) {
                Optional<Trigger.Every> every = planned.spec.trigger().repetition();
                if (every.isPresent()) {
                    planned.again(every.get().period(), nowNanos);
                    waiting.sort(LONGEST_DUE_FIRST);
                } else {
                    i.remove();
                }
                return Optional.of(planned.spec);
            }
            if (planned.givesUp(nowNanos)) {
                i.remove();
                givenUp.add(planned);
            }
        }
        return Optional.empty();
    }

    /** When to ask again: at {@code poll} from now if there is one that waits for something else than the time, {@code Long.MAX_VALUE} if nothing is to come. */
    public long askAgainNanos(long nowNanos, Duration poll) {
        long next = Long.MAX_VALUE;
        for (Planned planned : waiting) {
            boolean waitsForTime = !(planned.spec.trigger() instanceof Trigger.Operations) && planned.dueNanos > nowNanos;
            next = Math.min(next, waitsForTime ? planned.dueNanos : nowNanos + poll.toNanos());
        }
        return next;
    }

    /** Those that never were. */
    public List<FaultSpec> neverInjected() {
        return Stream.concat(givenUp.stream(), waiting.stream()).filter(planned -> !planned.injected)
                .map(planned -> planned.spec).toList();
    }

    /** Returns whether each fault has had its turn. An optional one has had it as soon as it was due. */
    public boolean allHadTheirTurn() {
        return waiting.stream()
                .allMatch(planned -> planned.injected || planned.spec.optional() && planned.refusedSinceNanos.isPresent());
    }
}
