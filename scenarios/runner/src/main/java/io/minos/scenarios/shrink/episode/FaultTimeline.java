package io.minos.scenarios.shrink.episode;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.DrawRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * What happened in a failing run until its violation showed. All times are nanoseconds of the history.
 *
 * @param faults those that took effect, in order
 * @param visits the situations that the nodes' logs show, other than elections
 * @param leaders each leader, by the time of its election
 * @param writes when each write was acknowledged, in order
 * @param rightNanos the last time at which the store was seen to be right
 * @param election the store's election timeout
 * @param lagWrites how many writes a node must miss to reach every situation that a lag brings about
 */
public record FaultTimeline(
        List<String> nodes,
        List<Fault> faults,
        List<Visit> visits,
        NavigableMap<Long, String> leaders,
        List<Long> writes,
        long rightNanos,
        Duration election,
        int lagWrites) {

    /** @param parameters include what the fault has drawn, such as the state that a power cut left */
    public record Fault(
            FaultKind kind, Map<String, String> parameters, List<String> targets, long beganNanos, long endedNanos) {
        static final Comparator<Fault> BY_LENGTH =
                Comparator.comparingLong(fault -> fault.endedNanos - fault.beganNanos);

        /** Returns whether it slows the cluster while other faults come and go. */
        boolean isCondition() {
            return role(kind) == DrawRule.Role.CONDITION;
        }

        boolean isOutage() {
            return role(kind) == DrawRule.Role.OUTAGE;
        }

        boolean isInForceAt(long nanos) {
            return beganNanos <= nanos && nanos < endedNanos;
        }
    }

    /** A node was in a situation. */
    public record Visit(String situation, String node, long beganNanos, long endedNanos) {}

    static DrawRule.Role role(FaultKind kind) {
        return kind.definition().drawRule().map(DrawRule::role).orElse(DrawRule.Role.EXCLUSIVE);
    }

    boolean hasRoles() {
        return nodes.size() > 1 && !leaders.isEmpty();
    }

    Optional<String> leaderAt(long nanos) {
        return Optional.ofNullable(leaders.floorEntry(nanos)).map(Map.Entry::getValue);
    }

    int writesBetween(long fromNanos, long toNanos) {
        return (int) writes.stream()
                .filter(nanos -> fromNanos < nanos && nanos <= toNanos)
                .count();
    }

    /** Returns the longest condition, such as latency, that was in force while the violation can have arisen. */
    Optional<Fault> condition() {
        return faults.stream()
                .filter(fault -> fault.isCondition() && fault.endedNanos() >= rightNanos)
                .max(Fault.BY_LENGTH);
    }

    Duration elections(double count) {
        return Duration.ofMillis(Math.max(1, Math.round(count * election.toMillis())));
    }
}
