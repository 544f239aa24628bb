package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Compactions;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.interop.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.ForeignHistory;
import io.minos.reports.Reports;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.maelstrom.run.MaelstromHistory;
import io.minos.scenarios.maelstrom.run.MaelstromJudge;
import io.minos.scenarios.scenario.Fitted;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One run of a scenario: set-up, load with faults, heal, recovery, final reads, done; then the judgement. Each phase is an
 * event of the history, which is written as things happen.
 */
public final class Run {
    /** In this process. The first run of a JVM measures a slower client. */
    private static final AtomicBoolean DRIVEN = new AtomicBoolean();

    private final Options options;
    private final Fitted fitted;
    private final Scenario scenario;
    private final SystemUnderTest system;
    private final BiFunction<Recorder, RandomGenerator, Faults> faults;
    private final Progress progress;
    private final SplittableRandom random;
    private final ProcessIds ids = new ProcessIds();

    /**
     * @param system not started yet; closed by the caller
     * @param faults makes what injects the scenario's faults, once there is a history to record them in
     */
    public Run(Options options, SystemUnderTest system, BiFunction<Recorder, RandomGenerator, Faults> faults, Progress progress) {
        this.options = options;
        this.fitted = Fitted.to(options.scenario(), system::answers);
        this.scenario = fitted.scenario();
        this.system = system;
        this.faults = faults;
        this.progress = progress;
        this.random = new SplittableRandom(options.seed());
    }

    /**
     * Runs, judges, and writes the reports.
     *
     * @throws IOException the system did not start and no node panicked, or a file could not be written
     * @throws RuntimeException the harness failed; the history up to then is in the run directory
     */
    public Judgement perform() throws IOException, InterruptedException {
        Files.createDirectories(options.directory());
        Path history = options.directory().resolve(Reports.HISTORY);
        ObjectNode facts = facts();
        Optional<IOException> notStarted;
        try (HistoryWriter recorder = HistoryWriter.create(history, facts)) {
            Optional<Vigil> vigil = options.failFast() ? Optional.of(new Vigil(recorder, facts)) : Optional.empty();
            try {
                notStarted = start(recorder);
                if (notStarted.isEmpty()) {
                    phases(recorder, vigil);
                }
            } finally {
                vigil.ifPresent(Vigil::close);
                system.stop();
            }
            for (ObjectNode log : notStarted.isEmpty() ? system.raftLogs() : List.<ObjectNode>of()) {
                recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RAFT_LOG, log, null, null);
            }
        }
        if (notStarted.isPresent() && judge(options.directory(), history, system.logs(), new Judge(Runnable::run, options.timePerCheck())).verdict() != Verdict.INVALID) {
            throw notStarted.get();
        }
        progress.phase("judging");
        Judgement judgement = judge(options.directory(), system.logs(), options.timePerCheck());
        if (options.keepData() || judgement.verdict() != Verdict.VALID) {
            system.keepData();
        }
        return judgement;
    }

    /** Judges what a run directory holds, and writes the reports into it. */
    public static Judgement judge(Path directory, Map<String, Supplier<Stream<String>>> logs, Duration timePerCheck) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, Runtime.getRuntime().availableProcessors()));
        try {
            Judgement judgement = judge(directory, directory.resolve(Reports.HISTORY), logs, new Judge(threads, timePerCheck));
            report(directory, judgement, logs);
            return judgement;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Writes the reports of the history in a run directory. A Maelstrom run's history is decoded for its timeline. */
    public static void report(Path directory, Judgement judgement, Map<String, Supplier<Stream<String>>> logs) throws IOException {
        Path file = directory.resolve(Reports.HISTORY);
        if (HistoryReader.run(file).filter(MaelstromHistory::isDescribedBy).isPresent()) {
            Recording recording = MaelstromHistory.of(file.toString(), HistoryReader.read(file).events()).recording();
            Reports.write(directory, judgement, new ForeignHistory(recording));
        } else {
            Reports.write(directory, judgement, logs);
        }
    }

    /**
     * Judges a history by all that it gives to judge, and writes nothing.
     *
     * @param directory where it is, with the nodes' logs, if there are any
     */
    public static Judgement judge(Path directory, Path file, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        if (HistoryReader.run(file).filter(MaelstromHistory::isDescribedBy).isPresent()) {
            return MaelstromJudge.judge(HistoryReader.read(file).events(), judge);
        }
        HistoryReader.run(file).filter(run -> run.has(Recording.RECORDED_AS)).ifPresent(run -> {
            throw new HarnessFailure(directory + " has a history that others recorded: judge it again with " + run.path("command").asText());
        });
        History history = HistoryReader.read(file);
        return RunChecks.judge(judge, history, logs, SeenLogs.missing(directory, history, logs));
    }

    /** Judges a history in memory as a run's, without the nodes' logs. */
    public static Judgement judge(History history, Judge judge) {
        return RunChecks.judge(judge, history, Map.of(), List.of());
    }

    private ObjectNode facts() {
        ObjectNode facts = JsonNodeFactory.instance.objectNode()
                .put("seed", options.seed())
                .put("scenario", scenario.name())
                .put(Provenance.SCENARIO_SHA256,
                        Sha256.ofText(ScenarioContent.of(options.written(), options.scenario())))
                .put("command", options.command());
        system.facts().forEach(facts::put);
        system.nodes().forEach(facts.putArray("nodes")::add);
        facts.put("version", Version.MINOS);
        facts.put("java", Runtime.version().toString());
        fitted.leftOut().forEach(kind -> facts.withArray("workloadsLeftOut").add(kind));
        system.notJudged().forEach(check -> facts.withArray(RunChecks.NOT_JUDGED).add(check));
        facts.put("rate", scenario.rate());
        facts.put("concurrency", scenario.concurrency());
        facts.put("driver", DRIVEN.getAndSet(true) ? "warm" : "cold");
        facts.put("durationMillis", scenario.duration().toMillis());
        scenario.tellJudge(facts);
        if (scenario.cluster().compactsItself()) {
            facts.put(Compactions.COMPACTS_ITSELF, true);
        }
        Upgrades.versions(scenario).forEach(version -> facts.withArray("upgradedTo").add(version));
        if (scenario.faultKinds().contains(FaultKind.UPGRADE)) {
            recordFinalProgram(facts);
        }
        scenario.checks().forEach(facts.putArray(RunChecks.CHECKS)::add);
        scenario.faults().forEach(fault -> facts.withArray(RunChecks.PLANNED_FAULTS).add(fault.kind().text()));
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

    /** Returns why the cluster did not start. If a node panicked, that is a verdict on the store and not a failure of Minos. */
    private Optional<IOException> start(Recorder recorder) {
        phase(recorder, "setup");
        try {
            system.start(recorder, ids);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private void phases(Recorder recorder, Optional<Vigil> vigil) throws IOException, InterruptedException {
        var finals = new FinalPhase(scenario.timeout(), system, recorder, ids, scenario.writtenPrefixes());
        try (var probe = new StatusProbe(system, recorder, progress);
                var watchers = new Watchers(scenario.workloads(Workload.Watch.class).findFirst(), scenario.writtenPrefixes(), system, recorder, ids, random.split())) {
            phase(recorder, "load");
            Faults injected = faults.apply(recorder, random.split());
            if (scenario.experiment().isBounded()) {
                injected.keepTo(scenario.experiment().nodesMax());
            }
            var load = new Load(scenario, system, recorder, ids, random.split(), progress); // clients may take a while to connect, and faults count from then
            var schedule = new FaultSchedule(scenario.faults(), injected, new LoadedState(system, load::leaseEnds, System::nanoTime), scenario.duration(), progress);
            boolean recovered;
            try (load) {
                boolean whole;
                try {
                    whole = perform(load, recorder, vigil, schedule);
                } finally {
                    phase(recorder, "heal");
                    schedule.end().forEach(new FaultJournal(recorder)::missed);
                }
                phase(recorder, "recovery");
                recovered = finals.awaitRecovery();
                if (whole && recovered && !scenario.faults().isEmpty()) {
                    phase(recorder, "resumed");
                    load.resume();
                }
            }
            phase(recorder, "final");
            for (Workload.Operating workload : scenario.workloads(Workload.Operating.class).toList()) {
                if (!workload.leases().isZero()) {
                    finals.awaitLeasesEnd(workload.prefix(), workload.leases());
                }
            }
            finals.read();
            if (recovered) {
                finals.changeMembers();
                finals.list();
            }
            watchers.awaitRevision(finals::lastRevision);
        }
        phase(recorder, "done");
    }

    /** Returns whether the load ran to its end, without an abort or a violation. */
    private boolean perform(Load load, Recorder recorder, Optional<Vigil> vigil, FaultSchedule schedule) throws InterruptedException {
        var brake = new Brake(scenario.experiment().abort(), progress, recorder, schedule);
        var stopped = new AtomicBoolean();
        load.run(() -> {
            stopped.compareAndSet(false, brake.isPulled() || vigil.flatMap(Vigil::found).isPresent());
            return stopped.get();
        }, schedule::isThrough, () -> {
            phase(recorder, "overtime");
            progress.because("the load is longer than planned, so that every fault has its turn");
        });
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RATE, load.rate(), null, null);
        vigil.ifPresent(ended -> note(recorder, ended));
        return !stopped.get();
    }

    private static void note(Recorder recorder, Vigil vigil) {
        vigil.close();
        ObjectNode said = JsonNodeFactory.instance.objectNode();
        vigil.found().ifPresent(result -> said.put("check", result.check()).put("reason", result.reason()));
        vigil.gaveUp().ifPresent(why -> said.put("gaveUp", why));
        if (!said.isEmpty()) {
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.FAIL_FAST, said, null, null);
        }
    }

    private void phase(Recorder recorder, String name) {
        progress.phase(name);
        enter(name, recorder);
    }

    static void enter(String name, Recorder recorder) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.PHASE, JsonNodeFactory.instance.objectNode().put("name", name), null, null);
    }
}
