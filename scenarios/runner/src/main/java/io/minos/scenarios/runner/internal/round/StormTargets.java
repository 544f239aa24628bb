package io.minos.scenarios.runner.internal.round;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.internal.state.GeneralState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultScheduler;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.runner.internal.schedule.Sensor;
import io.minos.scenarios.scenario.internal.Odds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Knows a storm's leaders and its faults in force, and aims each further fault. For one lane. */
final class StormTargets {
    private static final Duration JUST_RETURNED = Duration.ofMillis(50);

    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final boolean mayLoseMajority;
    private final List<String> nodes;
    private final Optional<Sensor> elections;
    private final List<ScheduledFault> faults = new ArrayList<>();
    private final Map<String, Long> returnedNanos = new HashMap<>();
    /** A procedure takes seconds, so a round has each kind only once. */
    private final Set<FaultKind> procedures = EnumSet.noneOf(FaultKind.class);
    private List<String> leaders = List.of();
    private List<String> lastHit = List.of();
    private long restartSeconds;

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
        for (ScheduledFault healed : faults.stream().filter(ScheduledFault::isHealed).toList()) {
            restartSeconds += healed.restart().toSeconds();
            faults.remove(healed);
            healed.targets().stream().filter(healed::isOutageOf).forEach(node -> returnedNanos.put(node, scheduler.nanos()));
        }
        elections.flatMap(Sensor::look).flatMap(Moment.Seen::node).ifPresent(node -> elected(List.of(node)));
    }

    /** Returns the sum of the full seconds that each restart has taken. */
    long restartSeconds() {
        return restartSeconds;
    }

    private void elected(List<String> now) {
        now.stream().filter(node -> seesElections() || !leaders.contains(node)).forEach(stage.clients()::readAt);
        leaders = now;
    }

    boolean seesElections() {
        return elections.isPresent();
    }

    /** Asks the nodes only if their logs have not told. */
    List<String> leaders() {
        if (!seesElections() || leaders.isEmpty()) elected(stage.cluster().leadingNodes());
        return leaders;
    }

    void beginRound() {
        refresh();
        procedures.clear();
        leaders = List.of();
    }

    /** Begins the fault on this node whatever other faults are in force, if the node can have it. */
    Optional<ScheduledFault> hit(FaultSpec fault, String node, RandomGenerator dice) {
        return isReady(fault, node, true) ? begin(fault, List.of(node), dice) : Optional.empty();
    }

    /** Does the same on one of these nodes. A fault that is no plain outage leaves a majority. */
    Optional<ScheduledFault> hitAny(FaultSpec fault, List<String> candidates, RandomGenerator dice) {
        if (candidates.isEmpty() || isUnderWay(fault)) return Optional.empty();
        boolean isCareful = role(fault) == DrawRule.Role.PROCEDURE;
        return shuffled(candidates, Odds.FAULT_AT_LEADER.draw(dice) ? leaders : List.of(), dice).stream()
                .filter(node -> (!isCareful || leavesMajority(node)) && isReady(fault, node, true)
                        && scheduler.hasTarget(fault.withTarget(new Target.Named(List.of(node)))))
                .findFirst().flatMap(node -> begin(fault, List.of(node), dice));
    }

    /** Returns the nodes that are cut off, paused or down. */
    List<String> away() {
        return faults.stream().filter(fault -> fault.isInjected() && isOutage(fault.spec()))
                .flatMap(fault -> fault.targets().stream()).distinct().toList();
    }

    List<String> justReturned() {
        return nodes.stream().filter(node -> returnedNanos.containsKey(node)
                && scheduler.nanos() - returnedNanos.get(node) < JUST_RETURNED.toNanos()).toList();
    }

    /** An operator sends no request while the last of its kind is unanswered, and changes one member at a time. */
    private boolean isUnderWay(FaultSpec fault) {
        if (usesQueues(fault)) return faults.stream().anyMatch(other -> usesQueues(other.spec()));
        return switch (role(fault)) {
            case OPERATION -> faults.stream().anyMatch(other -> other.kind() == fault.kind() && !other.isInjected());
            case PROCEDURE -> procedures.contains(fault.kind()) || (changesMembers(fault)
                    && faults.stream().anyMatch(other -> changesMembers(other.spec())));
            default -> false;
        };
    }

    /** A network device has room for the queue of only one fault. */
    private static boolean usesQueues(FaultSpec fault) {
        return fault.kind().definition().uses(FaultDefinition.Mechanism.TRAFFIC_CONTROL);
    }

    private static boolean changesMembers(FaultSpec fault) {
        return fault.facts().has(FaultTrait.CHANGES_MEMBERS);
    }

    /** Begins the fault if its targets can have it now. A brief fault need not leave a majority. */
    Optional<ScheduledFault> begin(FaultSpec fault, boolean isBrief, RandomGenerator dice) {
        boolean mayBeReckless = mayLoseMajority && role(fault) != DrawRule.Role.PROCEDURE;
        boolean several = (fault.facts().has(FaultTrait.LOSES_UNSYNCED_DATA) ? Odds.POWER_CUT_AT_SEVERAL
                : Odds.FAULT_AT_SEVERAL).draw(dice) && mayBeReckless;
        boolean reckless = several || ((Odds.FAULT_RECKLESS.draw(dice) || isBrief) && mayBeReckless);
        boolean isOutage = isOutage(fault);
        if (isUnderWay(fault)) return Optional.empty();
        boolean stacks = Odds.FAULT_STACKED.draw(dice);
        List<String> free = nodes.stream().filter(node -> (reckless || !isOutage || leavesMajority(node))
                && isReady(fault, node, stacks) && scheduler.hasTarget(fault.withTarget(new Target.Named(List.of(node))))).toList();
        List<String> hit = free.isEmpty() ? free : targets(fault, free, several, dice);
        return hit.isEmpty() || !free.containsAll(hit) ? Optional.empty() : begin(fault, hit, dice);
    }

    private Optional<ScheduledFault> begin(FaultSpec fault, List<String> hit, RandomGenerator dice) {
        FaultSpec aimed = fault.withTarget(new Target.Named(hit));
        List<String> tier = stage.tierOf(hit.get(0));
        if (fault.kind() == FaultKind.PARTITION && isOpen(fault) && mayLoseMajority && tier.size() > 2 && !hasOutage()
                && Odds.PARTITION_SHAPED.draw(dice)) {
            aimed = PartitionShapes.shaped(aimed, shuffled(tier, hit, dice), dice);
        }
        return beginAimed(aimed);
    }

    /** Begins a fault with named targets, unless another fault is in its way. */
    Optional<ScheduledFault> beginAimed(FaultSpec aimed) {
        if (!scheduler.hasTarget(aimed)) return Optional.empty();
        List<String> away = role(aimed) == DrawRule.Role.OUTAGE ? aimed.target().named().toList() : List.of();
        ScheduledFault begun = stage.begin(aimed);
        faults.add(begun);
        if (role(aimed) == DrawRule.Role.PROCEDURE) procedures.add(aimed.kind());
        if (!away.isEmpty()) lastHit = away;
        return Optional.of(begun);
    }

    /** Returns the targets of the last outage. */
    List<String> lastHit() {
        return lastHit;
    }

    /** Returns whether the scenario leaves the fault's nodes to the storm. */
    static boolean isOpen(FaultSpec fault) {
        return fault.target() instanceof Target.Any && !fault.namesItsNodes();
    }

    private boolean hasOutage() {
        return faults.stream().anyMatch(fault -> isOutage(fault.spec()));
    }

    private boolean isReady(FaultSpec fault, String node, boolean stacks) {
        return faults.stream().filter(other -> other.targets().contains(node)).allMatch(other ->
                (mayLoseMajority && role(other.spec()) == DrawRule.Role.OPERATION) || (other.isInjected()
                        && (stacks || !isOutage(other.spec())) && mayShareNode(other.spec(), fault)));
    }

    /** A store need not start on a broken disk, and a fault that works on a process needs one that stays. */
    private static boolean mayShareNode(FaultSpec inForce, FaultSpec next) {
        boolean breaksNode = role(inForce) == DrawRule.Role.PROCEDURE
                || inForce.facts().traits().contains(FaultTrait.FAILS_DISK)
                || inForce.facts().traits().contains(FaultTrait.FILLS_DISK);
        if (role(next) == DrawRule.Role.OPERATION && !next.kind().definition().needsPeers()) {
            return !inForce.facts().has(FaultTrait.ENDS_PROCESS); // Such a request would reach nobody.
        }
        boolean isOnProcess = inForce.kind().definition().part() == FaultDefinition.Part.PROCESS;
        return !(breaksNode && (next.facts().has(FaultTrait.ENDS_PROCESS) || needsRunningNode(next)))
                && !(isOnProcess && needsRunningNode(next));
    }

    /** Returns whether the fault attaches to a process, waits for the node to notice it, or is a procedure. */
    static boolean needsRunningNode(FaultSpec fault) {
        FaultDefinition definition = fault.kind().definition();
        return role(fault) == DrawRule.Role.PROCEDURE || definition.uses(FaultDefinition.Mechanism.TRACER)
                || definition.uses(FaultDefinition.Mechanism.MEMORY_LIMIT)
                || definition.uses(FaultDefinition.Mechanism.CPU_LIMIT) || definition.has(FaultTrait.SKEWS_CLOCK);
    }

    private List<String> targets(FaultSpec fault, List<String> free, boolean several, RandomGenerator dice) {
        if (!(fault.target() instanceof Target.Any)) {
            boolean lacksRoles = fault.target().needsLeader() && (leaders().isEmpty() || leaders.containsAll(nodes));
            return lacksRoles ? List.of() : chosen(fault, fault.target(), dice);
        }
        List<String> order = shuffled(free, Odds.FAULT_AT_LEADER.draw(dice) ? leaders() : List.of(), dice);
        int most = fault.kind().isBetweenNodes() ? nodes.size() / 2 : nodes.size();
        if (several && Odds.SEVERAL_ARE_ALL.draw(dice)) return order.stream().limit(Math.max(1, most)).toList();
        return order.stream().limit(several && most > 1 ? dice.nextInt(2, most + 1) : 1).toList();
    }

    /** A group is of one tier: that of the leader, the backends if the fault needs their data, or the other nodes. */
    private List<String> chosen(FaultSpec fault, Target target, RandomGenerator dice) {
        if (target instanceof Target.OneOf choice) {
            return chosen(fault, choice.targets().get(dice.nextInt(choice.targets().size())), dice);
        } else if (target.group().isEmpty()) {
            return target.chooseAmong(nodes, leaders, dice);
        }
        List<String> tier = target.needsLeader() ? stage.tierOf(leaders.get(0))
                : fault.kind().needsData() && !stage.backends().isEmpty() ? stage.backends() : stage.cluster().nodes();
        boolean exists = target.nodesMax(tier.size()) > 0 && !(target.needsLeader() && leaders.containsAll(tier));
        return exists ? target.chooseAmong(tier, leaders, dice) : List.of();
    }

    static List<String> shuffled(List<String> all, List<String> first, RandomGenerator dice) {
        List<String> order = new ArrayList<>(all);
        Collections.shuffle(order, new Random(dice.nextLong()));
        order.sort(Comparator.comparing(node -> !first.contains(node)));
        return order;
    }

    /** Resets and delays may take a node away too, which must not cost an existing cluster its majority. */
    private boolean isOutage(FaultSpec fault) {
        return !mayLoseMajority || role(fault) == DrawRule.Role.OUTAGE
                || (role(fault) == DrawRule.Role.PROCEDURE && !fault.facts().has(FaultTrait.ADDS_NODE));
    }

    static DrawRule.Role role(FaultSpec fault) {
        return fault.kind().definition().drawRule().filter(rule -> !fault.stopsAtOnce()).map(DrawRule::role)
                .orElse(DrawRule.Role.OUTAGE);
    }

    /** In a cluster of one or two, any one node may be away. */
    boolean leavesMajority(String node) {
        List<String> tier = stage.tierOf(node);
        return tier.stream().filter(one -> one.equals(node) || faults.stream()
                .anyMatch(fault -> isOutage(fault.spec()) && fault.targets().contains(one)))
                .count() <= Math.max(1, (tier.size() - 1) / 2);
    }
}
