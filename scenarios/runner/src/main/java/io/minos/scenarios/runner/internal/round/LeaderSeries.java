package io.minos.scenarios.runner.internal.round;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.scenario.internal.Odds;
import io.minos.scenarios.scenario.internal.StormTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Hits one leader after the other. Each leader returns as its successor is hit, so it may lead again with what it alone
 * has written. For one lane and one series.
 */
final class LeaderSeries {
    private static final int LEADERS_MAX = 8;
    /** The factors of the rate of writes under one leader. */
    private static final List<Double> LOADS = List.of(0.0, 1.0, 1.0, 4.0, 4.0);

    /** Waits for a sign while the rest of the storm goes on. */
    interface Waiting {
        boolean await(long endNanos, BooleanSupplier sign);
    }

    private final EpisodeStage stage;
    private final StormTargets targets;
    private final StormTable outages;
    private final Optional<FaultSpec> clog;
    private final RandomGenerator dice;
    private final Waiting storm;
    /** The nodes that were hit, the latest first. */
    private final Deque<String> hit;

    LeaderSeries(EpisodeStage stage, StormTargets targets, StormTable all, RandomGenerator dice, Waiting storm) {
        this.stage = stage;
        this.targets = targets;
        this.dice = dice;
        this.storm = storm;
        List<FaultSpec> cuts = all.entries().stream().filter(LeaderSeries::cutsBothWays).toList();
        outages = Odds.SERIES_OF_CUTS.draw(dice) && !cuts.isEmpty() ? new StormTable(cuts) : all;
        clog = all.entries().stream().filter(fault -> fault.kind() == FaultKind.CLOG && !cutsBothWays(fault)).findFirst()
                .map(fault -> StormTable.fitted(fault, StormTable.USUAL_ELECTION));
        hit = new ArrayDeque<>(targets.lastHit());
    }

    private static boolean cutsBothWays(FaultSpec fault) {
        return (fault.kind() == FaultKind.PARTITION || fault.kind() == FaultKind.CLOG)
                && fault.parameters().getOrDefault("direction", "both").equals("both");
    }

    /** Returns how many leaders were hit. */
    int perform(long endNanos) {
        Optional<String> leader = targets.leaders().stream().findFirst();
        Optional<ScheduledFault> last = Optional.empty();
        Map<String, ScheduledFault> held = new HashMap<>();
        int count = 0;
        for (int wanted = dice.nextInt(2, LEADERS_MAX + 1); count < wanted && leader.isPresent(); count++) {
            String node = leader.get();
            FaultSpec drawn = outages.pick(dice);
            // A partition would lose the held messages.
            if (drawn.kind() != FaultKind.PARTITION && Odds.SERIES_HOLDS_MESSAGES.draw(dice)) {
                holdMessages(node).ifPresent(fault -> held.put(node, fault));
            }
            Optional<ScheduledFault> outage = depose(drawn, node);
            outage.ifPresent(fault -> storm.await(endNanos, fault::isInjected));
            last.ifPresent(ScheduledFault::release);
            last = outage;
            hit.addFirst(node);
            stage.clients().scale(LOADS.get(dice.nextInt(LOADS.size())));
            long beganNanos = nanos();
            leader = outage.flatMap(fault -> successor(node, fault, endNanos));
            leader.map(held::remove).ifPresent(ScheduledFault::release);
            if (leader.isPresent() && !Odds.SERIES_HITS_AT_ONCE.draw(dice)) {
                storm.await(nanos() + Math.round((nanos() - beganNanos) * Math.pow(dice.nextDouble(), 1.5)), () -> false);
            }
        }
        if (nanos() - endNanos < 0) last.ifPresent(ScheduledFault::release);
        held.values().forEach(ScheduledFault::release);
        stage.clients().pace(OptionalDouble.empty());
        return count;
    }

    private long nanos() {
        return stage.scheduler().nanos();
    }

    /** Holds the leader's requests to one peer, or that peer's replies, at most until the node leads again. */
    private Optional<ScheduledFault> holdMessages(String leader) {
        List<String> ends = StormTargets.shuffled(stage.tierOf(leader), List.of(leader), dice).stream().limit(2).toList();
        return clog.filter(any -> ends.size() == 2).flatMap(fault -> targets.beginAimed(
                fault.with("links", String.join("-", StormTargets.shuffled(ends, List.of(), dice)))));
    }

    private Optional<ScheduledFault> depose(FaultSpec fault, String leader) {
        List<String> nodes = StormTargets.shuffled(stage.tierOf(leader), List.of(leader), dice);
        if (!cutsBothWays(fault) || nodes.size() < 3) return targets.hit(fault, leader, dice);
        FaultSpec aimed = fault.withTarget(new Target.Named(List.of(leader)));
        List<String> earlier = hit.stream().distinct().filter(node -> nodes.indexOf(node) > 0).limit(2).toList();
        if (nodes.size() > 3 && !earlier.isEmpty() && Odds.SERIES_FAVOURS_EARLIER_LEADER.draw(dice)) {
            Collections.swap(nodes, 1, nodes.indexOf(earlier.get(dice.nextInt(earlier.size()))));
            return targets.beginAimed(PartitionShapes.star(aimed, nodes));
        } else if (nodes.size() > 4 && Odds.SERIES_LEAVES_FOLLOWER.draw(dice)) {
            return targets.beginAimed(PartitionShapes.minority(aimed, nodes, 2));
        }
        // Only a cut that names its links may overlap with another cut of the same node.
        return targets.beginAimed(aimed).or(() -> targets.beginAimed(PartitionShapes.minority(aimed, nodes, 1)));
    }

    private Optional<String> successor(String leader, ScheduledFault outage, long endNanos) {
        List<String> others = new ArrayList<>();
        storm.await(endNanos, () ->
                others.addAll(targets.leaders().stream().filter(node -> !node.equals(leader)).toList()) || outage.isHealed());
        return others.stream().findFirst();
    }
}
