package io.minos.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.hunt.HuntSubject.UnsupportedFeature;
import io.minos.scenarios.hunt.draw.Feature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Performs hunts whose runs take no real time. */
abstract class HuntFixture {
    static final List<Feature> POSSIBLE = List.of(
            new Feature("fault", "kill"),
            new Feature("fault", "pause"),
            new Feature("fault", "partition"),
            new Feature("workload", "register"),
            new Feature("moment", "leaderElected"));

    @TempDir
    Path root;

    final FakeHuntRunner runner = new FakeHuntRunner();
    final List<String> console = new ArrayList<>();
    Path out;
    String build = "one";
    Map<String, String> machineLacks = Map.of();
    Baseline baseline = Baseline.NONE;
    Shard shard = Shard.WHOLE;
    OptionalLong firstSeed = OptionalLong.empty();
    long freshSeed = 1;
    Duration deadline = Duration.ofMinutes(1);
    Duration grace = Duration.ofMinutes(1);

    @BeforeEach
    void chooseDirectory() {
        out = root.resolve("hunt");
    }

    static HuntLimits runs(int count) {
        return new HuntLimits(Optional.empty(), count, Duration.ZERO, false);
    }

    static HuntLimits minutes(int time, int shrink) {
        return new HuntLimits(Optional.of(Duration.ofMinutes(time)), Suite.RUNS_MAX, Duration.ofMinutes(shrink), false);
    }

    void accept(String... findings) {
        baseline = new Baseline(
                "baseline.yaml",
                "2030-01-01",
                Stream.of(findings)
                        .map(id -> new Baseline.Accepted(id, "", List.of(id + " without a fault"), "reported", ""))
                        .toList());
    }

    HuntSubject subject() {
        return new HuntSubject(
                "etcd",
                "etcd",
                build,
                Map.of("the store's build", build),
                POSSIBLE,
                List.of(new UnsupportedFeature(new Feature("fault", "clock"), "libfaketime is not installed")),
                "",
                machineLacks,
                runner.conditions);
    }

    Hunt open(HuntLimits limits) throws IOException {
        var directory = HuntDirectory.open(
                out, subject(), CampaignState.ofHunt(build, shard), firstSeed, () -> freshSeed, baseline);
        return new Hunt(
                directory,
                runner,
                limits,
                console::add,
                new Hunt.Timing(runner.nanos::get, expected -> deadline, grace));
    }

    int hunt(HuntLimits limits) throws IOException, InterruptedException {
        try (Hunt hunt = open(limits)) {
            HuntResult result = hunt.perform(1);
            return result.exitCode();
        }
    }

    String printed() {
        return String.join("\n", console);
    }

    JsonNode json() throws IOException {
        return new ObjectMapper().readTree(out.resolve("hunt.json").toFile());
    }

    Path run(long seed) {
        return out.resolve("runs/hunt-" + seed);
    }
}
