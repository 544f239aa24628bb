package io.minos.scenarios.hunt;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.hunt.draw.Condition;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.hunt.draw.PlannedPairs;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.Symptom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** Performs runs that take 20 s of a fake clock. Only the first fault of each takes effect. */
final class FakeHuntRunner implements HuntRunner {
    static final String KNOWN = "known";
    static final DrawnScenario DRAWN = drawn("""
            name: hunt
            workloads: [{kind: register}]
            duration: 10s
            faults:
              - {kind: kill, target: random, at: 1s, for: 1s}
              - {kind: pause, target: random, at: 3s, for: 1s}
              - {kind: kill, target: leader, at: 5s, when: {leaderElected: 1s}, for: 1s}
            """);

    /** What a run does in place of being VALID. */
    interface Behaviour {
        void perform(Path directory, long seed) throws IOException, InterruptedException;
    }

    final AtomicLong nanos = new AtomicLong();
    final Map<Long, Behaviour> behaviours = new HashMap<>();
    final List<Long> performed = new CopyOnWriteArrayList<>();
    /** By seed, what a run calls when it has stopped its nodes. */
    final Map<Long, Runnable> nodeStops = new ConcurrentHashMap<>();

    final List<Duration> shrinkBudgets = new CopyOnWriteArrayList<>();
    /** By the name of a run, the family of faults that shrinking finds it to need. */
    final Map<String, String> needs = new HashMap<>();
    /** By seed, for how long a run has only waited. */
    final Map<Long, Duration> waits = new ConcurrentHashMap<>();
    /** How often the hunt has considered what to start. */
    final AtomicInteger turns = new AtomicInteger();
    /** Runs on the hunt's thread, after the hunt has read the clock and before it looks for room. */
    Runnable inEachTurn = () -> {};

    Duration runTime = Duration.ofSeconds(20);
    volatile boolean measures;
    boolean keepsApart = true;
    boolean shrinkingFails;
    boolean sweeps;
    LongFunction<String> themes = seed -> "";
    /** By seed, the scenario in place of {@link #DRAWN}. */
    final Map<Long, DrawnScenario> scenarios = new HashMap<>();

    List<Condition> conditions = List.of();

    static DrawnScenario drawn(String text) {
        return new DrawnScenario(text, ScenarioFile.parse("hunt.yaml", text), Optional.of("swarm"));
    }

    /** The run violates the check {@code watch} in these ways; {@link #KNOWN} looks like a known bug. */
    static Behaviour violating(String... kinds) {
        List<Anomaly> anomalies = Arrays.stream(kinds)
                .map(kind -> {
                    var anomaly = new Anomaly(kind, "The store shows " + kind + ".", null, List.of(), List.of());
                    return kind.equals(KNOWN)
                            ? anomaly.like(new KnownBug("issue 1", "it is wrong", List.of(), ""))
                            : anomaly;
                })
                .toList();
        return (directory, seed) -> judge(directory, seed, Verdict.INVALID, anomalies);
    }

    static Behaviour ending(Verdict verdict) {
        return (directory, seed) -> judge(directory, seed, verdict, List.of());
    }

    static Behaviour failing() {
        return (directory, seed) -> {
            throw new IOException("n1 did not start");
        };
    }

    static void judge(Path directory, long seed, Verdict verdict, List<Anomaly> anomalies) throws IOException {
        judge(directory, seed, verdict, anomalies, Map.of());
    }

    static void judge(
            Path directory, long seed, Verdict verdict, List<Anomaly> anomalies, Map<String, Object> moreFacts)
            throws IOException {
        judge(directory, seed, verdict, anomalies, moreFacts, Map.of());
    }

    static void judge(
            Path directory,
            long seed,
            Verdict verdict,
            List<Anomaly> anomalies,
            Map<String, Object> moreFacts,
            Map<String, Object> checkFacts)
            throws IOException {
        Files.createDirectories(directory.resolve("nodes/n1.data"));
        for (String file : List.of("nodes/n1.log", "history.jsonl", "timeline.html", "report.html")) {
            Files.writeString(directory.resolve(file), "");
        }
        Map<String, Object> facts = new HashMap<>(moreFacts);
        facts.putAll(Map.of(
                "scenario",
                "hunt",
                "seed",
                seed,
                "target",
                "etcd",
                "started",
                Instant.ofEpochSecond(seed).toString()));
        List<FaultRecord> faults = List.of(
                new FaultRecord("f1", "kill", List.of("n1"), Map.of(), 0, 1L, true, List.of()),
                new FaultRecord("f2", "pause", List.of("n1"), Map.of(), 0, 1L, false, List.of()));
        var check =
                new CheckResult("watch", "In order.", verdict, "a reason", anomalies, anomalies.size(), checkFacts, 1);
        Files.writeString(
                directory.resolve("result.json"),
                JudgementFile.toJson(new Judgement(
                        Judgement.FORMAT_VERSION,
                        verdict,
                        "a reason",
                        facts,
                        List.of(check),
                        faults,
                        new Availability(List.of(), List.of(), List.of()),
                        new Counts(1, 1, 0, 0, Map.of()))));
    }

    @Override
    public Set<String> plannedPairs(long seed) {
        return PlannedPairs.of(draw(seed).scenario(), conditions);
    }

    @Override
    public DrawnScenario draw(long seed) {
        if (scenarios.containsKey(seed)) return scenarios.get(seed);
        if (!theme(seed).isEmpty()) return new DrawnScenario(DRAWN.text(), DRAWN.scenario(), Optional.of(theme(seed)));
        return sweeps ? drawn(DRAWN.text() + "sweep: 40s\n") : DRAWN;
    }

    @Override
    public boolean isMeasuring() {
        turns.incrementAndGet();
        inEachTurn.run();
        return measures;
    }

    @Override
    public boolean mayShareMachine() {
        return keepsApart;
    }

    @Override
    public Duration waitingTime(long seed) {
        return waits.getOrDefault(seed, Duration.ZERO);
    }

    @Override
    public String theme(long seed) {
        return themes.apply(seed);
    }

    @Override
    public void run(Path scenarioFile, long seed, Runnable nodesStopped) throws IOException {
        nodeStops.put(seed, nodesStopped);
        run(scenarioFile, seed);
    }

    @Override
    public void run(Path scenarioFile, long seed) throws IOException {
        performed.add(seed);
        nanos.addAndGet(runTime.toNanos());
        try {
            behaviours.getOrDefault(seed, ending(Verdict.VALID)).perform(scenarioFile.resolveSibling(""), seed);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Override
    public ShrinkOutput shrink(Path run, Symptom symptom, Path out, Duration budget) throws IOException {
        shrinkBudgets.add(budget);
        nanos.addAndGet(budget.toNanos());
        if (shrinkingFails) {
            throw new IOException("no space left");
        }
        if (!needs.isEmpty()) {
            Files.writeString(
                    out.resolve("shrink.json"),
                    "{\"neededFamilies\":[\"" + needs.get(run.getFileName().toString()) + "\"]}");
        }
        return new ShrinkOutput(
                "One fault is left.", Map.of("draft", Files.writeString(out.resolve("draft.md"), symptom.toString())));
    }
}
