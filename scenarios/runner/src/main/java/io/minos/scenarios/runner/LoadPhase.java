package io.minos.scenarios.runner;

import io.minos.checker.history.Event;
import io.minos.checker.internal.plan.PlannedLoad;
import io.minos.checker.internal.state.PlayedEpisode;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.liveness.internal.LeakRounds;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.runner.internal.episode.EpisodeClients;
import io.minos.scenarios.runner.internal.episode.EpisodeSeries;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultSchedule;
import io.minos.scenarios.runner.internal.schedule.PlannedInjections;
import io.minos.scenarios.runner.internal.schedule.RunClock;
import io.minos.scenarios.runner.internal.schedule.ScheduleEvents;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.internal.Episode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the load during the episodes, and then while the schedule injects the faults.
 * A search for leaks plays several such rounds.
 *
 * @param endsLoad is a further reason to end the load early, and is asked again and again
 */
record LoadPhase(Scenario scenario, boolean failsFast, RunClock clock, BooleanSupplier endsLoad) {
    /** How much longer than planned a load may be at most, if it is not twice as long. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);
    private static final Duration EPISODES_MAX = Duration.ofDays(1);

    /** @param whole whether the load ran to its end, without an abort or a violation */
    record Result(boolean whole, boolean foundViolation) {}

    /** Leaves the last round's faults to the heal phase. */
    Result perform(RunContext run, TimedLoad load, HealPhase heal, RandomGenerator random)
            throws InterruptedException {
        Optional<LeakRounds> leaks = run.phases.hangs().filter(any -> scenario.leaks() && load.liveness().isPresent())
                .map(monitor -> new LeakRounds(monitor, run.progress::because));
        if (scenario.experiment().isBounded()) heal.faults().keepTo(scenario.experiment().nodesMax());
        load.connect(random);
        List<FaultSpec> specs = new ArrayList<>(scenario.faults());
        recordPlan(run, scenario.episodes(), specs);
        Optional<Result> early = scenario.episodes().isEmpty() ? Optional.empty()
                : playEpisodes(run, load, heal, new SplittableRandom(random.nextLong()), specs);
        if (early.isPresent()) return early.get();
        Result result = playRound(run, load, heal, specs);
        if (result.whole() && scenario.majorityFirst() && !run.progress.isTimeUp()) heal.healMajority(load);
        while (leaks.isPresent()) {
            heal.healAll(Phase.IDLE);
            if (!result.whole() || run.notices.hasFailedCommand()
                    || !load.liveness().get().endRound(leaks.get()) || run.progress.isTimeUp()) {
                break;
            }
            run.phases.enter(Phase.LOAD);
            List<FaultSpec> repeated = leaks.get().repeated(scenario.faults());
            recordPlan(run, List.of(), repeated);
            result = playRound(run, load, heal, repeated);
        }
        return result;
    }

    private void recordPlan(RunContext run, List<Episode> episodes, List<FaultSpec> timed) {
        Map<String, Long> injections = new HashMap<>(PlannedInjections.of(timed, scenario.duration()));
        episodes.forEach(episode -> episode.faults()
                .forEach(fault -> injections.merge(fault.kind().text(), (long) episode.repeat(), Long::sum)));
        new PlannedLoad(episodes.stream().mapToLong(Episode::repeat).sum(), injections, scenario.duration().toMillis())
                .recordIn(run.recorder);
    }

    /**
     * Returns a result if the load was ended during the episodes.
     *
     * @param timed is emptied if the cluster has not recovered, because a further fault could cure its hang
     */
    private Optional<Result> playEpisodes(RunContext run, TimedLoad load, HealPhase heal, RandomGenerator random,
            List<FaultSpec> timed) throws InterruptedException {
        var stage = new EpisodeStage(run.cluster, load.state(), heal.faults(),
                load.steering().orElseGet(() -> countingResponses(run)), run.recorder::timeNanos, played -> run.recorder
                        .record(Event.RUNNER, null, Event.Type.INFO, PlayedEpisode.EVENT, played.json(), null, null));
        var series = new EpisodeSeries(scenario.episodes(), stage, random, run.progress::faults);
        heal.follow(series);
        try (FailFast failFast = failsFast ? new FailFast(run, scenario.definitions()) : null) {
            var brake = new Brake(scenario.experiment().abort(), run, series);
            var stopped = new AtomicBoolean();
            BooleanSupplier isOver = isOver(run, brake, failFast, stopped);
            load.workUntil(clock.nanos() + EPISODES_MAX.toNanos(),
                    () -> isOver.getAsBoolean() || series.isThrough() || brake.isScheduleBlocked());
            boolean over = isOver.getAsBoolean();
            if (!series.end() || over) {
                timed.forEach(new FaultJournal(run.recorder)::missed);
                timed.clear();
            }
            return over ? Optional.of(drain(run, load, failFast, stopped.get())) : Optional.empty();
        }
    }

    /** Minos cannot tell the writes of test commands and Maelstrom's workloads from their reads. */
    private static EpisodeClients countingResponses(RunContext run) {
        var responses = new AtomicLong();
        run.recorder.tell(event -> responses.addAndGet(event.type() == Event.Type.OK ? 1 : 0));
        return responses::get;
    }

    private BooleanSupplier isOver(RunContext run, Brake brake, @Nullable FailFast failFast, AtomicBoolean stopped) {
        return () -> {
            stopped.compareAndSet(false, brake.isPulled() || endsLoad.getAsBoolean()
                    || run.phases.hangs().filter(HangMonitor::hasStuckMember).isPresent()
                    || (failFast != null && failFast.hasFoundViolation()));
            return stopped.get() || brake.isDecided() || run.progress.isTimeUp();
        };
    }

    private static Result drain(RunContext run, TimedLoad load, @Nullable FailFast failFast, boolean stopped)
            throws InterruptedException {
        load.drain();
        var result = new Result(!stopped, failFast != null && failFast.hasFoundViolation());
        if (failFast != null) failFast.recordIn(run.recorder, stopped);
        return result;
    }

    private Result playRound(RunContext run, TimedLoad load, HealPhase heal, List<FaultSpec> specs)
            throws InterruptedException {
        var schedule = new FaultSchedule(specs, scenario.duration(), heal.faults(), clock,
                ScheduleEvents.of(load.state(), run.progress::invocations, heal.faults()), run.progress::faults);
        heal.follow(schedule);
        try (FailFast failFast = failsFast ? new FailFast(run, scenario.definitions()) : null) {
            var brake = new Brake(scenario.experiment().abort(), run, schedule);
            var stopped = new AtomicBoolean();
            BooleanSupplier isOver = isOver(run, brake, failFast, stopped);
            BooleanSupplier isThrough = () -> isOver.getAsBoolean() || schedule.isThrough()
                    || brake.isScheduleBlocked();
            double halfway = run.progress.invocations() + scenario.rate() * scenario.duration().toMillis() / 2_000;
            long end = clock.nanos() + scenario.duration().toNanos();
            load.workUntil(end, isOver);
            if (!isThrough.getAsBoolean()) {
                run.phases.enter(Phase.OVERTIME);
                run.progress.because("the load is longer than planned, so that every fault has its turn");
                load.workUntil(end + Math.max(scenario.duration().toNanos(), OVERTIME.toNanos()), isThrough);
            }
            // A load that has fallen far behind its rate may not have come to a fault's trigger yet.
            if (schedule.hasPendingFault() && !brake.isScheduleBlocked()
                    && !Place.of(scenario.cluster()).isAttached()) {
                load.workUntil(clock.nanos() + LoadEvidence.WITHIN.toNanos(),
                        () -> isOver.getAsBoolean() || run.progress.invocations() >= halfway
                                || !(schedule.hasPendingFault() || schedule.hasFault()));
            }
            return drain(run, load, failFast, stopped.get());
        } catch (InterruptedException e) {
            schedule.abort();
            throw e;
        }
    }
}
