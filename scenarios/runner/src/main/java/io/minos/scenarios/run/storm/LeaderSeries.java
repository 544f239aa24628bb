package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Hits one leader after the other. Each leader returns as its successor is hit, so it may lead again with what it alone
 * has written.
 *
 * @param count how many leaders have had their turn
 * @param hit the nodes that were hit, the latest first
 * @param last the outage of the latest leader
 * @param held the faults that hold messages of former leaders
 */
record LeaderSeries(
        StormTable outages, int wanted, int count, List<String> hit, Optional<StormFault> last, List<Held> held) {
    private static final int LEADERS_MAX = 8;
    /** The factors of the rate of writes under one leader. */
    private static final List<Double> LOADS = List.of(0.0, 1.0, 1.0, 4.0, 4.0);

    record Held(String leader, StormFault clog) {}

    /** The phases of one leader's turn. The draws of the storm rest during a series. */
    sealed interface Phase extends StormPhase {
        @Override
        default Duration poll(StormState state) {
            return state.setup().seesElections() ? SIGN_POLL : POLL;
        }
    }

    /** Waits until the leader is away, before the leader before it returns. */
    private record Deposing(LeaderSeries series, String leader, StormFault outage, long seed) implements Phase {
        @Override
        public StormPhase advance(StormTurn turn) {
            if (!turn.faults().isInjected(outage) && !turn.isRoundOver()) return this;
            var dice = new SplittableRandom(seed);
            LeaderSeries next = series.afterHit(turn, leader, Optional.of(outage), dice);
            return new Electing(next, leader, outage, turn.nanos(), dice.nextLong());
        }
    }

    /** Waits for another leader. */
    private record Electing(LeaderSeries series, String leader, StormFault outage, long beganNanos, long seed)
            implements Phase {
        @Override
        public StormPhase advance(StormTurn turn) {
            var dice = new SplittableRandom(seed);
            Optional<String> successor =
                    turn.leaders().stream().filter(node -> !node.equals(leader)).findFirst();
            if (successor.isEmpty()) {
                return turn.faults().isHealed(outage) || turn.isRoundOver() ? series.end(turn, dice) : this;
            }
            LeaderSeries next = series.releaseMessages(turn, successor.get());
            if (Odds.SERIES_HITS_AT_ONCE.draw(dice)) return next.hit(turn, successor.get(), dice);
            long reignNanos = Math.round((turn.nanos() - beganNanos) * Math.pow(dice.nextDouble(), 1.5));
            return new Reigning(next, successor.get(), turn.nanos() + reignNanos, dice.nextLong());
        }
    }

    /** Lets the new leader work for a part of the time that its election took. */
    private record Reigning(LeaderSeries series, String leader, long endNanos, long seed) implements Phase {
        @Override
        public StormPhase advance(StormTurn turn) {
            return turn.hasReached(endNanos) ? series.hit(turn, leader, new SplittableRandom(seed)) : this;
        }

        @Override
        public Duration rest(StormTurn turn) {
            return restUntil(turn, endNanos);
        }
    }

    static StormPhase begin(StormTurn turn, RandomGenerator dice) {
        StormTable all = turn.setup().outages();
        List<FaultSpec> cuts =
                all.entries().stream().filter(LeaderSeries::cutsBothWays).toList();
        var series = new LeaderSeries(
                Odds.SERIES_OF_CUTS.draw(dice) && !cuts.isEmpty() ? new StormTable(cuts) : all,
                dice.nextInt(2, LEADERS_MAX + 1),
                0,
                turn.faults().lastHit(),
                Optional.empty(),
                List.of());
        List<String> leaders = turn.leaders();
        return leaders.isEmpty() ? series.end(turn, dice) : series.hit(turn, leaders.get(0), dice);
    }

    private static boolean cutsBothWays(FaultSpec fault) {
        return (fault.kind() == FaultKind.PARTITION || fault.kind() == FaultKind.CLOG)
                && fault.parameters().getOrDefault("direction", "both").equals("both");
    }

    private StormPhase hit(StormTurn turn, String leader, RandomGenerator dice) {
        if (count == wanted) return end(turn, dice);
        FaultSpec drawn = outages.pick(dice);
        // A partition would lose the held messages.
        boolean holds = drawn.kind() != FaultKind.PARTITION && Odds.SERIES_HOLDS_MESSAGES.draw(dice);
        LeaderSeries next = holds ? holdMessages(turn, leader, dice) : this;
        Optional<StormFault> outage = depose(turn, drawn, leader, dice);
        return outage.isPresent()
                ? new Deposing(next, leader, outage.get(), dice.nextLong())
                : next.afterHit(turn, leader, outage, dice).end(turn, dice);
    }

    private LeaderSeries afterHit(StormTurn turn, String leader, Optional<StormFault> outage, RandomGenerator dice) {
        last.ifPresent(turn::heal);
        turn.add(new StormStep.ScaleWrites(LOADS.get(dice.nextInt(LOADS.size()))));
        return new LeaderSeries(
                outages,
                wanted,
                count + 1,
                Stream.concat(Stream.of(leader), hit.stream()).toList(),
                outage,
                held);
    }

    private StormPhase end(StormTurn turn, RandomGenerator dice) {
        if (!turn.isRoundOver()) last.ifPresent(turn::heal);
        held.forEach(one -> turn.heal(one.clog()));
        turn.add(new StormStep.RestoreWrites());
        for (int further = 1; further < count; further++) turn.skipGap(dice);
        return new DrawPhase.Gap();
    }

    /** Holds the leader's requests to one peer, or that peer's replies, at most until the node leads again. */
    private LeaderSeries holdMessages(StormTurn turn, String leader, RandomGenerator dice) {
        List<String> ends = StormTargets.shuffled(turn.setup().tierOf(leader), List.of(leader), dice).stream()
                .limit(2)
                .toList();
        String link = String.join("-", StormTargets.shuffled(ends, List.of(), dice));
        Optional<FaultSpec> clog = turn.setup().outages().entries().stream()
                .filter(fault -> ends.size() == 2 && fault.kind() == FaultKind.CLOG && !cutsBothWays(fault))
                .findFirst()
                .map(fault ->
                        StormTable.fitted(fault, StormTable.USUAL_ELECTION).with("links", link));
        return clog.flatMap(turn::inject)
                .map(fault -> holding(StormFaults.appended(held, new Held(leader, fault))))
                .orElse(this);
    }

    private LeaderSeries releaseMessages(StormTurn turn, String leader) {
        held.stream().filter(one -> one.leader().equals(leader)).forEach(one -> turn.heal(one.clog()));
        return holding(held.stream().filter(one -> !one.leader().equals(leader)).toList());
    }

    private LeaderSeries holding(List<Held> clogs) {
        return new LeaderSeries(outages, wanted, count, hit, last, clogs);
    }

    private Optional<StormFault> depose(StormTurn turn, FaultSpec fault, String leader, RandomGenerator dice) {
        List<String> nodes = StormTargets.shuffled(turn.setup().tierOf(leader), List.of(leader), dice);
        if (!cutsBothWays(fault) || nodes.size() < 3) {
            return new StormTargets(turn).at(fault, leader, dice).flatMap(turn::inject);
        }
        FaultSpec aimed = fault.withTarget(new Target.Named(List.of(leader)));
        List<String> earlier = hit.stream()
                .distinct()
                .filter(node -> nodes.indexOf(node) > 0)
                .limit(2)
                .toList();
        if (nodes.size() > 3 && !earlier.isEmpty() && Odds.SERIES_FAVOURS_EARLIER_LEADER.draw(dice)) {
            Collections.swap(nodes, 1, nodes.indexOf(earlier.get(dice.nextInt(earlier.size()))));
            return turn.inject(PartitionShapes.star(aimed, nodes));
        } else if (nodes.size() > 4 && Odds.SERIES_LEAVES_FOLLOWER.draw(dice)) {
            return turn.inject(PartitionShapes.minority(aimed, nodes, 2));
        }
        // Only a cut that names its links may overlap with another cut of the same node.
        return turn.inject(aimed).or(() -> turn.inject(PartitionShapes.minority(aimed, nodes, 1)));
    }
}
