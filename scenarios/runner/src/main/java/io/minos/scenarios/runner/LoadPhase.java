package io.minos.scenarios.runner;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.liveness.internal.LeakRounds;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.runner.internal.schedule.FaultSchedule;
import io.minos.scenarios.runner.internal.schedule.RunClock;
import io.minos.scenarios.runner.internal.schedule.ScheduleEvents;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs the load while the schedule injects the faults. A search for leaks plays several such rounds.
 *
 * @param endsLoad is a further reason to end the load early, and is asked again and again
 */
record LoadPhase(Scenario scenario, boolean failsFast, RunClock clock, BooleanSupplier endsLoad) {
    /** How much longer than planned a load may be at most, if it is not twice as long. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);

    /** @param whole whether the load ran to its end, without an abort or a violation */
    record Result(boolean whole, boolean foundViolation) {}

    /** Leaves the last round's faults to the heal phase. */
    Result perform(RunContext run, TimedLoad load, HealPhase heal, RandomGenerator random)
            throws InterruptedException {
        Optional<LeakRounds> leaks = run.phases.hangs().filter(any -> scenario.leaks() && load.liveness().isPresent())
                .map(monitor -> new LeakRounds(monitor, run.progress::because));
        if (scenario.experiment().isBounded()) heal.faults().keepTo(scenario.experiment().nodesMax());
        load.connect(random);
        Result result = playRound(run, load, heal, scenario.faults());
        if (result.whole() && scenario.majorityFirst() && !run.progress.isTimeUp()) heal.healMajority(load);
        while (leaks.isPresent()) {
            heal.healAll(Phase.IDLE);
            if (!result.whole() || run.notices.hasFailedCommand()
                    || !load.liveness().get().endRound(leaks.get()) || run.progress.isTimeUp()) {
                break;
            }
            run.phases.enter(Phase.LOAD);
            result = playRound(run, load, heal, leaks.get().repeated(scenario.faults()));
        }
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
            BooleanSupplier isOver = () -> {
                stopped.compareAndSet(false, brake.isPulled() || endsLoad.getAsBoolean()
                        || run.phases.hangs().filter(HangMonitor::hasStuckMember).isPresent()
                        || (failFast != null && failFast.hasFoundViolation()));
                return stopped.get() || brake.isDecided() || run.progress.isTimeUp();
            };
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
            load.drain();
            var result = new Result(!stopped.get(), failFast != null && failFast.hasFoundViolation());
            if (failFast != null) failFast.recordIn(run.recorder, stopped.get());
            return result;
        } catch (InterruptedException e) {
            schedule.abort();
            throw e;
        }
    }
}
