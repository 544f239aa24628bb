package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.shrink.Observation.Injection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the faults that a run injected into faults of a scenario, each with one time and a fixed target. */
final class ObservedFaults {
    /** Times are rounded to this, and faults that did not overlap stay this far apart. */
    private static final long STEP_MILLIS = 100;
    /** An injection may seem this much earlier than planned, since the scenario's clock is reconstructed. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private ObservedFaults() {}

    /** Returns one fault for each injection, in order. A drawn target becomes a role, if the leader is known. */
    static List<FaultSpec> of(Scenario scenario, List<Injection> injections) {
        List<FaultSpec> unused = new ArrayList<>(scenario.faults());
        List<FaultSpec> faults = new ArrayList<>();
        for (Injection injection : injections) {
            FaultSpec planned = planned(unused, injection);
            if (planned.trigger().repetition().isEmpty()) {
                unused.remove(planned);
            }
            Duration at = keepsItsTime(planned)
                            && planned.trigger()
                                            .first()
                                            .minus(injection.at())
                                            .abs()
                                            .compareTo(SLACK)
                                    < 0
                    ? planned.trigger().first()
                    : rounded(injection.at());
            for (int earlier = 0; earlier < faults.size(); earlier++) {
                if (injections.get(earlier).end().compareTo(injection.at()) <= 0
                        && end(faults.get(earlier)).compareTo(at) >= 0) {
                    at = end(faults.get(earlier)).plusMillis(STEP_MILLIS);
                }
            }
            Target target = pinned(planned, injection, scenario.cluster().nodes());
            faults.add(at(ScenarioReductions.changed(planned, Map.of("target", target)), at));
        }
        return faults;
    }

    /** The faults' clock stands still while a fault waits for recovery, so it keeps its distance to later ones. */
    private static boolean keepsItsTime(FaultSpec fault) {
        return fault.trigger() instanceof Trigger.After
                || (fault.trigger().awaitsRecovery()
                        && fault.trigger().repetition().isEmpty());
    }

    /** The history does not say which line of the scenario an injection came from, so this takes the likeliest. */
    private static FaultSpec planned(List<FaultSpec> faults, Injection injection) {
        return faults.stream()
                .filter(fault -> !fault.isOfStorm()
                        && fault.kind() == injection.kind()
                        && injection
                                .parameters()
                                .entrySet()
                                .containsAll(fault.parameters().entrySet())
                        && fault.trigger().first().compareTo(injection.at().plus(SLACK)) <= 0)
                .min(Comparator.<FaultSpec, Boolean>comparing(fault -> !canHit(fault.target(), injection))
                        .thenComparing(fault -> fault.duration()
                                        .minus(injection.end().minus(injection.at()))
                                        .abs()
                                        .toMillis()
                                / SLACK.toMillis())
                        .thenComparing(fault -> fault.trigger().repetition().isPresent())
                        .thenComparing(fault -> fault.trigger().first()))
                .orElseGet(() -> new FaultSpec(
                        injection.kind(),
                        new Target.Any(),
                        injection.parameters(),
                        new Trigger.After(injection.at()),
                        rounded(injection.end().minus(injection.at()))));
    }

    private static boolean canHit(Target target, Injection injection) {
        List<String> hit = injection.targets();
        if (target instanceof Target.Named named) {
            return Set.copyOf(named.nodes()).equals(Set.copyOf(hit));
        } else if (target instanceof Target.Leader || target instanceof Target.Follower) {
            return hit.size() == 1
                    && injection.leader().filter(hit::contains).isPresent() == target instanceof Target.Leader;
        }
        return !(target instanceof Target.All) || hit.size() > 1;
    }

    private static Target pinned(FaultSpec planned, Injection injection, int nodes) {
        Target target = planned.target();
        List<String> hit = injection.targets();
        if (target.group().isPresent() && !target.needsLeader() && !hit.isEmpty()) {
            return new Target.Named(hit);
        } else if (!(target instanceof Target.Any || target instanceof Target.OneOf) || hit.isEmpty()) {
            return target;
        } else if (hit.size() == nodes) {
            return new Target.All();
        } else if (hit.size() == 1 && injection.leader().isPresent()) {
            return hit.contains(injection.leader().get()) ? new Target.Leader() : new Target.Follower();
        }
        return new Target.Named(hit);
    }

    /** Returns the fault once, at this time. One that waited for a trigger still does, from a little earlier on. */
    private static FaultSpec at(FaultSpec fault, Duration at) {
        Duration earlier =
                keepsItsTime(fault) ? at : max(at.minus(SLACK), fault.trigger().first());
        Trigger trigger = fault.trigger()
                .moment()
                .<Trigger>map(moment -> new Trigger.When(moment, new Trigger.After(earlier)))
                .orElse(new Trigger.After(at));
        return ScenarioReductions.changed(fault, Map.of("trigger", trigger));
    }

    /** Returns whether each of the faults comes once, at a time of its own or at a trigger from that time on. */
    static boolean areTimed(List<FaultSpec> faults) {
        return faults.stream()
                .allMatch(fault ->
                        fault.trigger().repetition().isEmpty() && !(fault.trigger() instanceof Trigger.Operations));
    }

    /** Moves {@linkplain #areTimed timed} faults forward, so that no time without a fault is longer than this. */
    static List<FaultSpec> withGapsOf(Duration longest, List<FaultSpec> faults) {
        List<FaultSpec> moved = new ArrayList<>();
        Duration busyUntil = Duration.ZERO;
        Duration shift = Duration.ZERO;
        for (FaultSpec fault : faults.stream()
                .sorted(Comparator.comparing(each -> each.trigger().first()))
                .toList()) {
            shift = shift.plus(
                    max(Duration.ZERO, fault.trigger().first().minus(busyUntil).minus(longest)));
            busyUntil = max(busyUntil, end(fault));
            Trigger due = new Trigger.After(fault.trigger().first().minus(shift));
            moved.add(ScenarioReductions.changed(
                    fault,
                    Map.of(
                            "trigger",
                            fault.trigger()
                                    .moment()
                                    .<Trigger>map(moment -> new Trigger.When(moment, due))
                                    .orElse(due))));
        }
        return moved;
    }

    /** Returns when the last of these timed faults is healed; one that lasts as long as the load counts as brief. */
    static Duration end(List<FaultSpec> faults) {
        return faults.stream().map(ObservedFaults::end).reduce(Duration.ZERO, ObservedFaults::max);
    }

    private static Duration end(FaultSpec fault) {
        return fault.trigger()
                .first()
                .plus(fault.duration())
                .plus(fault.trigger().moment().isPresent() && !keepsItsTime(fault) ? SLACK : Duration.ZERO);
    }

    static Duration rounded(Duration time) {
        return Duration.ofMillis(Math.round((double) time.toMillis() / STEP_MILLIS) * STEP_MILLIS);
    }

    static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
