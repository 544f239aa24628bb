package io.minos.scenarios.runner.internal.round;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule;
import io.minos.scenarios.liveness.internal.MajorityHeal;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultScheduler;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.scenario.internal.Odds;
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Draws faults from a storm's table, and puts each on a lane of its own. The seed decides the draws, and the store
 * their timing: acknowledged writes earn the faults, so a storm goes at the pace at which its store recovers. Some
 * faults wait for a sign instead, because chance alone seldom puts a fault right behind an election or into a state.
 */
final class StormPlay {
    private static final long POLL_MILLIS = 10;
    private static final long SIGN_POLL_MILLIS = 2;
    private static final Duration ALONE_AT_MOST = Duration.ofSeconds(2);
    /** The usual probes, and the wait for the store's own traffic, take less than this. */
    private static final Duration STALL_MIN = Duration.ofSeconds(5);
    private static final Duration STALL_MAX = Duration.ofMinutes(1);
    private static final int WRITES_PER_FAULT = 2;
    /** So many faults may follow each other without a write in between. */
    private static final int IN_A_ROW = 3;

    /**
     * How a round has ended.
     *
     * @param kept the outage that stays in force until the caller releases it, if there is one
     * @param stale the node that the outage before it has hit; empty if there is none
     */
    record Ending(List<ScheduledFault> kept, String stale) {}

    private final StormTable table;
    private final StormTable outages;
    private final StormTable withoutRestarts;
    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final StormTargets targets;
    private final RandomGenerator random;
    private final Set<FaultKind> begun = EnumSet.noneOf(FaultKind.class);
    private final WaitingFaults waiting;
    private long stalledNanos;
    private long drawn;
    private long drawnWithoutRestarts;
    private long writesSpent;
    private Optional<Burst> burst = Optional.empty();
    private long dueNanos;
    /** What the last round has left of the gap before the next fault. */
    private long owedNanos;

    StormPlay(StormTable table, EpisodeStage stage, RandomGenerator random, boolean mayLoseMajority) {
        this.table = table;
        this.stage = stage;
        this.scheduler = stage.scheduler();
        this.random = random;
        targets = new StormTargets(stage, mayLoseMajority);
        waiting = new WaitingFaults(stage, targets);
        withoutRestarts = new StormTable(
                table.entries().stream().filter(fault -> !fault.facts().has(FaultTrait.ENDS_PROCESS)).toList());
        outages = new StormTable(table.entries().stream().filter(fault -> mayLoseMajority && followsSigns(fault)).toList());
    }

    private static boolean followsSigns(FaultSpec fault) {
        return StormTargets.isOpen(fault) && StormTargets.role(fault) == DrawRule.Role.OUTAGE && !takesTime(fault);
    }

    /** Returns whether its injection waits for the store, so that it can neither follow a sign nor hold up the storm. */
    private static boolean takesTime(FaultSpec fault) {
        return fault.stopsAtOnce() || StormTargets.needsRunningNode(fault)
                || StormTargets.role(fault) == DrawRule.Role.OPERATION;
    }

    /** Injects faults for this long, and returns when they are healed. */
    void perform(Duration length) {
        perform(length, false);
    }

    /** @param keepsOutage whether the round ends by taking the leader away, which stays away after the other heals */
    Ending perform(Duration length, boolean keepsOutage) {
        dueNanos = scheduler.nanos() + owedNanos;
        long endNanos = scheduler.nanos() + length.toNanos();
        targets.beginRound();
        writesSpent = Long.MIN_VALUE;
        while (awaitTurn(endNanos)) {
            var dice = new SplittableRandom(random.nextLong());
            dueNanos = scheduler.nanos() + table.gap(dice).toNanos();
            FaultSpec fault = nextTable().draw(drawn, dice);
            boolean mayReact = drawn >= table.entries().size() && !outages.entries().isEmpty() && followsSigns(fault);
            if (takesTime(fault) && StormTargets.isOpen(fault) && !outages.entries().isEmpty()) {
                waiting.awaitAnyCondition(fault, dice);
                drawn++;
            } else if (!(mayReact && (waitsForState(fault, dice) || hitsLeaders(dice, endNanos)))) {
                begin(fault, dice, endNanos);
            }
        }
        endBurst();
        owedNanos = Math.max(0, dueNanos - scheduler.nanos());
        waiting.clear();
        List<String> lastHit = targets.lastHit();
        List<ScheduledFault> kept = keepsOutage ? lastingOutage() : List.of();
        targets.faults().stream().filter(fault -> StormTargets.role(fault.spec()) == DrawRule.Role.CONDITION)
                .forEach(ScheduledFault::release);
        scheduler.awaitHeals(targets.faults().stream().filter(fault -> !kept.contains(fault)).toList());
        return new Ending(kept, lastHit.stream()
                .filter(node -> kept.stream().noneMatch(fault -> fault.targets().contains(node))).findFirst().orElse(""));
    }

    /** A procedure may need every node to end, so no node stays away while one is under way. */
    private List<ScheduledFault> lastingOutage() {
        List<FaultSpec> isolating = outages.entries().stream().filter(MajorityHeal.OpenFault::isolates).toList();
        if (isolating.isEmpty() || targets.nodes().size() < 3 || scheduler.isStopped()
                || targets.faults().stream().anyMatch(fault -> takesTime(fault.spec()) && !fault.isHealed())) {
            return List.of();
        }
        var dice = new SplittableRandom(random.nextLong());
        FaultSpec fault = new StormTable(isolating).pick(dice).lasting(Duration.ZERO);
        List<ScheduledFault> outage = new ArrayList<>();
        // Another fault may be in the way for a moment.
        await(scheduler.nanos() + ALONE_AT_MOST.toNanos(), () -> outage.addAll(targets.leaders().stream().limit(1)
                .flatMap(leader -> targets.beginAimed(fault.withTarget(new Target.Named(List.of(leader)))).stream())
                .toList()));
        outage.forEach(begun -> scheduler.until(STALL_MAX, POLL_MILLIS, begun::isInjected));
        return outage;
    }

    /** A store that starts slowly would spend its storm in starting, so each second of that earns another fault. */
    private StormTable nextTable() {
        if (drawn < table.entries().size() || withoutRestarts.entries().isEmpty()
                || drawnWithoutRestarts >= targets.restartSeconds()) {
            return table;
        }
        drawnWithoutRestarts++;
        return withoutRestarts;
    }

    private void begin(FaultSpec planned, RandomGenerator dice, long endNanos) {
        if (planned.target() instanceof Target.All
                && targets.faults().stream().anyMatch(other -> other.kind() == planned.kind())) {
            return;
        }
        // The first fault of each kind sends probes, which another fault of the links would hold up.
        boolean isAlone = planned.kind().isBetweenNodes() && !begun.contains(planned.kind());
        boolean bursts = !isAlone && burst.isEmpty() && followsSigns(planned) && !outages.entries().isEmpty()
                && targets.nodes().size() > 2 && Odds.FAULT_WITH_BURST.draw(dice);
        FaultSpec fault = isAlone ? shortened(planned) : bursts ? table.longest(planned) : planned;
        boolean isBrief = !isAlone && table.isBrief(fault) && !fault.facts().has(FaultTrait.ENDS_PROCESS);
        long aim = dice.nextLong();
        // A fault that has no target even while no other is in force is dropped.
        if (!await(endNanos, () -> targets.begin(fault, isBrief, new SplittableRandom(aim)).isPresent()
                || (targets.faults().isEmpty() && !scheduler.awaitsSteadyState()))) {
            return;
        }
        drawn++;
        begun.add(fault.kind());
        List<ScheduledFault> faults = targets.faults();
        if (bursts && !faults.isEmpty()) {
            burst = Optional.of(new Burst(stage, targets, outages, faults.get(faults.size() - 1), dice));
            if (burst.get().hitsLeader()) dueNanos += table.gap(dice).toNanos();
        } else if (isAlone && !faults.isEmpty()) {
            ScheduledFault first = faults.get(faults.size() - 1);
            if (StormTargets.role(fault) == DrawRule.Role.OUTAGE) {
                awaitEvidence(first, fault.duration());
            } else {
                await(endNanos, first::isInjected);
            }
        } else if (StormTargets.role(fault) == DrawRule.Role.OPERATION && !faults.isEmpty()) {
            await(scheduler.nanos() + fault.duration().toNanos(), faults.get(faults.size() - 1)::isInjected);
        }
    }

    /** On a busy machine with many sockets, the search for a bypass can take as long as a whole storm. */
    private void awaitEvidence(ScheduledFault first, Duration planned) {
        long healNanos = scheduler.nanos() + planned.toNanos();
        await(healNanos + STALL_MAX.toNanos(), first::isHealed);
        long lateNanos = scheduler.nanos() - healNanos;
        if (lateNanos > STALL_MIN.toNanos()) stalledNanos += lateNanos;
    }

    /** Returns for how long Minos itself has held the storm up. */
    long stalledNanos() {
        return stalledNanos;
    }

    private static FaultSpec shortened(FaultSpec fault) {
        Duration longest = Collections.max(List.of(ALONE_AT_MOST, StormTable.trigger(fault).shortest()));
        return fault.lasting(Collections.min(List.of(longest, fault.duration())));
    }

    private boolean waitsForState(FaultSpec fault, RandomGenerator dice) {
        return fault.facts().has(FaultTrait.CRASHES) && Odds.CRASH_WAITS_FOR_STATE.draw(dice)
                && waiting.awaitState(fault, dice);
    }

    /** An operator's action is over within milliseconds, so chance alone would seldom let another fault meet it. */
    private void drawSequel(ScheduledFault action) {
        var dice = new SplittableRandom(random.nextLong());
        if (StormTargets.role(action.spec()) != DrawRule.Role.OPERATION || !Odds.ACTION_WITH_SEQUEL.draw(dice)) return;
        FaultSpec sequel = table.draw(Odds.SEQUEL_OF_ANY_KIND.draw(dice) ? dice.nextInt(table.entries().size())
                : Long.MAX_VALUE, dice);
        boolean isProbed = !sequel.kind().isBetweenNodes() || begun.contains(sequel.kind());
        if (StormTargets.isOpen(sequel) && isProbed) waiting.follow(action, sequel, dice);
    }

    private boolean hitsLeaders(RandomGenerator dice, long endNanos) {
        Odds odds = targets.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.LATENCY)
                ? Odds.SERIES_OF_LEADERS_UNDER_LATENCY : Odds.SERIES_OF_LEADERS;
        if (targets.nodes().size() < 3 || !odds.draw(dice) || targets.leaders().size() != 1
                || !await(endNanos, () -> targets.leaders().stream().allMatch(targets::leavesMajority))) {
            return false;
        }
        endBurst();
        long pollMillis = targets.seesElections() ? SIGN_POLL_MILLIS : POLL_MILLIS;
        int hits = new LeaderSeries(stage, targets, outages, dice, (end, sign) -> await(end, pollMillis, sign))
                .perform(endNanos);
        for (int further = 1; further < hits; further++) dueNanos += table.gap(dice).toNanos();
        return true;
    }

    private boolean awaitTurn(long endNanos) {
        await(Math.min(dueNanos, endNanos), () -> false);
        writesSpent = Math.max(writesSpent, stage.clients().writes() - IN_A_ROW * WRITES_PER_FAULT) + WRITES_PER_FAULT;
        return scheduler.nanos() - endNanos < 0 && await(endNanos, () -> stage.clients().writes() >= writesSpent)
                && !scheduler.isStopped();
    }

    private boolean await(long endNanos, BooleanSupplier sign) {
        boolean reacts = !waiting.isEmpty() || burst.filter(Burst::hitsLeader).isPresent();
        return await(endNanos, reacts ? SIGN_POLL_MILLIS : POLL_MILLIS, sign);
    }

    private boolean await(long endNanos, long pollMillis, BooleanSupplier sign) {
        return scheduler.until(Duration.ofNanos(endNanos - scheduler.nanos()), pollMillis, () -> {
            targets.refresh();
            waiting.advance().forEach(this::drawSequel);
            burst = burst.filter(Burst::advance);
            return sign.getAsBoolean();
        });
    }

    private void endBurst() {
        burst.ifPresent(Burst::end);
        burst = Optional.empty();
    }
}
