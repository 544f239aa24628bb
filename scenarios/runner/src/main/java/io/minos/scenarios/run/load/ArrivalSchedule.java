package io.minos.scenarios.run.load;

import io.minos.nemesis.surge.Surge;
import io.minos.scenarios.scenario.generator.Pace;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/**
 * The attempts that are to come, in the order of their times: the next usual request, the next request of each surge,
 * and the retries. The time of a request depends on nothing that the store does.
 */
final class ArrivalSchedule {
    /** Older arrivals are skipped. Sent all at once after a stall, they would be an unplanned surge. */
    static final Duration ARREARS_MAX = Duration.ofMillis(200);

    private final List<String> nodes;
    private final double scenarioRate;
    private final RandomGenerator random;
    private final PriorityQueue<Attempt> coming = new PriorityQueue<>(Comparator.comparingLong(Attempt::dueNanos));
    private double rate;
    private List<Surge> surges = List.of();
    private long skipped;

    ArrivalSchedule(List<String> nodes, double scenarioRate, RandomGenerator random) {
        this.nodes = nodes;
        this.scenarioRate = scenarioRate;
        this.random = random;
    }

    /** Sets the rate of the usual requests, which may be zero, and the surges in force. */
    void follow(double perSecond, List<Surge> inForce, long nowNanos) {
        if (perSecond != rate) {
            rate = perSecond;
            coming.removeIf(attempt -> attempt.surge() == null && (attempt.number() == 1 || perSecond == 0));
            if (perSecond > 0) coming.add(new Attempt(nowNanos, nowNanos, 1, nodes, null, null));
        }
        if (!inForce.equals(surges)) {
            coming.removeIf(attempt -> attempt.surge() != null && !inForce.contains(attempt.surge()));
            inForce.stream()
                    .filter(surge -> !surges.contains(surge))
                    .forEach(surge -> coming.add(new Attempt(nowNanos, nowNanos, 1, surge.targets(), null, surge)));
            surges = inForce;
        }
    }

    void add(Attempt retry) {
        coming.add(retry);
    }

    /** Returns the time of the next attempt, or {@link Long#MAX_VALUE} if none is to come. */
    long nextDueNanos() {
        return coming.isEmpty() ? Long.MAX_VALUE : coming.element().dueNanos();
    }

    /** Removes the next attempt, which must be due. Returns nothing if that was an arrival too old to be sent. */
    Optional<Attempt> take(long nowNanos) {
        Attempt due = coming.remove();
        if (due.number() > 1) return Optional.of(due);
        Surge surge = due.surge();
        var pace = new Pace(
                surge == null
                        ? rate
                        : scenarioRate * (surge.factor() - 1) * surge.targets().size() / nodes.size());
        long tooOldNanos = Math.max(0, nowNanos - ARREARS_MAX.toNanos() - due.dueNanos());
        long passed = 1 + (long) (tooOldNanos / 1e9 * pace.perSecond());
        long nextNanos = due.dueNanos() + tooOldNanos + pace.intervalNanos(random);
        coming.add(new Attempt(nextNanos, nextNanos, 1, due.nodes(), null, surge));
        if (surge != null) surge.countPlanned(passed);
        if (tooOldNanos == 0) return Optional.of(due);
        skipped += passed;
        if (surge != null) surge.countSkipped(passed);
        return Optional.empty();
    }

    /** Returns about how many arrivals were too old to be sent. */
    long skipped() {
        return skipped;
    }
}
