package io.minos.scenarios.shrink;

import io.minos.checker.history.Quantity;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.internal.Episode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How often a finding recurred with a kind of fault, and how often with the same other kinds but without that one.
 *
 * @param displaced the further runs without the kind that ended at another violation, which the same bug may cause
 */
record NeededFault(FaultKind kind, RepeatRate with, RepeatRate without, int displaced) {
    /** So seldom would all runs without the fault have passed if the fault made no difference. */
    private static final double LUCK_MAX = 0.1;

    boolean isProved() {
        return with.failed() > 1 && without.failed() == 0 && with.chanceToMiss(without.runs()) <= LUCK_MAX;
    }

    /** Returns "It needs a pause of the leader: 7 of 8 runs failed with that fault, and 0 of 3 without." */
    String sentence(Scenario scenario) {
        Set<Target> targets = Stream.concat(scenario.faults().stream(), scenario.episodes().stream()
                .flatMap(one -> one.retargeted(target -> target.equals(Episode.NODE) ? one.node() : target).faults()))
                .filter(fault -> fault.kind() == kind).map(FaultSpec::target).collect(Collectors.toSet());
        String fault = FaultWords.noun(kind.text())
                + (targets.equals(Set.of(new Target.Leader())) ? " of the leader" : "");
        return (isProved() ? "It needs " : without.failed() > 0 ? "It does not need "
                : "Too few runs tell whether it needs ") + fault + ": " + with.text() + " failed with that fault, and "
                + (without.runs() == 0 ? "no comparable run was made" : without.failed() + " of " + without.runs())
                + " without." + (displaced == 0 || without.failed() > 0 ? "" : " However, another violation ended "
                        + Quantity.of(displaced, "further run") + " without that fault, and may have the same cause.");
    }
}
