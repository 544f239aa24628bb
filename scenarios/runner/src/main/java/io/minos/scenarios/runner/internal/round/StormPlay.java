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
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws faults from a storm's table, and puts each on a lane of its own. The seed decides the draws, and the store
 * their timing: acknowledged writes earn the faults, so a storm goes at the pace at which its store recovers.
 */
final class StormPlay {
    private static final long POLL_MILLIS = 10;
    private static final Duration ALONE_AT_MOST = Duration.ofSeconds(2);
    private static final int WRITES_PER_FAULT = 3;
    /** So many faults may follow each other without a write in between. */
    private static final int BURST = 3;
    private static final double AT_LEADER = 0.7;
    private static final double AT_SEVERAL = 0.08;
    /** This share of the outages does not wait until a majority is left beside it. */
    private static final double RECKLESS = 0.15;
    /** This share of the faults may hit a node that an outage has already taken away. */
    private static final double STACKED = 0.3;

    private final StormTable table;
    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final RandomGenerator random;
    private final boolean mayLoseMajority;
    private final List<String> nodes;
    private final Optional<Sensor> elections;
    private final List<ScheduledFault> faults = new ArrayList<>();
    private List<String> leaders = List.of();
    private long drawn;
    private long writesSpent;

    StormPlay(StormTable table, EpisodeStage stage, RandomGenerator random, boolean mayLoseMajority) {
        this.table = table;
        this.stage = stage;
        this.scheduler = stage.scheduler();
        this.random = random;
        this.mayLoseMajority = mayLoseMajority;
        nodes = Stream.concat(stage.cluster().nodes().stream(), stage.backends().stream()).toList();
        elections = stage.sensors().declared(GeneralState.JUST_ELECTED.text(), nodes);
    }

    /** Injects faults for this long, and returns when they are healed. */
    void perform(Duration length) {
        long endNanos = scheduler.nanos() + length.toNanos();
        followElections();
        leaders = stage.cluster().leadingNodes();
        writesSpent = Long.MIN_VALUE;
        for (long dueNanos = scheduler.nanos(); awaitTurn(dueNanos, endNanos); ) {
            var dice = new SplittableRandom(random.nextLong());
            dueNanos = scheduler.nanos() + table.gap(dice).toNanos();
            FaultSpec planned = table.draw(drawn, dice);
            // The first fault of each kind sends probes, which another fault of the links would hold up.
            boolean isAlone = drawn < table.entries().size() && planned.kind().isBetweenNodes();
            FaultSpec fault = isAlone ? shortened(planned) : planned;
            long aim = dice.nextLong();
            // A fault that has no target even while no other is in force is dropped.
            if (!await(endNanos, () -> begins(fault, new SplittableRandom(aim)) || faults.isEmpty())) break;
            drawn++;
            if (isAlone && !faults.isEmpty()) {
                await(endNanos, faults.get(faults.size() - 1)::isHealed);
            } else if (role(fault.kind()) == DrawRule.Role.OPERATION && !faults.isEmpty()) {
                await(scheduler.nanos() + fault.duration().toNanos(), faults.get(faults.size() - 1)::isInjected);
            }
        }
        scheduler.awaitHeals(faults);
    }

    private static FaultSpec shortened(FaultSpec fault) {
        Duration longest = Collections.max(List.of(ALONE_AT_MOST, StormTable.trigger(fault).shortest()));
        return fault.lasting(Collections.min(List.of(longest, fault.duration())));
    }

    private boolean awaitTurn(long dueNanos, long endNanos) {
        await(Math.min(dueNanos, endNanos), () -> false);
        writesSpent = Math.max(writesSpent, stage.clients().writes() - BURST * WRITES_PER_FAULT) + WRITES_PER_FAULT;
        return scheduler.nanos() - endNanos < 0 && await(endNanos, () -> stage.clients().writes() >= writesSpent)
                && !scheduler.isStopped();
    }

    private boolean await(long endNanos, BooleanSupplier sign) {
        return scheduler.until(Duration.ofNanos(endNanos - scheduler.nanos()), POLL_MILLIS, () -> {
            faults.removeIf(ScheduledFault::isHealed);
            followElections();
            return sign.getAsBoolean();
        });
    }

    private void followElections() {
        elections.flatMap(Sensor::look).flatMap(Moment.Seen::node).ifPresent(node -> leaders = List.of(node));
    }

    /** Begins the fault if its targets can have it now. */
    private boolean begins(FaultSpec fault, RandomGenerator dice) {
        boolean several = dice.nextDouble() < AT_SEVERAL && mayLoseMajority;
        boolean reckless = several || (dice.nextDouble() < RECKLESS && mayLoseMajority);
        boolean isOutage = isOutage(fault.kind());
        boolean isOperation = role(fault.kind()) == DrawRule.Role.OPERATION;
        // An operator's request that a fault has swallowed holds its lane until it times out.
        if (isOperation && faults.stream().anyMatch(other -> isOutage(other.kind()))) return false;
        boolean stacks = dice.nextDouble() < STACKED;
        Predicate<String> isReady = node -> faults.stream().filter(other -> other.targets().contains(node))
                .allMatch(other -> other.isInjected() && (stacks || !isOutage(other.kind())));
        List<String> free = nodes.stream().filter(node -> (reckless || !isOutage || leavesMajority(node))
                && isReady.test(node) && scheduler.hasTarget(fault.withTarget(new Target.Named(List.of(node))))).toList();
        List<String> hit = free.isEmpty() ? free : targets(fault, free, several, dice);
        if (hit.isEmpty() || !free.containsAll(hit)) return false;
        FaultSpec aimed = fault.withTarget(new Target.Named(hit));
        return scheduler.hasTarget(aimed) && faults.add(scheduler.begin(aimed, stage.clients()::writes));
    }

    private List<String> targets(FaultSpec fault, List<String> free, boolean several, RandomGenerator dice) {
        boolean isOpen = fault.target() instanceof Target.Any;
        boolean atLeader = dice.nextDouble() < AT_LEADER && isOpen;
        if ((atLeader || fault.target().needsLeader()) && (elections.isEmpty() || leaders.isEmpty())) {
            leaders = stage.cluster().leadingNodes();
        }
        if (!isOpen) {
            boolean lacksRoles = fault.target().needsLeader() && (leaders.isEmpty() || leaders.containsAll(nodes));
            return lacksRoles ? List.of() : fault.target().chooseAmong(nodes, leaders, dice);
        }
        List<String> order = new ArrayList<>(free);
        Collections.shuffle(order, new Random(dice.nextLong()));
        if (atLeader) order.sort(Comparator.comparing(node -> !leaders.contains(node)));
        int most = fault.kind().isBetweenNodes() ? nodes.size() / 2 : nodes.size();
        return order.stream().limit(several && most > 1 ? dice.nextInt(2, most + 1) : 1).toList();
    }

    /** Resets and delays may take a node away too, which must not cost an existing cluster its majority. */
    private boolean isOutage(FaultKind kind) {
        return !mayLoseMajority || role(kind) == DrawRule.Role.OUTAGE;
    }

    private static DrawRule.Role role(FaultKind kind) {
        return kind.definition().drawRule().map(DrawRule::role).orElse(DrawRule.Role.OUTAGE);
    }

    /** In a cluster of one or two, any one node may be away. */
    private boolean leavesMajority(String node) {
        List<String> tier = stage.tierOf(node);
        return tier.stream().filter(one -> one.equals(node) || faults.stream()
                .anyMatch(fault -> isOutage(fault.kind()) && fault.targets().contains(one)))
                .count() <= Math.max(1, (tier.size() - 1) / 2);
    }
}
