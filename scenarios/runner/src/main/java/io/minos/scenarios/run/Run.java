package io.minos.scenarios.run;

import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.recovery.LoadDriver;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One run of a scenario. {@link PhaseSequence} shows it from top to bottom. */
public final class Run {
    private final RunSpec spec;
    private final Plan plan;
    private final Scenario scenario;
    private final ClusterLifecycle system;
    private final TimedLoad.Source loads;
    private final BiFunction<Recorder, RandomGenerator, Faults> faults;
    private final Progress progress;
    private final SplittableRandom random;
    private RunClock clock = RunClock.SYSTEM;

    /**
     * Runs what the plan has left of the scenario, and records what it has skipped.
     *
     * @param system not started yet; closed by the caller
     * @param faults makes what injects the scenario's faults, once there is a history to record them in
     */
    public Run(
            Plan plan,
            RunSpec spec,
            SystemUnderTest system,
            BiFunction<Recorder, RandomGenerator, Faults> faults,
            Progress progress) {
        this(plan, spec, system, CommandLoad.of(plan.scenario(), system, spec.directory()), faults, progress);
    }

    /** Runs another load in place of the scenario's workloads. */
    public Run(
            Plan plan,
            RunSpec spec,
            ClusterLifecycle system,
            TimedLoad.Source loads,
            BiFunction<Recorder, RandomGenerator, Faults> faults,
            Progress progress) {
        this.spec = spec;
        this.plan = plan;
        this.scenario = plan.scenario();
        this.system = system;
        this.loads = loads;
        this.faults = faults;
        this.progress = progress;
        this.random = new SplittableRandom(spec.seed());
    }

    /**
     * Runs, judges, and writes the reports.
     *
     * @throws IOException the system did not start and no node panicked, or a file could not be written
     * @throws RuntimeException the harness failed, and the history up to then shows no violation; that history is in
     *     the run directory, with its reports if the load had begun
     * @throws InterruptedException this thread was interrupted or the JVM is shutting down, and the history up to then
     *     shows no new violation; it has its reports
     */
    public Judgement perform() throws IOException, InterruptedException {
        try (var run = new RunContext(spec.directory(), system, RunEvent.of(plan, spec, system, loads), progress)) {
            var phases = new PhaseSequence(run, scenario, spec.timePerCheck());
            return phases.judge(
                    () -> {
                        SetupPhase.perform(run, scenario, spec.seed(), loads);
                        phases.fromLoad(
                                new LoadPhase(scenario, spec.failFast(), clock, () -> false),
                                loads,
                                faults,
                                random,
                                PhaseSequence.Successor.NONE);
                    },
                    spec.keepData());
        }
    }

    /**
     * Waits until a cluster that has been restarted serves, and reads its state without any load.
     *
     * @param load sends the probes and the final reads
     * @return whether every node recovered
     */
    public static boolean recoverAndRead(Recorder recorder, LoadDriver load) throws InterruptedException {
        var phases = new PhaseLog(recorder, new Progress());
        boolean recovered = PhaseSequence.recoverAndRead(phases, load, null);
        phases.enter(Phase.DONE);
        return recovered;
    }

    /** Replaces the clock of the schedule. The load must go by the same clock. */
    Run by(RunClock other) {
        clock = other;
        return this;
    }

    /** Judges what a run directory holds, and writes the reports into it. */
    public static Judgement judge(Path directory, Map<String, Supplier<Stream<String>>> logs, Duration timePerCheck)
            throws IOException {
        return judge(directory, logs, timePerCheck, List.of());
    }

    /** Does the same with the models and checkers of a scenario's workloads. */
    public static Judgement judge(
            Path directory,
            Map<String, Supplier<Stream<String>>> logs,
            Duration timePerCheck,
            List<WorkloadDefinition> workloads)
            throws IOException {
        JudgePhase.Result judged = JudgePhase.perform(directory, logs, timePerCheck, workloads);
        ReportPhase.perform(directory, judged.judgement(), logs, judged.history());
        return judged.judgement();
    }

    /** Writes the reports of the history in a run directory. A Maelstrom run's history is decoded for its timeline. */
    public static void report(Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs)
            throws IOException {
        report(directory, judgement, logs, List.of());
    }

    /** @param events the events of that history if the caller has read it, and else none */
    public static void report(
            Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs, List<Event> events)
            throws IOException {
        ReportPhase.report(directory, judgement, logs, events);
    }

    /**
     * Judges a history by all that it gives to judge, and writes nothing.
     *
     * @param directory where it is, with the nodes' logs, if there are any
     */
    public static Judgement judge(Path directory, Path file, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        return judge(directory, history(directory, file), logs, judge);
    }

    /** Reads the history of a run. It refuses the copy that reports keep of another tool's history. */
    public static History history(Path directory, Path file) {
        return JudgePhase.history(directory, file);
    }

    /** Judges a history that has been read, and writes nothing. */
    public static Judgement judge(
            Path directory, History history, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        return JudgePhase.judge(directory, history, logs, judge);
    }
}
