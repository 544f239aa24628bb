package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a storm knows about its faults and the nodes that they hit.
 *
 * @param inForce the faults whose heal no sign has shown yet, the latest last
 * @param injections how many faults the storm has injected
 * @param procedures the kinds of procedure in this round; a procedure takes seconds, so a round has each only once
 * @param lastHit the targets of the last outage
 * @param returns the nodes that have just returned from an outage
 * @param restartSeconds the sum of the full seconds that each restart has taken
 */
record StormFaults(
        List<StormFault> inForce,
        int injections,
        List<FaultKind> procedures,
        List<String> lastHit,
        List<Return> returns,
        long restartSeconds,
        List<String> leaders) {
    static final StormFaults NONE = new StormFaults(List.of(), 0, List.of(), List.of(), List.of(), 0, List.of());
    private static final Duration JUST_RETURNED = Duration.ofMillis(50);

    record Return(String node, long nanos) {}

    StormFaults updated(StormSigns signs) {
        List<StormFault> open = new ArrayList<>();
        List<Return> recent = new ArrayList<>(returns);
        recent.removeIf(one -> signs.nanos() - one.nanos() >= JUST_RETURNED.toNanos());
        long seconds = restartSeconds;
        for (StormFault fault : inForce) {
            StormSigns.Progress progress = signs.faults().get(fault.number());
            if (progress == null || !progress.isHealed()) {
                open.add(fault.updated(signs));
                continue;
            }
            seconds += progress.restart().toSeconds();
            progress.away().forEach(node -> recent.add(new Return(node, signs.nanos())));
        }
        return new StormFaults(
                List.copyOf(open), injections, procedures, lastHit, List.copyOf(recent), seconds, leaders);
    }

    StormFaults plus(StormFault fault) {
        List<String> away = fault.role() == DrawRule.Role.OUTAGE
                ? fault.spec().target().named().toList()
                : List.of();
        return new StormFaults(
                appended(inForce, fault),
                injections + 1,
                fault.role() == DrawRule.Role.PROCEDURE
                        ? appended(procedures, fault.spec().kind())
                        : procedures,
                away.isEmpty() ? lastHit : away,
                returns,
                restartSeconds,
                leaders);
    }

    static <T> List<T> appended(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    StormFaults withLeaders(List<String> nodes) {
        return new StormFaults(inForce, injections, procedures, lastHit, returns, restartSeconds, nodes);
    }

    StormFaults beginRound() {
        return new StormFaults(inForce, injections, List.of(), lastHit, returns, restartSeconds, List.of());
    }

    boolean any(Predicate<FaultSpec> wanted) {
        return inForce.stream().map(StormFault::spec).anyMatch(wanted);
    }

    boolean isHealed(StormFault fault) {
        return inForce.stream().noneMatch(other -> other.number() == fault.number());
    }

    /** Returns whether the fault's injection is over. That holds for a healed fault too. */
    boolean isInjected(StormFault fault) {
        return inForce.stream().noneMatch(other -> other.number() == fault.number() && !other.isInjected());
    }

    List<String> justReturned() {
        return returns.stream().map(Return::node).distinct().toList();
    }
}
