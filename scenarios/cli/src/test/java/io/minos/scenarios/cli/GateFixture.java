package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.campaign.SuiteRun;
import io.minos.scenarios.os.PrunedHistory;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Fabricates run and campaign directories, and runs {@code gate} on them as the command line does. */
abstract class GateFixture {
    static final int SHIP = 0;
    static final int DO_NOT_SHIP = 1;
    static final int NOT_ENOUGH = 2;
    static final String BUILD = "a".repeat(64);
    static final String REBUILD = "b".repeat(64);
    /** Waives the violation of a run with {@code verdict(INVALID)}. */
    static final String WAIVER =
            "\nwaivers: [{fingerprint: watch/none/invalid, reason: known, owner: ana, until: 9999-12-31}]\n";

    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path directory;

    /** What the last command printed. */
    String printed = "";

    private Instant clock = Instant.now().minus(Duration.ofHours(1));

    /** A VALID run on the build {@link #BUILD} of etcd 3.6.17, whose faults all took effect. A hunt has pruned it. */
    final class FakeRun {
        private final Scenario scenario;
        private final Map<String, Object> facts = new LinkedHashMap<>();
        private Verdict verdict = Verdict.VALID;
        private Experiment experiment = Experiment.NONE;
        private ApiCoverage coverage = ApiCoverage.NONE;
        private List<SkippedCheck> skipped = List.of();
        private Map<String, Object> checkFacts = Map.of();
        private final List<CheckResult> furtherChecks = new ArrayList<>();
        private Map<String, Long> errors = Map.of();
        private List<Performance> performance = List.of(new Performance("write", 200, 200, 0, 0, 50, 1000, 2000, 3000));
        private long operations = 1000;
        private long outageSeconds = 2;

        private FakeRun(Scenario scenario, long seed) {
            this.scenario = scenario;
            clock = clock.plusSeconds(1);
            facts.putAll(Map.of(
                    "scenario",
                    scenario.name(),
                    "seed",
                    seed,
                    "started",
                    clock.toString(),
                    "scenarioSha256",
                    Sha256.ofText(ScenarioContent.of(scenario, scenario)),
                    "durationMillis",
                    scenario.duration().toMillis(),
                    "target",
                    "etcd",
                    "targetVersion",
                    "3.6.17",
                    "targetSha256",
                    BUILD,
                    "targetSettings",
                    Map.of("values", Map.of())));
        }

        FakeRun measuring(Map<String, Long> byError, Performance... kinds) {
            errors = byError;
            performance = List.of(kinds);
            return this;
        }

        FakeRun with(String fact, Object value) {
            facts.put(fact, value);
            return this;
        }

        FakeRun without(String... names) {
            List.of(names).forEach(facts::remove);
            return this;
        }

        FakeRun of(String version, String sha256) {
            return with("targetVersion", version).with("targetSha256", sha256);
        }

        /** Makes it a run of a Minos that recorded neither files nor settings. */
        FakeRun older() {
            return without("targetSettings");
        }

        FakeRun daysAgo(int days) {
            return with("started", clock.minus(Duration.ofDays(days)).toString());
        }

        FakeRun verdict(Verdict other) {
            verdict = other;
            return this;
        }

        FakeRun covering(ApiCoverage table) {
            coverage = table;
            return this;
        }

        FakeRun skipping(SkippedCheck... checks) {
            skipped = List.of(checks);
            return this;
        }

        FakeRun withCheckFact(String name, Object value) {
            checkFacts = Map.of(name, value);
            return this;
        }

        FakeRun passing(String check, Map<String, Object> itsFacts) {
            furtherChecks.add(new CheckResult(check, "", Verdict.VALID, "a reason", List.of(), 0, itsFacts, 1));
            return this;
        }

        FakeRun aborted() {
            experiment = new Experiment(null, new Experiment.Abort(SECOND, "too many errors"), null, null);
            return this;
        }

        FakeRun measuring(long otherOperations, long otherOutageSeconds) {
            operations = otherOperations;
            outageSeconds = otherOutageSeconds;
            return this;
        }

        FakeRun in(String place) {
            return in(directory.resolve(place));
        }

        FakeRun in(Path place) {
            List<FaultRecord> faults = scenario.faults().stream()
                    .map(fault -> new FaultRecord(
                            "f", fault.kind().text(), List.of("n1"), Map.of(), 0, SECOND, true, List.of()))
                    .toList();
            List<Window> outages = faults.isEmpty() ? List.of() : List.of(new Window(0, outageSeconds * SECOND));
            List<CheckResult> checks = new ArrayList<>(furtherChecks);
            checks.add(0, new CheckResult("watch", "In order.", verdict, "a reason", List.of(), 0, checkFacts, 1));
            Map<String, Object> all = new LinkedHashMap<>(facts);
            for (String build : List.of("target", "finalTarget")) {
                if (facts.containsKey("targetSettings") && facts.get(build + "Sha256") instanceof String sha256) {
                    all.putIfAbsent(build + "Build", record(write(program(sha256), sha256)));
                }
            }
            var judgement = new Judgement(
                    Judgement.FORMAT_VERSION,
                    verdict,
                    "a reason",
                    all,
                    checks,
                    faults,
                    new Availability(outages, List.of(), List.of()),
                    new Counts(operations, operations, 0, 0, errors),
                    performance,
                    experiment,
                    skipped,
                    coverage);
            write(place.resolve("result.json"), JudgementFile.toJson(judgement));
            try {
                PrunedHistory.mark(place);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return this;
        }
    }

    /** Returns where the program lies that the runs with this digest have tested. */
    Path program(String sha256) {
        return directory.resolve("builds").resolve(sha256).resolve("etcd");
    }

    /** Returns the record of a build whose command names this file, which is the only one that its nodes use. */
    static Map<String, Object> record(Path file) {
        String sha256 = Sha256.of(file).orElseThrow();
        return Map.of(
                "home",
                file.getParent().toString(),
                "declaredSha256",
                sha256,
                "named",
                List.of(file.getFileName().toString()),
                "used",
                List.of(sha256 + " " + file.getFileName()));
    }

    /** Returns the part of a policy that waives these doubts. */
    static String waiving(String... doubts) {
        return Stream.of(doubts)
                .map(doubt -> "{doubt: " + doubt + ", reason: known, owner: ana, until: 9999-12-31}")
                .collect(Collectors.joining(", ", "\nwaivers: [", "]\n"));
    }

    FakeRun run(String builtIn, long seed) {
        return run(Catalogue.scenario(builtIn), seed);
    }

    FakeRun run(Scenario scenario, long seed) {
        return new FakeRun(scenario, seed);
    }

    /** Writes a shard of the suite of smoke and kills with seeds 1 and 2, whose runs {@code change} may alter. */
    void campaign(String place, Shard shard, UnaryOperator<FakeRun> change) {
        campaign(place, "{scenarios: [smoke, kills], targets: [etcd], seeds: 1..2}", shard, change);
    }

    /** Writes a campaign with two runs of the regression old-bug, which had failed at this rate. */
    void regressions(String place, String rate, Verdict verdict) {
        write(
                directory.resolve("regressions/old-bug.yaml"),
                "{name: old-bug, repeat: 2, repeatRate: " + rate
                        + ", cluster: {target: etcd}, workloads: [{kind: register}]}");
        campaign(
                place,
                "{scenarios: [kills], targets: [etcd], seeds: 1, regressions: regressions}",
                Shard.WHOLE,
                run -> run.verdict(verdict));
    }

    /** Writes a finished sweep whose states are power cuts with these verdicts. It keeps those that are not VALID. */
    void sweep(String place, Verdict... states) {
        run("smoke", 1).in(place + "/recording");
        List<String> records = new ArrayList<>();
        for (Verdict state : states) {
            String kept = "states/" + (records.size() + 1);
            records.add("{\"fault\": \"power cut of n1 (nothing)\", \"verdict\": \""
                    + state.name().toLowerCase(Locale.ROOT)
                    + (state == Verdict.VALID ? "" : "\", \"directory\": \"" + kept) + "\"}");
            if (state != Verdict.VALID) {
                run("smoke", 1).with("crashState", true).verdict(state).in(place + "/" + kept);
            }
        }
        write(
                directory.resolve(place).resolve("sweep.json"),
                "{\"finished\": true, \"states\": " + records + ", \"verdict\": \""
                        + (List.of(states).contains(Verdict.INVALID) ? "invalid" : "valid") + "\"}");
    }

    private void campaign(String place, String yaml, Shard shard, UnaryOperator<FakeRun> change) {
        Suite suite = SuiteFile.read(write(directory.resolve("suite.yaml"), yaml));
        try (var campaign = CampaignDirectory.open(directory.resolve(place), suite.campaign(shard))) {
            for (SuiteRun run : suite.runs()) {
                if (campaign.left().contains(run.name())) {
                    FakeRun fake = run(run.scenario(), run.seed());
                    ScenarioFile.repeatRate(
                            run.source(),
                            Catalogue.text(run.source()),
                            (failed, runs) -> fake.with("repeatRate", Map.of("failed", failed, "runs", runs)));
                    change.apply(fake).in(campaign.begin(run.name()));
                    campaign.end(run.name());
                }
            }
        }
    }

    /** Returns the directories of a campaign's runs, in the suite's order. */
    List<Path> runsOf(String campaign) throws IOException {
        try (var runs = Files.list(directory.resolve(campaign).resolve("runs"))) {
            return runs.sorted().toList();
        }
    }

    /** @param words directories within the test's own, and options with their values after an equals sign */
    int gate(String policy, String... words) {
        List<String> all = new ArrayList<>(List.of(
                "gate",
                write(directory.resolve("policy.yaml"), policy).toString(),
                "--out=" + directory.resolve("out")));
        all.addAll(List.of(words));
        return minos(all.toArray(String[]::new));
    }

    /** Asserts that the directory "runs" raises this doubt, and that only a waiver in force for it lifts that. */
    void assertShipsOnlyWith(String doubt, String policy, String text) {
        assertThat(gate(policy + "\nunknown: 9", "runs")).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("a waiver with doubt: " + doubt, text);
        assertThat(gate(policy + waiving(doubt).replace("9999", "2020"), "runs"))
                .isEqualTo(NOT_ENOUGH);
        assertThat(gate(policy + waiving(doubt), "runs")).as(printed).isEqualTo(SHIP);
        assertThat(printed).contains("SHIP WITH 1 WAIVER", "only because doubts are waived", text);
    }

    int minos(String... words) {
        for (int i = 1; i < words.length; i++) {
            words[i] = words[i].startsWith("-")
                    ? words[i]
                    : directory.resolve(words[i]).toString();
        }
        var out = new StringWriter();
        int code = Main.execute(words, new PrintWriter(out), new PrintWriter(out));
        printed = out.toString();
        return code;
    }

    String report(String name) throws IOException {
        return Files.readString(directory.resolve("out").resolve(name));
    }

    JsonNode json(String name) throws IOException {
        return new ObjectMapper().readTree(report(name));
    }

    static Path write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
