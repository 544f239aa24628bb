package io.minos.scenarios.run;

import io.minos.checker.history.Event;
import io.minos.checker.measure.plan.PlannedLoad;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.run.episode.EpisodeClients;
import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.liveness.LeakRounds;
import io.minos.scenarios.run.liveness.MajorityHeal;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.round.MajorityCalm;
import io.minos.scenarios.run.round.RoundSeries;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.PlannedInjections;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.run.schedule.TimedLanes;
import io.minos.scenarios.run.steady.MemberMonitor;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs the load while the scheduler plays the episodes, the timed faults and the storm, in this order. A search for
 * leaks repeats the last two.
 *
 * @param endsLoad is a further reason to end the load early, and is asked again and again
 */
record LoadPhase(Scenario scenario, boolean failsFast, RunClock clock, BooleanSupplier endsLoad) {
    /** How much longer than planned a load may be at most, if it is not twice as long. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);

    private static final Duration EPISODES_MAX = Duration.ofDays(1);
    private static final long LOOK_MILLIS = 20;
    private static final Duration CLEARED_WITHIN = Duration.ofSeconds(10);

    /** @param whole whether the load ran to its end, without an abort or a violation */
    record Result(boolean whole, boolean foundViolation) {}

    /** Leaves the last round's faults to the heal phase. */
    Result perform(RunContext run, TimedLoad load, HealPhase heal, RandomGenerator random) throws InterruptedException {
        Optional<LeakRounds> leaks = run.phases
                .hangs()
                .filter(any -> scenario.leaks() && load.liveness().isPresent())
                .map(monitor -> new LeakRounds(monitor, run.progress::because));
        if (scenario.experiment().isBounded()) {
            heal.faults().keepTo(scenario.experiment().nodesMax());
        }
        load.connect(random);
        MemberMonitor.Subject.of(scenario, run.cluster).ifPresent(run::monitorMembers);
        // The load draws from the same generator, so a run without rounds must leave it alone.
        var dice = new SplittableRandom(scenario.episodes().isEmpty() && !scenario.hasStorm() ? 0 : random.nextLong());
        Result result = play(run, load, heal, scenario.episodes(), scenario.faults(), dice);
        if (result.whole() && scenario.majorityFirst() && !run.progress.isTimeUp()) heal.healMajority(load);
        while (leaks.isPresent() && !(result.foundViolation() && run.hold().isPresent())) {
            heal.healAll(Phase.IDLE);
            if (!result.whole()
                    || run.notices.hasFailedCommand()
                    || !load.liveness().get().endRound(leaks.get())
                    || run.progress.isTimeUp()) {
                break;
            }
            run.phases.enter(Phase.LOAD);
            result = play(run, load, heal, List.of(), leaks.get().repeated(scenario.faults()), dice);
        }
        return result;
    }

    private void recordPlan(RunContext run, List<Episode> episodes, List<FaultSpec> timed) {
        Map<String, Long> injections = new HashMap<>(PlannedInjections.of(timed, scenario.duration()));
        episodes.forEach(episode -> episode.faults()
                .forEach(fault -> injections.merge(fault.kind().text(), (long) episode.repeat(), Long::sum)));
        new PlannedLoad(
                        episodes.stream().mapToLong(Episode::repeat).sum(),
                        injections,
                        scenario.duration().toMillis())
                .recordIn(run.recorder);
    }

    private Result play(
            RunContext run,
            TimedLoad load,
            HealPhase heal,
            List<Episode> episodes,
            List<FaultSpec> specs,
            RandomGenerator dice)
            throws InterruptedException {
        recordPlan(run, episodes, specs);
        var scheduler = new FaultScheduler(heal.faults(), run.gate(), clock, run.progress::faults);
        heal.follow(scheduler, () -> specs);
        try (FailFast failFast = failsFast ? new FailFast(run, scenario) : null) {
            ClusterState state = load.state();
            var rounds = new RoundSeries(
                    new EpisodeStage(
                            run.cluster,
                            state,
                            scheduler,
                            new StateSensors(run.cluster, state, scheduler),
                            load.steering().orElseGet(() -> countingResponses(run)),
                            run.recorder::timeNanos),
                    run.recorder,
                    dice);
            if (scenario.majorityFirst()
                    && run.phases.hangs().isPresent()
                    && load.liveness().isPresent()) {
                rounds.healFirst(new MajorityCalm(inject -> new MajorityHeal(
                        run.phases.hangs().get(),
                        scenario.promises(),
                        load.liveness().get(),
                        inject)));
            }
            var brake = new Brake(scenario.experiment().abort(), run, scheduler);
            var stopped = new AtomicBoolean();
            BooleanSupplier isViolated = failFast == null ? () -> false : watch(run, failFast, scheduler, rounds);
            BooleanSupplier isOver = () -> {
                stopped.compareAndSet(
                        false,
                        brake.isPulled()
                                || isViolated.getAsBoolean()
                                || endsLoad.getAsBoolean()
                                || rounds.nodesDiffer()
                                || run.phases
                                        .hangs()
                                        .filter(HangMonitor::hasStuckMember)
                                        .isPresent());
                return stopped.get()
                        || brake.isDecided()
                        || run.progress.isTimeUp()
                        || scheduler.isStopped()
                        || !rounds.isHealthy();
            };
            if (!episodes.isEmpty()) {
                BooleanSupplier played = scheduler.lane("episodes", () -> rounds.playEpisodes(episodes));
                load.workUntil(
                        clock.nanos() + EPISODES_MAX.toNanos(), () -> isOver.getAsBoolean() || played.getAsBoolean());
                run.recorder.flush();
                run.progress.reported().endMeasuring();
            }
            if (isOver.getAsBoolean()) {
                scheduler.stop();
            } else {
                playDuration(run, load, heal, new Playing(scheduler, rounds, brake, isOver), specs);
            }
            load.drain();
            var result = new Result(!stopped.get(), failFast != null && failFast.hasFoundViolation());
            if (failFast != null) failFast.recordIn(run.recorder, stopped.get());
            return result;
        } catch (InterruptedException e) {
            scheduler.abort();
            throw e;
        }
    }

    /** Returns whether a violation has been found. Before a hold, that also freezes the faults where they are. */
    private static BooleanSupplier watch(
            RunContext run, FailFast failFast, FaultScheduler scheduler, RoundSeries rounds) {
        if (run.hold().isEmpty()) {
            return () ->
                    failFast.hasFoundViolation() && !run.progress.reported().isMeasuring();
        }
        rounds.afterEachRound(() -> scheduler.until(CLEARED_WITHIN, LOOK_MILLIS, failFast.clearance()));
        return () -> {
            if (!failFast.hasFoundViolation()) return false;
            scheduler.hold();
            scheduler.abort();
            return true;
        };
    }

    private record Playing(FaultScheduler scheduler, RoundSeries rounds, Brake brake, BooleanSupplier ended) {
        boolean isOver() {
            return ended.getAsBoolean();
        }
    }

    private void playDuration(RunContext run, TimedLoad load, HealPhase heal, Playing playing, List<FaultSpec> specs)
            throws InterruptedException {
        FaultScheduler scheduler = playing.scheduler();
        boolean isAttached = Place.of(scenario.cluster()).isAttached();
        var timed = new TimedLanes(
                specs.stream().filter(spec -> !spec.isOfStorm()).toList(),
                scenario.duration(),
                run.cluster.recoveryBound(),
                scheduler,
                load.state(),
                run.progress::invocations);
        heal.follow(scheduler, timed::neverInjected);
        double halfway = run.progress.invocations()
                + scenario.rate() * scenario.duration().toMillis() / 2_000;
        long end = clock.nanos() + scenario.duration().toNanos();
        var storm = new StormTable(specs);
        BooleanSupplier stormed = storm.entries().isEmpty()
                ? () -> true
                : scheduler.lane("storm", () -> {
                    scheduler.until(EPISODES_MAX, LOOK_MILLIS, timed::arePlayed);
                    playing.rounds().playStorm(storm, end, !isAttached);
                });
        // The load makes up for the time that faults have waited, so that as much of it follows them as was planned.
        long endWithoutWaits = end - run.gate().waitedNanos();
        BooleanSupplier isMadeUp = () -> !scheduler.awaitsSteadyState()
                && clock.nanos() - (endWithoutWaits + run.gate().waitedNanos()) >= 0;
        BooleanSupplier isThrough = () -> (timed.areThrough() && stormed.getAsBoolean() && isMadeUp.getAsBoolean())
                || playing.isOver()
                || playing.brake().isScheduleBlocked();
        load.workUntil(end, playing::isOver);
        if (!isThrough.getAsBoolean()) {
            run.phases.enter(Phase.OVERTIME);
            run.progress.because("the load is longer than planned, so that every fault has its turn");
            load.workUntil(end + Math.max(scenario.duration().toNanos(), OVERTIME.toNanos()), isThrough);
        }
        if ((playing.isOver() && scenario.hasStorm()) || !stormed.getAsBoolean()) scheduler.stop();
        // A load that has fallen far behind its rate may not have come to a fault's trigger yet.
        BooleanSupplier isPending = () -> timed.neverInjected().stream().anyMatch(spec -> !spec.optional());
        if (isPending.getAsBoolean() && !playing.brake().isScheduleBlocked() && !isAttached) {
            load.workUntil(
                    clock.nanos() + LoadEvidence.WITHIN.toNanos(),
                    () -> playing.isOver()
                            || run.progress.invocations() >= halfway
                            || !(isPending.getAsBoolean() || scheduler.hasFault()));
        }
    }

    /** Minos cannot tell the writes of test commands and Maelstrom's workloads from their reads. */
    private static EpisodeClients countingResponses(RunContext run) {
        var responses = new AtomicLong();
        run.recorder.tell(event -> responses.addAndGet(event.type() == Event.Type.OK ? 1 : 0));
        return responses::get;
    }
}
