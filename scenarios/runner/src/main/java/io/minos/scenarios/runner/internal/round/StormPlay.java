package io.minos.scenarios.runner.internal.round;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultScheduler;
import io.minos.scenarios.runner.internal.schedule.ScheduledFault;
import io.minos.scenarios.runner.internal.schedule.Sensor;
import io.minos.scenarios.scenario.internal.Odds;
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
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
    private static final Duration STATE_WITHIN = Duration.ofSeconds(2);

    private record WaitingCrash(FaultSpec fault, Sensor state, long endNanos, RandomGenerator dice) {}

    private final StormTable table;
    private final StormTable outages;
    private final StormTable withoutRestarts;
    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final StormTargets targets;
    private final RandomGenerator random;
    private final Set<FaultKind> begun = EnumSet.noneOf(FaultKind.class);
    private Optional<WaitingCrash> waiting = Optional.empty();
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
        withoutRestarts = new StormTable(
                table.entries().stream().filter(fault -> !fault.facts().has(FaultTrait.ENDS_PROCESS)).toList());
        outages = new StormTable(table.entries().stream().filter(fault -> mayLoseMajority && followsSigns(fault)).toList());
    }

    private static boolean followsSigns(FaultSpec fault) {
        return StormTargets.isOpen(fault) && StormTargets.role(fault.kind()) == DrawRule.Role.OUTAGE;
    }

    /** Injects faults for this long, and returns when they are healed. */
    void perform(Duration length) {
        dueNanos = scheduler.nanos() + owedNanos;
        long endNanos = scheduler.nanos() + length.toNanos();
        targets.forgetLeaders();
        writesSpent = Long.MIN_VALUE;
        while (awaitTurn(endNanos)) {
            var dice = new SplittableRandom(random.nextLong());
            dueNanos = scheduler.nanos() + table.gap(dice).toNanos();
            FaultSpec fault = nextTable().draw(drawn, dice);
            boolean mayReact = drawn >= table.entries().size() && !outages.entries().isEmpty() && followsSigns(fault);
            if (!(mayReact && (waitsForState(fault, dice) || hitsLeaders(dice, endNanos)))) begin(fault, dice, endNanos);
        }
        endBurst();
        owedNanos = Math.max(0, dueNanos - scheduler.nanos());
        waiting = Optional.empty();
        targets.faults().stream().filter(fault -> StormTargets.role(fault.kind()) == DrawRule.Role.CONDITION)
                .forEach(ScheduledFault::release);
        scheduler.awaitHeals(targets.faults());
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
            if (StormTargets.role(fault.kind()) == DrawRule.Role.OUTAGE) {
                awaitEvidence(first, fault.duration());
            } else {
                await(endNanos, first::isInjected);
            }
        } else if (StormTargets.role(fault.kind()) == DrawRule.Role.OPERATION && !faults.isEmpty()) {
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
        List<String> states = stage.sensors().loggedInStorms();
        if (waiting.isPresent() || states.isEmpty() || !fault.facts().has(FaultTrait.CRASHES)
                || !Odds.CRASH_WAITS_FOR_STATE.draw(dice)) {
            return false;
        }
        waiting = stage.sensors().declared(states.get(dice.nextInt(states.size())), targets.nodes())
                .map(state -> new WaitingCrash(fault, state, scheduler.nanos() + STATE_WITHIN.toNanos(), dice));
        return waiting.isPresent();
    }

    private boolean stillWaits(WaitingCrash crash) {
        return crash.state().look().flatMap(Moment.Seen::node)
                .flatMap(node -> targets.hit(crash.fault(), node, crash.dice())).isEmpty()
                && scheduler.nanos() - crash.endNanos() < 0;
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
        boolean reacts = waiting.isPresent() || burst.filter(Burst::hitsLeader).isPresent();
        return await(endNanos, reacts ? SIGN_POLL_MILLIS : POLL_MILLIS, sign);
    }

    private boolean await(long endNanos, long pollMillis, BooleanSupplier sign) {
        return scheduler.until(Duration.ofNanos(endNanos - scheduler.nanos()), pollMillis, () -> {
            waiting = waiting.filter(this::stillWaits);
            targets.refresh();
            burst = burst.filter(Burst::advance);
            return sign.getAsBoolean();
        });
    }

    private void endBurst() {
        burst.ifPresent(Burst::end);
        burst = Optional.empty();
    }
}
