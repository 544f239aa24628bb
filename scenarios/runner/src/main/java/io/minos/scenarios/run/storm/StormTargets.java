package io.minos.scenarios.run.storm;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.section.Odds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Chooses the nodes of a storm's next fault, given the faults in force. Each choice is a fault with named targets. */
final class StormTargets {
    private final StormTurn turn;
    private final StormSetup setup;
    private final List<String> nodes;

    StormTargets(StormTurn turn) {
        this.turn = turn;
        setup = turn.setup();
        nodes = setup.nodes();
    }

    /** Aims the fault at this node whatever other faults are in force, if the node can have it. */
    Optional<FaultSpec> at(FaultSpec fault, String node, RandomGenerator dice) {
        return isReady(fault, node, true) ? Optional.of(aimed(fault, List.of(node), dice)) : Optional.empty();
    }

    /** Does the same for one of these nodes. A procedure leaves a majority. */
    Optional<FaultSpec> atAny(FaultSpec fault, List<String> candidates, RandomGenerator dice) {
        if (candidates.isEmpty() || isUnderWay(fault)) return Optional.empty();
        boolean isCareful = FaultRoles.role(fault) == DrawRule.Role.PROCEDURE;
        return shuffled(
                        candidates,
                        Odds.FAULT_AT_LEADER.draw(dice) ? turn.faults().leaders() : List.of(),
                        dice)
                .stream()
                .filter(node -> (!isCareful || leavesMajority(node)) && isFree(fault, node, true))
                .findFirst()
                .map(node -> aimed(fault, List.of(node), dice));
    }

    /**
     * Aims the fault as its entry in the table says, if those nodes can have it. A brief one need not leave a majority.
     */
    Optional<FaultSpec> asDrawn(FaultSpec fault, boolean isBrief, RandomGenerator dice) {
        boolean mayBeReckless = setup.mayLoseMajority() && FaultRoles.role(fault) != DrawRule.Role.PROCEDURE;
        boolean several =
                (fault.facts().has(FaultTrait.LOSES_UNSYNCED_DATA) ? Odds.POWER_CUT_AT_SEVERAL : Odds.FAULT_AT_SEVERAL)
                                .draw(dice)
                        && mayBeReckless;
        boolean reckless = several || ((Odds.FAULT_RECKLESS.draw(dice) || isBrief) && mayBeReckless);
        boolean isOutage = setup.isOutage(fault);
        if (isUnderWay(fault)) return Optional.empty();
        boolean stacks = Odds.FAULT_STACKED.draw(dice);
        List<String> free = nodes.stream()
                .filter(node -> (reckless || !isOutage || leavesMajority(node)) && isFree(fault, node, stacks))
                .toList();
        List<String> hit = free.isEmpty() ? free : targets(fault, free, several, dice);
        return hit.isEmpty() || !free.containsAll(hit) ? Optional.empty() : Optional.of(aimed(fault, hit, dice));
    }

    /** Returns the nodes that are cut off, paused or down. */
    List<String> away() {
        return inForce()
                .filter(fault -> fault.isInjected() && setup.isOutage(fault.spec()))
                .flatMap(fault -> fault.targets().stream())
                .distinct()
                .toList();
    }

    /** In a cluster of one or two, any one node may be away. */
    boolean leavesMajority(String node) {
        List<String> tier = setup.tierOf(node);
        return tier.stream()
                        .filter(one -> one.equals(node)
                                || inForce()
                                        .anyMatch(fault -> setup.isOutage(fault.spec())
                                                && fault.targets().contains(one)))
                        .count()
                <= Math.max(1, (tier.size() - 1) / 2);
    }

    private Stream<StormFault> inForce() {
        return turn.faults().inForce().stream();
    }

    /** An operator sends no request while the last of its kind is unanswered, and changes one member at a time. */
    private boolean isUnderWay(FaultSpec fault) {
        if (FaultRoles.usesQueues(fault)) return turn.faults().any(FaultRoles::usesQueues);
        return switch (FaultRoles.role(fault)) {
            case OPERATION -> inForce().anyMatch(other -> other.spec().kind() == fault.kind() && !other.isInjected());
            case PROCEDURE ->
                turn.faults().procedures().contains(fault.kind())
                        || (FaultRoles.changesMembers(fault) && turn.faults().any(FaultRoles::changesMembers));
            default -> false;
        };
    }

    private FaultSpec aimed(FaultSpec fault, List<String> hit, RandomGenerator dice) {
        FaultSpec aimed = fault.withTarget(new Target.Named(hit));
        List<String> tier = setup.tierOf(hit.get(0));
        boolean isShaped = fault.kind() == FaultKind.PARTITION
                && FaultRoles.isOpen(fault)
                && setup.mayLoseMajority()
                && tier.size() > 2
                && !turn.faults().any(setup::isOutage)
                && Odds.PARTITION_SHAPED.draw(dice);
        return isShaped ? PartitionShapes.shaped(aimed, shuffled(tier, hit, dice), dice) : aimed;
    }

    private boolean isFree(FaultSpec fault, String node, boolean stacks) {
        return isReady(fault, node, stacks) && turn.hasTarget(fault.withTarget(new Target.Named(List.of(node))));
    }

    private boolean isReady(FaultSpec fault, String node, boolean stacks) {
        return inForce()
                .filter(other -> other.targets().contains(node))
                .allMatch(other -> (setup.mayLoseMajority() && other.role() == DrawRule.Role.OPERATION)
                        || (other.isInjected()
                                && (stacks || !setup.isOutage(other.spec()))
                                && FaultRoles.mayShareNode(other.spec(), fault)));
    }

    private List<String> targets(FaultSpec fault, List<String> free, boolean several, RandomGenerator dice) {
        if (!(fault.target() instanceof Target.Any)) {
            boolean needsLeader = fault.target().needsLeader();
            List<String> leaders = needsLeader ? turn.leaders() : turn.faults().leaders();
            boolean lacksRoles = needsLeader && (leaders.isEmpty() || leaders.containsAll(nodes));
            return lacksRoles ? List.of() : chosen(fault, fault.target(), leaders, dice);
        }
        List<String> order = shuffled(free, Odds.FAULT_AT_LEADER.draw(dice) ? turn.leaders() : List.of(), dice);
        int most = fault.kind().isBetweenNodes() ? nodes.size() / 2 : nodes.size();
        if (several && Odds.SEVERAL_ARE_ALL.draw(dice)) {
            return order.stream().limit(Math.max(1, most)).toList();
        }
        return order.stream()
                .limit(several && most > 1 ? dice.nextInt(2, most + 1) : 1)
                .toList();
    }

    /** A group is of one tier: that of the leader, the backends if the fault needs their data, or the other nodes. */
    private List<String> chosen(FaultSpec fault, Target target, List<String> leaders, RandomGenerator dice) {
        if (target instanceof Target.OneOf choice) {
            return chosen(
                    fault, choice.targets().get(dice.nextInt(choice.targets().size())), leaders, dice);
        } else if (target.group().isEmpty()) {
            return target.chooseAmong(nodes, leaders, dice);
        }
        List<String> tier = target.needsLeader()
                ? setup.tierOf(leaders.get(0))
                : fault.kind().needsData() && !setup.backends().isEmpty() ? setup.backends() : setup.frontends();
        boolean exists = target.nodesMax(tier.size()) > 0 && !(target.needsLeader() && leaders.containsAll(tier));
        return exists ? target.chooseAmong(tier, leaders, dice) : List.of();
    }

    /** Throws the dice exactly once, so that the number of free nodes does not change the later draws. */
    static List<String> shuffled(List<String> all, List<String> first, RandomGenerator dice) {
        List<String> order = new ArrayList<>(all);
        var own = new SplittableRandom(dice.nextLong());
        for (int left = order.size(); left > 1; left--) Collections.swap(order, left - 1, own.nextInt(left));
        order.sort(Comparator.comparing(node -> !first.contains(node)));
        return order;
    }
}
