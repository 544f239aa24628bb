package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Recorder;
import io.minos.checker.internal.profile.StoreProfile;
import io.minos.checker.internal.revision.Compactions;
import io.minos.checker.interop.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.ForeignHistory;
import io.minos.reports.Reports;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.liveness.internal.LeakRounds;
import io.minos.scenarios.liveness.internal.MajorityHeal;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.maelstrom.run.MaelstromHistory;
import io.minos.scenarios.maelstrom.run.MaelstromJudge;
import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.workload.internal.AnsweredProbes;
import io.minos.scenarios.workload.internal.FinalOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One run of a scenario: gives the {@link Runner} a load of the scenario's duration, and its faults on their schedule. */
public final class Run {
    /** How much longer than planned a load may be at most, if it is not twice as long. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);
    /** In this process. The first run of a JVM measures a slower client. */
    private static final AtomicBoolean DRIVEN = new AtomicBoolean();

    private final Options options;
    private final Plan plan;
    private final Scenario scenario;
    private final ClusterLifecycle system;
    private final TimedLoad.Source loads;
    private final BiFunction<Recorder, RandomGenerator, Faults> faults;
    private final Progress progress;
    private final SplittableRandom random;
    private BooleanSupplier endsLoad = () -> false;
    private RunClock clock = RunClock.SYSTEM;
    private boolean foundViolation;
    private Optional<LeakRounds> leakRounds = Optional.empty();

    /**
     * Runs the scenario's own workloads.
     *
     * @param system not started yet; closed by the caller
     * @param faults makes what injects the scenario's faults, once there is a history to record them in
     */
    public Run(Options options, SystemUnderTest system, BiFunction<Recorder, RandomGenerator, Faults> faults, Progress progress) {
        this(Plan.of(options.scenario(), Offer.ofOperations(system::answers)), options, system, faults, progress);
    }

    /** Runs what the plan has left of the scenario, and records what it has skipped. */
    public Run(Plan plan, Options options, SystemUnderTest system, BiFunction<Recorder, RandomGenerator, Faults> faults,
            Progress progress) {
        this(plan, options, system, CommandLoad.of(plan.scenario(), system, options.directory()), faults, progress);
    }

    /** Runs another load in place of the scenario's workloads. */
    public Run(Plan plan, Options options, ClusterLifecycle system, TimedLoad.Source loads,
            BiFunction<Recorder, RandomGenerator, Faults> faults, Progress progress) {
        this.options = options;
        this.plan = plan;
        this.scenario = plan.scenario();
        this.system = system;
        this.loads = loads;
        this.faults = faults;
        this.progress = progress;
        this.random = new SplittableRandom(options.seed());
    }

    /**
     * Runs, judges, and writes the reports.
     *
     * @throws IOException the system did not start and no node panicked, or a file could not be written
     * @throws RuntimeException the harness failed, and the history up to then shows no violation; that history is in
     *     the run directory, with its reports if the load had begun
     */
    public Judgement perform() throws IOException, InterruptedException {
        ObjectNode facts = facts();
        try (var runner = new Runner(options.directory(), system, facts, progress)) {
            runner.judgeBy(scenario.definitions());
            try {
                record(runner, runner::setUp);
                runner.finish();
            } catch (IOException | RuntimeException | Error failure) {
                if (runner.endAfter(failure)) {
                    Optional<Judgement> violation = judgeAfter(failure, runner);
                    if (violation.isPresent()) {
                        return violation.get();
                    }
                } else if (failure instanceof IOException notStarted) {
                    return judgeFailedStart(runner, notStarted);
                }
                throw failure;
            }
            return runner.judgeRecorded(options.timePerCheck(), options.keepData());
        }
    }

    /**
     * Waits until a cluster that has been restarted serves, and reads its state without any load.
     *
     * @param earlier the operations that may have taken effect before the restart
     * @param settle how long the nodes may catch up before they are read
     * @param restart kills and starts all nodes once more, after they have recovered and taken a write
     * @return whether every node recovered
     */
    public static boolean recoverAndRead(Scenario scenario, SystemUnderTest system, Recorder recorder, ProcessIds ids,
            List<Action> earlier, Duration settle, Optional<Runnable> restart) throws InterruptedException {
        var finals = new FinalPhase(scenario.timeout(), system, recorder, ids,
                prefixesAfter(earlier, scenario, system));
        var probes = new AnsweredProbes();
        if (recorder instanceof HistoryWriter writer) {
            writer.tell(probes::observe);
        }
        Phase.RECOVERY.record(recorder);
        boolean recovered = finals.awaitRecovery();
        if (recovered && restart.isPresent()) {
            recovered = finals.writeAcross(restart.get());
        }
        Phase.FINAL.record(recorder);
        Thread.sleep(settle.toMillis());
        finals.readFinalState(recovered);
        for (WorkloadDefinition workload : scenario.definitions()) {
            if (workload instanceof CustomWorkload custom) {
                var operations = new FinalOperations(custom);
                earlier.forEach(operations::observe);
                probes.responses().forEach(operations::observe);
                finals.perform(operations);
            }
        }
        Phase.DONE.record(recorder);
        return recovered;
    }

    /** An adapter is asked for accounts by name, so it must not be asked for a bank that was opened only later. */
    private static List<String> prefixesAfter(List<Action> earlier, Scenario scenario, SystemUnderTest system) {
        List<String> prefixes = new ArrayList<>(scenario.writtenPrefixes());
        if (!system.answers(F.GUARDED_TXN)) {
            scenario.workloads(Workload.Bank.class).forEach(bank -> prefixes.remove(bank.prefix()));
            earlier.stream().filter(ObjectAction.OpenAccounts.class::isInstance).map(Action::firstKey)
                    .map(account -> account.substring(0, account.lastIndexOf('/') + 1)).distinct()
                    .forEach(prefixes::add);
        }
        return prefixes;
    }

    /** Replaces the clock of the schedule. The load must go by the same clock. */
    Run by(RunClock other) {
        clock = other;
        return this;
    }

    /** Adds a reason to end the load early, which is asked again and again. */
    void endLoadWhen(BooleanSupplier reason) {
        endsLoad = reason;
    }

    /** Returns whether {@code --fail-fast} found a violation in this run's load. */
    boolean hasFoundViolation() {
        return foundViolation;
    }

    /** Takes the runner to the beginning of the load. */
    interface SetUp {
        void perform() throws IOException;
    }

    /** Records everything up to the final reads, and returns whether the load ran to its end and every node recovered. */
    boolean record(Runner runner, SetUp setUp) throws IOException, InterruptedException {
        setUp.perform();
        leakRounds = runner.hangs().filter(monitor -> scenario.leaks())
                .map(monitor -> new LeakRounds(monitor, progress::because));
        try (TimedLoad load = loads.open(runner.recorder(), runner.ids(), random.split(), progress)) {
            boolean whole = loadWithFaults(runner, load);
            return runner.recoverAndRead(load,
                    whole && (!scenario.faults().isEmpty() || scenario.majorityFirst())) && whole;
        }
    }

    /** Writes the reports of a run that a failure of Minos has ended, and returns its judgement if that is INVALID. */
    private Optional<Judgement> judgeAfter(Throwable failure, Runner runner) {
        try {
            Judgement partial = runner.judgeRecorded(options.timePerCheck(), options.keepData());
            if (partial.verdict() == Verdict.INVALID) {
                return Optional.of(partial);
            }
            progress.notice("The history up to the failure shows no violation; report "
                    + options.directory().resolve(Reports.HTML));
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
        return Optional.empty();
    }

    /** If a node panicked, that is a verdict on the store and not a failure of Minos. */
    private Judgement judgeFailedStart(Runner runner, IOException notStarted) throws IOException {
        runner.close();
        Path history = options.directory().resolve(Reports.HISTORY);
        Judge judge = new Judge(Runnable::run, options.timePerCheck());
        if (judge(options.directory(), history, system.logs(), judge).verdict() != Verdict.INVALID) {
            throw notStarted;
        }
        return runner.judgeRecorded(options.timePerCheck(), options.keepData());
    }

    /** Judges what a run directory holds, and writes the reports into it. */
    public static Judgement judge(Path directory, Map<String, Supplier<Stream<String>>> logs, Duration timePerCheck) throws IOException {
        return judge(directory, logs, timePerCheck, List.of());
    }

    /** Does the same with the models and checkers of a scenario's workloads. */
    public static Judgement judge(Path directory, Map<String, Supplier<Stream<String>>> logs, Duration timePerCheck,
            List<WorkloadDefinition> workloads) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, Runtime.getRuntime().availableProcessors()));
        try {
            History history = history(directory, Reports.history(directory));
            Judgement judgement = judge(directory, history, logs,
                    new Judge(threads, timePerCheck).growing().withWorkloads(workloads));
            report(directory, judgement, logs, history.events());
            return judgement;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Writes the reports of the history in a run directory. A Maelstrom run's history is decoded for its timeline. */
    public static void report(Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs) throws IOException {
        report(directory, judgement, logs, List.of());
    }

    /** @param events the events of that history if the caller has read it, and else none */
    public static void report(Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs,
            List<Event> events) throws IOException {
        Path file = Reports.history(directory);
        if (HistoryReader.run(file).filter(MaelstromHistory::isDescribedBy).isPresent()) {
            Recording recording = MaelstromHistory.of(file.toString(), events.isEmpty() ? HistoryReader.read(file).events() : events).recording();
            Reports.write(directory, judgement, new ForeignHistory(recording));
        } else {
            Reports.write(directory, judgement, logs, events);
        }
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
        HistoryReader.run(file).filter(run -> run.has(Recording.RECORDED_AS) && !MaelstromHistory.isDescribedBy(run)).ifPresent(run -> {
            throw new HarnessFailure(directory + " has a history that another tool recorded: check it again with " + run.path("command").asText());
        });
        return HistoryReader.read(file);
    }

    /** Judges a history that has been read, and writes nothing. */
    public static Judgement judge(Path directory, History history, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        if (MaelstromHistory.isDescribedBy(history.run())) {
            return MaelstromJudge.judge(history.events(), judge);
        }
        boolean expectsLogs = !logs.isEmpty() || Files.isDirectory(directory.resolve(RunLogs.NODES));
        return judge.judgeRun(history, expectsLogs ? CheckContext.expectingLogs(history, logs) : CheckContext.withLogs(logs));
    }

    /** Judges a history in memory as a run's, without the nodes' logs. */
    public static Judgement judge(History history, Judge judge) {
        return judge.judgeRun(history, CheckContext.NONE);
    }

    ObjectNode facts() {
        ObjectNode facts = JsonNodeFactory.instance.objectNode()
                .put("seed", options.seed())
                .put("scenario", scenario.name())
                .put(Provenance.SCENARIO_SHA256,
                        Sha256.ofText(ScenarioContent.of(options.written(), scenario.with(plan.asked().workloads()))))
                .put("command", options.command());
        system.facts().forEach(facts::put);
        system.nodes().forEach(facts.putArray("nodes")::add);
        facts.put("version", Version.MINOS);
        facts.put("java", Runtime.version().toString());
        loads.describe(facts);
        plan.describeIn(facts);
        facts.set("rate", Rate.json(scenario.rate()));
        facts.put("concurrency", scenario.concurrency());
        facts.put("driver", DRIVEN.getAndSet(true) ? "warm" : "cold");
        facts.put("durationMillis", scenario.duration().toMillis());
        if (scenario.duration().compareTo(options.written().duration()) < 0) {
            facts.put(Provenance.SCENARIO_DURATION, options.written().duration().toMillis());
        }
        scenario.tellJudge(facts);
        if (scenario.cluster().compactsItself()) {
            facts.put(Compactions.COMPACTS_ITSELF, true);
        }
        Upgrades.versions(scenario).forEach(version -> facts.withArray("upgradedTo").add(version));
        if (scenario.faultKinds().contains(FaultKind.UPGRADE)) {
            recordFinalProgram(facts);
        }
        scenario.checks().forEach(facts.putArray(CheckSelection.NAMED)::add);
        scenario.faults().forEach(fault -> facts.withArray(CheckSelection.PLANNED_FAULTS).add(fault.kind().text()));
        system.profile().ifPresent(copy -> facts.set(StoreProfile.FIELD, copy));
        return facts.put("started", Instant.now().toString()); // last: the logs' timestamps are matched with the history's clock by it
    }

    /** Records which build the upgrades leave the cluster with when the load ends: a gate counts the run for it. */
    private void recordFinalProgram(ObjectNode facts) {
        Set<String> targets = Upgrades.finalTargets(scenario);
        if (targets.size() > 1) {
            facts.put(Provenance.MIXED_VERSIONS, "true");
            return;
        }
        StoreProgram program = Upgrades.program(targets.iterator().next());
        facts.put(Provenance.FINAL_TARGET, program.name()).put(Provenance.FINAL_VERSION, program.version());
        Sha256.ofFiles(program.files()).ifPresent(digest -> facts.put(Provenance.FINAL_SHA256, digest));
    }

    /** Returns, when all is healed, whether the load ran to its end, without an abort or a violation. */
    private boolean loadWithFaults(Runner runner, TimedLoad load) throws InterruptedException {
        Faults injected = faults.apply(runner.recorder(), random.split());
        if (scenario.experiment().isBounded()) {
            injected.keepTo(scenario.experiment().nodesMax());
        }
        load.connect(random.split());
        // Nothing is printed of a run whose faults all end with it.
        try (var states = isExperiment() ? new ClosingStates(injected, runner.notices()) : null) {
            boolean whole = playRound(runner, load, injected, scenario.faults(), true);
            if (leakRounds.isPresent() && load instanceof GeneratedLoad clients) {
                while (whole && !runner.notices().hasFailedCommand() && clients.endRound(leakRounds.get())) {
                    runner.enter(Phase.LOAD);
                    whole = playRound(runner, load, injected, leakRounds.get().repeated(scenario.faults()), false);
                }
                runner.enter(Phase.HEAL);
            }
            return whole;
        }
    }

    /** Returns whether a fault of this run can do harm that outlasts the run, or a person has stated a hypothesis. */
    private boolean isExperiment() {
        return !scenario.faults().isEmpty() && (Place.of(scenario.cluster()).isAttached()
                || scenario.faultKinds().contains(FaultKind.COMMAND) || !scenario.experiment().hypothesis().isEmpty());
    }

    private boolean playRound(Runner runner, TimedLoad load, Faults injected, List<FaultSpec> specs, boolean isFirst)
            throws InterruptedException {
        Recorder recorder = runner.recorder();
        var schedule = new FaultSchedule(specs, injected, load.state(), scenario.duration(), progress, clock);
        var evidence = new LoadEvidence(scenario, options.directory().resolve(Reports.HISTORY), progress);
        try (FailFast failFast = options.failFast() ? new FailFast(options.directory().resolve(Reports.HISTORY), scenario.definitions()) : null) {
            var brake = new Brake(scenario.experiment().abort(), system, progress, recorder, schedule, runner.notices());
            var stopped = new AtomicBoolean();
            BooleanSupplier isOver = () -> {
                stopped.compareAndSet(false, brake.isPulled() || endsLoad.getAsBoolean()
                        || runner.hangs().filter(HangMonitor::hasStuckMember).isPresent()
                        || failFast != null && failFast.hasFoundViolation());
                return stopped.get();
            };
            long end = clock.nanos() + scenario.duration().toNanos();
            load.workUntil(end, isOver);
            if (!isOver.getAsBoolean() && !schedule.isThrough()) {
                runner.overtime();
                load.workUntil(end + Math.max(scenario.duration().toNanos(), OVERTIME.toNanos()),
                        () -> isOver.getAsBoolean() || schedule.isThrough());
            }
            if (isFirst && LoadEvidence.isAwaited()) {
                load.workUntil(clock.nanos() + LoadEvidence.WITHIN.toNanos(), () -> isOver.getAsBoolean() || evidence.suffices());
            }
            load.drain();
            if (failFast != null) {
                foundViolation = failFast.hasFoundViolation();
                failFast.recordIn(recorder, stopped.get());
            }
            if (isFirst && scenario.majorityFirst() && !stopped.get()) {
                healMajority(runner, load, injected, schedule);
            }
            return !stopped.get();
        } finally {
            runner.heal(leakRounds.isPresent() ? Phase.IDLE : Phase.HEAL,
                    () -> injected.missed(schedule.end()).forEach(new FaultJournal(recorder)::missed));
        }
    }

    private void healMajority(Runner runner, TimedLoad load, Faults injected, FaultSchedule schedule)
            throws InterruptedException {
        if (runner.hangs().isPresent() && load instanceof GeneratedLoad clients) {
            runner.enter(Phase.MAJORITY);
            boolean serves = new MajorityHeal(runner.hangs().get(), scenario.promises(), clients::awaitService,
                    fault -> injected.hasTarget(fault) && !injected.inject(fault).targets().isEmpty())
                    .perform(schedule.freeze());
            if (serves) {
                runner.enter(Phase.OVERTIME);
                clients.resume();
            }
        }
    }
}
