package io.minos.scenarios.runner.internal.round;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The drawn faults of a storm that wait for a second condition, and then hit the node that is in it. The storm goes on
 * meanwhile. For one lane.
 */
final class WaitingFaults {
    private static final Duration SIGN_WITHIN = Duration.ofSeconds(2);
    private static final int WAITING_MAX = 4;
    private static final double DELAY_MAX_MILLIS = 150;

    /**
     * @param sign gives the nodes that are in the condition now
     * @param insists whether the fault hits any node that can have it if the sign does not come
     */
    private record Waiting(FaultSpec fault, Supplier<List<String>> sign, long endNanos, boolean insists,
            RandomGenerator dice) {}

    private final EpisodeStage stage;
    private final StormTargets targets;
    private final List<Waiting> waiting = new ArrayList<>();

    WaitingFaults(EpisodeStage stage, StormTargets targets) {
        this.stage = stage;
        this.targets = targets;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void clear() {
        waiting.clear();
    }

    /** Lets a fault wait until a node logs one of its states, and returns false if it cannot wait. */
    boolean awaitState(FaultSpec fault, RandomGenerator dice) {
        if (waiting.stream().anyMatch(other -> !other.insists())) return false;
        return state(dice).map(sign -> add(fault, sign, false, dice)).orElse(false);
    }

    /** Lets a fault wait for a node in one of its states, for a node that is away, or for a node that has just returned. */
    void awaitAnyCondition(FaultSpec fault, RandomGenerator dice) {
        Supplier<List<String>> sign = switch (dice.nextInt(4)) {
            case 0 -> targets::away;
            case 1 -> targets::justReturned;
            case 2 -> state(dice).orElse(targets::justReturned);
            default -> targets::nodes;
        };
        add(fault, sign, true, dice);
    }

    /** Lets a fault hit the node of an operator's action, at any time from the action's beginning until soon after. */
    void follow(ScheduledFault action, FaultSpec fault, RandomGenerator dice) {
        long dueNanos = nanos() + Math.round(1e6 * Math.pow(DELAY_MAX_MILLIS, dice.nextDouble()));
        add(fault, () -> nanos() - dueNanos < 0 ? List.of() : action.targets(), false, dice);
    }

    private Optional<Supplier<List<String>>> state(RandomGenerator dice) {
        List<String> states = stage.sensors().loggedInStorms();
        if (states.isEmpty()) return Optional.empty();
        return stage.sensors().declared(states.get(dice.nextInt(states.size())), targets.nodes())
                .map(state -> () -> state.look().flatMap(Moment.Seen::node).stream().toList());
    }

    private boolean add(FaultSpec fault, Supplier<List<String>> sign, boolean insists, RandomGenerator dice) {
        return waiting.size() < WAITING_MAX
                && waiting.add(new Waiting(fault, sign, nanos() + SIGN_WITHIN.toNanos(), insists, dice));
    }

    /** Begins the faults whose signs have come, and returns them. */
    List<ScheduledFault> advance() {
        List<ScheduledFault> begun = new ArrayList<>();
        for (Waiting one : List.copyOf(waiting)) {
            long leftNanos = one.endNanos() - nanos();
            boolean settles = one.insists() && leftNanos < SIGN_WITHIN.toNanos() / 2;
            Optional<ScheduledFault> fault = targets.hitAny(one.fault(), settles ? targets.nodes() : one.sign().get(),
                    one.dice());
            fault.ifPresent(begun::add);
            if (fault.isPresent() || leftNanos <= 0) waiting.remove(one);
        }
        return begun;
    }

    private long nanos() {
        return stage.scheduler().nanos();
    }
}
