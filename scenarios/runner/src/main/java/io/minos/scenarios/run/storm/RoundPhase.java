package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.run.liveness.MajorityHeal;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The phases that begin and end a storm's round. */
sealed interface RoundPhase extends StormPhase {
    /** Another fault may be in the way of the round's last outage for a moment. */
    Duration OUTAGE_WITHIN = Duration.ofSeconds(2);

    /** No round is under way. */
    record Calm() implements RoundPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            return this;
        }
    }

    /** Forgets the leaders, which may have changed during the calm. */
    record Beginning() implements RoundPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            turn.set(turn.faults().beginRound());
            return new DrawPhase.Gap();
        }
    }

    /** Tries to take the leader away for the beginning of the calm. */
    record Isolating(FaultSpec outage, long deadlineNanos, List<String> lastHit) implements RoundPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            Optional<StormFault> kept = turn.leaders().stream()
                    .findFirst()
                    .flatMap(leader -> turn.inject(outage.withTarget(new Target.Named(List.of(leader)))));
            if (kept.isPresent()) return new Keeping(kept.get(), turn.nanos() + STALL_MAX.toNanos(), lastHit);
            return turn.hasReached(deadlineNanos) ? beginCalm(turn, Optional.empty(), lastHit) : this;
        }
    }

    /** Waits until the leader is away, before the other faults heal. */
    record Keeping(StormFault outage, long deadlineNanos, List<String> lastHit) implements RoundPhase {
        @Override
        public StormPhase advance(StormTurn turn) {
            return turn.faults().isInjected(outage) || turn.hasReached(deadlineNanos)
                    ? beginCalm(turn, Optional.of(outage.updated(turn.signs())), lastHit)
                    : this;
        }
    }

    /** Ends the draws. A procedure may need every node to end, so no node stays away while one is under way. */
    static StormPhase end(StormTurn turn) {
        endDraws(turn);
        List<String> lastHit = turn.faults().lastHit();
        List<FaultSpec> isolating = turn.setup().outages().entries().stream()
                .filter(MajorityHeal.OpenFault::isolates)
                .toList();
        if (!turn.state().pace().keepsOutage()
                || isolating.isEmpty()
                || turn.setup().nodes().size() < 3
                || turn.faults().any(FaultRoles::takesTime)) {
            return beginCalm(turn, Optional.empty(), lastHit);
        }
        FaultSpec outage =
                new StormTable(isolating).pick(StormDraws.nextDice(turn)).lasting(Duration.ZERO);
        return new Isolating(outage, turn.nanos() + OUTAGE_WITHIN.toNanos(), lastHit);
    }

    /** Ends the round at once, in whichever phase it is, and heals every fault. */
    static StormPhase stop(StormTurn turn) {
        if (turn.state().phase() instanceof LeaderSeries.Phase) turn.add(new StormStep.RestoreWrites());
        endDraws(turn);
        turn.faults().inForce().forEach(turn::heal);
        return beginCalm(turn, Optional.empty(), turn.faults().lastHit());
    }

    private static void endDraws(StormTurn turn) {
        WriteBurst.end(turn);
        turn.setWaiting(List.of());
        turn.set(turn.state().pace().endRound(turn.nanos()));
    }

    /** A condition such as latency ends with the round, and any other fault lasts for as long as it was drawn. */
    private static StormPhase beginCalm(StormTurn turn, Optional<StormFault> kept, List<String> lastHit) {
        List<StormFault> others = turn.faults().inForce().stream()
                .filter(fault -> kept.stream().noneMatch(outage -> outage.number() == fault.number()))
                .toList();
        others.stream().filter(fault -> fault.role() == DrawRule.Role.CONDITION).forEach(turn::heal);
        turn.add(
                new StormStep.AwaitHeals(others.stream().map(StormFault::number).toList()));
        List<String> away = kept.map(StormFault::targets).orElse(List.of());
        turn.add(new StormStep.BeginCalm(
                kept.map(StormFault::number),
                lastHit.stream()
                        .filter(node -> !away.contains(node))
                        .findFirst()
                        .orElse("")));
        return new Calm();
    }
}
