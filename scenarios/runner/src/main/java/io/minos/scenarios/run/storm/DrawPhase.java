package io.minos.scenarios.run.storm;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The phases of one draw from a storm's table, from the gap before it until the next gap may begin. */
sealed interface DrawPhase extends StormPhase {
    /** The first fault of a kind between nodes holds up the draws, so it lasts no longer than this. */
    Duration ALONE_AT_MOST = Duration.ofSeconds(2);
    /** The usual probes, and the wait for the store's own traffic, take less than this. */
    Duration STALL_MIN = Duration.ofSeconds(5);

    /** Waits until the next fault is due. */
    record Gap() implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            if (turn.isRoundOver()) return RoundPhase.end(turn);
            if (!turn.hasReached(turn.state().pace().dueNanos())) return this;
            turn.set(turn.state().pace().charged(turn.signs().writes()));
            return new Earning().advance(turn);
        }

        @Override
        public Duration rest(StormTurn turn) {
            StormPace pace = turn.state().pace();
            return restUntil(turn, pace.dueNanos() - pace.endNanos() < 0 ? pace.dueNanos() : pace.endNanos());
        }
    }

    /** Waits until the store has acknowledged the writes that earn the next fault. */
    record Earning() implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            if (turn.signs().writes() >= turn.state().pace().writesSpent()) return draw(turn);
            return turn.isRoundOver() ? RoundPhase.end(turn) : this;
        }
    }

    /** Begins a series of leaders in place of the fault, if the cluster has exactly one leader. */
    record CountingLeaders(FaultSpec fault, long seed) implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            return turn.leaders().size() == 1
                    ? new BeforeSeries(fault, seed).advance(turn)
                    : plan(turn, fault, new SplittableRandom(seed));
        }
    }

    /** Waits until a majority is left without the leader. */
    record BeforeSeries(FaultSpec fault, long seed) implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            if (turn.leaders().stream().allMatch(new StormTargets(turn)::leavesMajority)) {
                WriteBurst.end(turn);
                return LeaderSeries.begin(turn, new SplittableRandom(seed));
            }
            return turn.isRoundOver() ? plan(turn, fault, new SplittableRandom(seed)) : this;
        }
    }

    /** What follows the injection of a drawn fault. */
    enum Manner {
        PLAIN,
        ALONE,
        WITH_BURST
    }

    /** Waits until the fault's targets can have it. Each attempt throws the same dice, so waiting changes no odds. */
    record Aiming(FaultSpec fault, Manner manner, long seed) implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            var dice = new SplittableRandom(seed);
            boolean isBrief = manner != Manner.ALONE
                    && turn.setup().table().isBrief(fault)
                    && !fault.facts().has(FaultTrait.ENDS_PROCESS);
            Optional<StormFault> begun =
                    new StormTargets(turn).asDrawn(fault, isBrief, dice.split()).flatMap(turn::inject);
            // A fault that has no target even while no other is in force is dropped.
            if (begun.isEmpty()
                    && (!turn.faults().inForce().isEmpty() || turn.signs().awaitsSteadyState())) {
                return turn.isRoundOver() ? RoundPhase.end(turn) : this;
            }
            turn.set(turn.state().draws().counted().withBegun(fault.kind()));
            return begun.isPresent() ? after(turn, begun.get(), dice) : new Gap();
        }

        private StormPhase after(StormTurn turn, StormFault begun, RandomGenerator dice) {
            long healNanos = turn.nanos() + fault.duration().toNanos();
            return switch (manner) {
                case PLAIN -> begun.role() == DrawRule.Role.OPERATION ? new Injecting(begun, healNanos) : new Gap();
                case ALONE ->
                    begun.role() == DrawRule.Role.OUTAGE
                            ? new Probing(begun, healNanos)
                            : new Injecting(begun, turn.state().pace().endNanos());
                case WITH_BURST -> {
                    WriteBurst.begin(turn, begun, dice);
                    yield new Gap();
                }
            };
        }
    }

    /** Waits until a fault is injected. */
    record Injecting(StormFault fault, long deadlineNanos) implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            return turn.faults().isInjected(fault) || turn.hasReached(deadlineNanos) ? new Gap() : this;
        }

        @Override
        public Duration rest(StormTurn turn) {
            return restUntil(turn, deadlineNanos);
        }
    }

    /**
     * Waits until the first outage of a kind is healed, and notes a stall. On a busy machine with many sockets, the
     * search for a bypass can take as long as a whole storm.
     */
    record Probing(StormFault outage, long healNanos) implements DrawPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            long lateNanos = turn.nanos() - healNanos;
            if (!turn.faults().isHealed(outage) && lateNanos < STALL_MAX.toNanos()) return this;
            if (lateNanos > STALL_MIN.toNanos()) turn.set(turn.state().pace().stalledFor(lateNanos));
            return new Gap();
        }
    }

    private static StormPhase draw(StormTurn turn) {
        StormSetup setup = turn.setup();
        RandomGenerator dice = StormDraws.nextDice(turn);
        turn.set(
                turn.state().pace().dueAt(turn.nanos() + setup.table().gap(dice).toNanos()));
        long number = turn.state().draws().count();
        FaultSpec fault = StormDraws.nextTable(turn).draw(number, dice);
        if (!setup.reactsToSigns()) return plan(turn, fault, dice);
        if (FaultRoles.takesTime(fault) && FaultRoles.isOpen(fault)) {
            WaitingFault.awaitAnyCondition(turn, fault, dice);
            turn.set(turn.state().draws().counted());
            return new Gap();
        }
        if (number < setup.table().entries().size() || !FaultRoles.followsSigns(fault)) return plan(turn, fault, dice);
        if (fault.facts().has(FaultTrait.CRASHES)
                && Odds.CRASH_WAITS_FOR_STATE.draw(dice)
                && WaitingFault.canAwaitState(turn)) {
            WaitingFault.awaitState(turn, fault, dice);
            return new Gap();
        }
        Odds series = turn.faults().any(other -> other.kind() == FaultKind.LATENCY)
                ? Odds.SERIES_OF_LEADERS_UNDER_LATENCY
                : Odds.SERIES_OF_LEADERS;
        return setup.nodes().size() > 2 && series.draw(dice)
                ? new CountingLeaders(fault, dice.nextLong())
                : plan(turn, fault, dice);
    }

    private static StormPhase plan(StormTurn turn, FaultSpec drawn, RandomGenerator dice) {
        StormSetup setup = turn.setup();
        if (drawn.target() instanceof Target.All && turn.faults().any(other -> other.kind() == drawn.kind())) {
            return new Gap();
        } else if (turn.state().draws().sendsProbes(drawn)) {
            Duration longest = Collections.max(
                    List.of(ALONE_AT_MOST, StormTable.trigger(drawn).shortest()));
            return new Aiming(
                    drawn.lasting(Collections.min(List.of(longest, drawn.duration()))), Manner.ALONE, dice.nextLong());
        } else if (turn.state().burst().isEmpty()
                && FaultRoles.followsSigns(drawn)
                && setup.reactsToSigns()
                && setup.nodes().size() > 2
                && Odds.FAULT_WITH_BURST.draw(dice)) {
            return new Aiming(setup.table().longest(drawn), Manner.WITH_BURST, dice.nextLong());
        }
        return new Aiming(drawn, Manner.PLAIN, dice.nextLong());
    }
}
