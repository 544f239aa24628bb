package io.minos.scenarios.cli;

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
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.Shard;
import io.minos.scenarios.suite.Suite;
import io.minos.scenarios.suite.SuiteFile;
import io.minos.scenarios.suite.SuiteRun;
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
import java.util.Map;
import java.util.function.UnaryOperator;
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

    /** A VALID run on the build {@link #BUILD} of etcd 3.6.17, whose faults all took effect. */
    final class FakeRun {
        private final Scenario scenario;
        private final Map<String, Object> facts = new LinkedHashMap<>();
        private Verdict verdict = Verdict.VALID;
        private Experiment experiment = Experiment.NONE;
        private ApiCoverage coverage = ApiCoverage.NONE;
        private List<SkippedCheck> skipped = List.of();
        private Map<String, Object> checkFacts = Map.of();
        private long operations = 1000;
        private long outageSeconds = 2;

        private FakeRun(Scenario scenario, long seed) {
            this.scenario = scenario;
            clock = clock.plusSeconds(1);
            facts.putAll(Map.of("scenario", scenario.name(), "seed", seed, "started", clock.toString(),
                    "scenarioSha256", Sha256.ofText(ScenarioContent.of(scenario, scenario)),
                    "durationMillis", scenario.duration().toMillis(),
                    "target", "etcd", "targetVersion", "3.6.17", "targetSha256", BUILD));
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
            List<FaultRecord> faults = scenario.faults().stream().map(fault ->
                    new FaultRecord("f", fault.kind().text(), List.of("n1"), Map.of(), 0, SECOND, true, List.of()))
                    .toList();
            List<Window> outages = faults.isEmpty() ? List.of() : List.of(new Window(0, outageSeconds * SECOND));
            var judgement = new Judgement(Judgement.FORMAT_VERSION, verdict, "a reason", facts,
                    List.of(new CheckResult("watch", "In order.", verdict, "a reason", List.of(), 0, checkFacts, 1)),
                    faults, new Availability(outages, List.of(), List.of()),
                    new Counts(operations, operations, 0, 0, Map.of()),
                    List.of(new Performance("write", 200, 200, 0, 0, 50, 1000, 2000, 3000)), experiment, skipped,
                    coverage);
            write(place.resolve("result.json"), JudgementFile.toJson(judgement));
            return this;
        }
    }

    FakeRun run(String builtIn, long seed) {
        return run(Catalogue.scenario(builtIn), seed);
    }

    FakeRun run(Scenario scenario, long seed) {
        return new FakeRun(scenario, seed);
    }

    /** Writes a shard of the suite of smoke and kills with seeds 1 and 2, whose runs {@code change} may alter. */
    void campaign(String place, Shard shard, UnaryOperator<FakeRun> change) {
        Suite suite = SuiteFile.read(
                write(directory.resolve("suite.yaml"), "{scenarios: [smoke, kills], targets: [etcd], seeds: 1..2}"));
        try (var campaign = CampaignDirectory.open(directory.resolve(place), suite.campaign(shard))) {
            for (SuiteRun run : suite.runs()) {
                if (campaign.left().contains(run.name())) {
                    change.apply(run(run.scenario(), run.seed())).in(campaign.begin(run.name()));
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
        List<String> all = new ArrayList<>(List.of("gate", write(directory.resolve("policy.yaml"), policy).toString(),
                "--out=" + directory.resolve("out")));
        all.addAll(List.of(words));
        return minos(all.toArray(String[]::new));
    }

    int minos(String... words) {
        for (int i = 1; i < words.length; i++) {
            words[i] = words[i].startsWith("-") ? words[i] : directory.resolve(words[i]).toString();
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
