package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A drawn fault that waits for a second condition, and then hits the node that is in it. The storm goes on meanwhile.
 *
 * @param insists whether the fault hits any node that can have it if the condition does not come
 */
record WaitingFault(FaultSpec fault, Cue cue, long endNanos, boolean insists, long seed) {
    private static final Duration SIGN_WITHIN = Duration.ofSeconds(2);
    private static final int WAITING_MAX = 4;
    private static final double DELAY_MAX_MILLIS = 150;

    /** The condition that a fault waits for. */
    sealed interface Cue {
        /** Returns the nodes that are in the condition now. */
        List<String> nodes(StormTurn turn);
    }

    private enum NodeCue implements Cue {
        AWAY,
        JUST_RETURNED,
        ANY;

        @Override
        public List<String> nodes(StormTurn turn) {
            return switch (this) {
                case AWAY -> new StormTargets(turn).away();
                case JUST_RETURNED -> turn.faults().justReturned();
                case ANY -> turn.setup().nodes();
            };
        }
    }

    private record InState(StormStep.Watch watch) implements Cue {
        @Override
        public List<String> nodes(StormTurn turn) {
            return Stream.ofNullable(turn.signs().sightings().get(watch)).toList();
        }
    }

    private record AfterAction(List<String> targets, long dueNanos) implements Cue {
        @Override
        public List<String> nodes(StormTurn turn) {
            return turn.hasReached(dueNanos) ? targets : List.of();
        }
    }

    Optional<StormStep.Watch> watch() {
        return cue instanceof InState state ? Optional.of(state.watch()) : Optional.empty();
    }

    static Optional<StormStep.Watch> watchOneOf(List<String> states, RandomGenerator dice) {
        return states.isEmpty()
                ? Optional.empty()
                : Optional.of(new StormStep.Watch(states.get(dice.nextInt(states.size())), dice.nextLong()));
    }

    static boolean canAwaitState(StormTurn turn) {
        List<WaitingFault> waiting = turn.state().waiting();
        return !turn.setup().states().isEmpty()
                && waiting.size() < WAITING_MAX
                && waiting.stream().allMatch(WaitingFault::insists);
    }

    /** Lets a fault wait until a node logs one of its states. */
    static void awaitState(StormTurn turn, FaultSpec fault, RandomGenerator dice) {
        watchOneOf(turn.setup().states(), dice).ifPresent(watch -> add(turn, fault, new InState(watch), false, dice));
    }

    /**
     * Lets a fault wait for a node in one of its states, for a node that is away, or for a node that has just returned.
     */
    static void awaitAnyCondition(StormTurn turn, FaultSpec fault, RandomGenerator dice) {
        Cue cue = switch (dice.nextInt(4)) {
            case 0 -> NodeCue.AWAY;
            case 1 -> NodeCue.JUST_RETURNED;
            case 2 ->
                watchOneOf(turn.setup().states(), dice).<Cue>map(InState::new).orElse(NodeCue.JUST_RETURNED);
            default -> NodeCue.ANY;
        };
        add(turn, fault, cue, true, dice);
    }

    private static void add(StormTurn turn, FaultSpec fault, Cue cue, boolean insists, RandomGenerator dice) {
        if (turn.state().waiting().size() >= WAITING_MAX) return;
        turn.setWaiting(StormFaults.appended(
                turn.state().waiting(),
                new WaitingFault(fault, cue, turn.nanos() + SIGN_WITHIN.toNanos(), insists, dice.nextLong())));
    }

    /** Injects the waiting faults whose conditions have come, and drops those whose time is over. */
    static void advanceAll(StormTurn turn) {
        List<WaitingFault> before = turn.state().waiting();
        turn.setWaiting(List.of());
        for (WaitingFault one : before) {
            var dice = new SplittableRandom(one.seed);
            boolean settles = one.insists && one.endNanos - turn.nanos() < SIGN_WITHIN.toNanos() / 2;
            Optional<StormFault> begun = new StormTargets(turn)
                    .atAny(one.fault, (settles ? NodeCue.ANY : one.cue).nodes(turn), dice)
                    .flatMap(turn::inject);
            if (begun.isPresent()) {
                drawSequel(turn, begun.get(), dice);
            } else if (!turn.hasReached(one.endNanos)) {
                turn.setWaiting(StormFaults.appended(
                        turn.state().waiting(),
                        new WaitingFault(one.fault, one.cue, one.endNanos, one.insists, dice.nextLong())));
            }
        }
    }

    /**
     * Lets a further fault hit the node of an operator's action, at any time from the action's beginning until soon
     * after. An action is over within milliseconds, so chance alone would seldom let another fault meet it.
     */
    private static void drawSequel(StormTurn turn, StormFault action, RandomGenerator dice) {
        if (action.role() != DrawRule.Role.OPERATION || !Odds.ACTION_WITH_SEQUEL.draw(dice)) return;
        StormTable table = turn.setup().table();
        FaultSpec sequel = table.draw(
                Odds.SEQUEL_OF_ANY_KIND.draw(dice)
                        ? dice.nextInt(table.entries().size())
                        : Long.MAX_VALUE,
                dice);
        if (!FaultRoles.isOpen(sequel) || turn.state().draws().sendsProbes(sequel)) return;
        long dueNanos = turn.nanos() + Math.round(1e6 * Math.pow(DELAY_MAX_MILLIS, dice.nextDouble()));
        add(turn, sequel, new AfterAction(action.targets(), dueNanos), false, dice);
    }
}
