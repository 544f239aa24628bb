package io.minos.scenarios.runner.internal.round;

import io.minos.checker.internal.state.GeneralState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultScheduler;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.runner.internal.schedule.Sensor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Knows a storm's leaders and its faults in force, and aims each further fault. For one lane. */
final class StormTargets {
    private static final double AT_LEADER = 0.7;
    private static final double AT_SEVERAL = 0.08;
    /** This share of the outages does not wait until a majority is left beside it. */
    private static final double RECKLESS = 0.15;
    /** This share of the faults may hit a node that an outage has already taken away. */
    private static final double STACKED = 0.3;
    private static final double SHAPED = 0.25;

    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final boolean mayLoseMajority;
    private final List<String> nodes;
    private final Optional<Sensor> elections;
    private final List<ScheduledFault> faults = new ArrayList<>();
    private List<String> leaders = List.of();

    StormTargets(EpisodeStage stage, boolean mayLoseMajority) {
        this.stage = stage;
        this.scheduler = stage.scheduler();
        this.mayLoseMajority = mayLoseMajority;
        nodes = Stream.concat(stage.cluster().nodes().stream(), stage.backends().stream()).toList();
        elections = stage.sensors().declared(GeneralState.JUST_ELECTED.text(), nodes);
    }

    List<String> nodes() {
        return nodes;
    }

    /** Returns the faults that were not healed at the last {@link #refresh}, the latest last. */
    List<ScheduledFault> faults() {
        return List.copyOf(faults);
    }

    void refresh() {
        faults.removeIf(ScheduledFault::isHealed);
        elections.flatMap(Sensor::look).flatMap(Moment.Seen::node).ifPresent(node -> leaders = List.of(node));
    }

    boolean seesElections() {
        return elections.isPresent();
    }

    /** Asks the nodes only if their logs have not told. */
    List<String> leaders() {
        if (!seesElections() || leaders.isEmpty()) leaders = stage.cluster().leadingNodes();
        return leaders;
    }

    void forgetLeaders() {
        refresh();
        leaders = List.of();
    }

    /** Begins the fault on this node whatever other faults are in force, if the node can have it. */
    Optional<ScheduledFault> hit(FaultSpec fault, String node, RandomGenerator dice) {
        return isReady(node, true) ? begin(fault, List.of(node), dice) : Optional.empty();
    }

    /** Begins the fault if its targets can have it now. A brief fault need not leave a majority. */
    Optional<ScheduledFault> begin(FaultSpec fault, boolean isBrief, RandomGenerator dice) {
        boolean several = dice.nextDouble() < AT_SEVERAL && mayLoseMajority;
        boolean reckless = several || ((dice.nextDouble() < RECKLESS || isBrief) && mayLoseMajority);
        boolean isOutage = isOutage(fault.kind());
        // An operator's request that a fault has swallowed holds its lane until it times out.
        if (role(fault.kind()) == DrawRule.Role.OPERATION && hasOutage()) return Optional.empty();
        boolean stacks = dice.nextDouble() < STACKED;
        List<String> free = nodes.stream().filter(node -> (reckless || !isOutage || leavesMajority(node))
                && isReady(node, stacks) && scheduler.hasTarget(fault.withTarget(new Target.Named(List.of(node))))).toList();
        List<String> hit = free.isEmpty() ? free : targets(fault, free, several, dice);
        return hit.isEmpty() || !free.containsAll(hit) ? Optional.empty() : begin(fault, hit, dice);
    }

    private Optional<ScheduledFault> begin(FaultSpec fault, List<String> hit, RandomGenerator dice) {
        FaultSpec aimed = fault.withTarget(new Target.Named(hit));
        List<String> tier = stage.tierOf(hit.get(0));
        if (fault.kind() == FaultKind.PARTITION && isOpen(fault) && mayLoseMajority && tier.size() > 2 && !hasOutage()
                && dice.nextDouble() < SHAPED) {
            aimed = PartitionShapes.shaped(aimed, shuffled(tier, hit, dice), dice);
        }
        if (!scheduler.hasTarget(aimed)) return Optional.empty();
        ScheduledFault begun = scheduler.begin(aimed, stage.clients()::writes);
        faults.add(begun);
        return Optional.of(begun);
    }

    /** Returns whether the scenario leaves the fault's nodes to the storm. */
    static boolean isOpen(FaultSpec fault) {
        return fault.target() instanceof Target.Any && !fault.namesItsNodes();
    }

    private boolean hasOutage() {
        return faults.stream().anyMatch(fault -> isOutage(fault.kind()));
    }

    private boolean isReady(String node, boolean stacks) {
        return faults.stream().filter(other -> other.targets().contains(node))
                .allMatch(other -> other.isInjected() && (stacks || !isOutage(other.kind())));
    }

    private List<String> targets(FaultSpec fault, List<String> free, boolean several, RandomGenerator dice) {
        if (!(fault.target() instanceof Target.Any)) {
            boolean lacksRoles = fault.target().needsLeader() && (leaders().isEmpty() || leaders.containsAll(nodes));
            return lacksRoles ? List.of() : fault.target().chooseAmong(nodes, leaders, dice);
        }
        List<String> order = shuffled(free, dice.nextDouble() < AT_LEADER ? leaders() : List.of(), dice);
        int most = fault.kind().isBetweenNodes() ? nodes.size() / 2 : nodes.size();
        return order.stream().limit(several && most > 1 ? dice.nextInt(2, most + 1) : 1).toList();
    }

    private static List<String> shuffled(List<String> all, List<String> first, RandomGenerator dice) {
        List<String> order = new ArrayList<>(all);
        Collections.shuffle(order, new Random(dice.nextLong()));
        order.sort(Comparator.comparing(node -> !first.contains(node)));
        return order;
    }

    /** Resets and delays may take a node away too, which must not cost an existing cluster its majority. */
    private boolean isOutage(FaultKind kind) {
        return !mayLoseMajority || role(kind) == DrawRule.Role.OUTAGE;
    }

    static DrawRule.Role role(FaultKind kind) {
        return kind.definition().drawRule().map(DrawRule::role).orElse(DrawRule.Role.OUTAGE);
    }

    /** In a cluster of one or two, any one node may be away. */
    boolean leavesMajority(String node) {
        List<String> tier = stage.tierOf(node);
        return tier.stream().filter(one -> one.equals(node) || faults.stream()
                .anyMatch(fault -> isOutage(fault.kind()) && fault.targets().contains(one)))
                .count() <= Math.max(1, (tier.size() - 1) / 2);
    }
}
