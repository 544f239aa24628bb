package io.minos.scenarios.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.Stores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuiteTest {
    @TempDir
    Path directory;

    private Suite suite(String... lines) {
        return Suites.of(directory, lines);
    }

    @Test
    void every_scenario_runs_on_every_target_before_the_second_seed_of_any() {
        Suite suite = suite(
                "scenarios: [smoke, kills]", "targets: [reference, etcd]", "seeds: 3..4", "duration: 30s", "rate: 50");

        assertThat(suite.runs())
                .extracting(SuiteRun::name)
                .containsExactly(
                        "1-smoke-reference-3",
                        "2-smoke-etcd-3",
                        "3-kills-reference-3",
                        "4-kills-etcd-3",
                        "5-smoke-reference-4",
                        "6-smoke-etcd-4",
                        "7-kills-reference-4",
                        "8-kills-etcd-4");
        assertThat(suite.runs()).allSatisfy(run -> {
            assertThat(run.scenario().duration()).isEqualTo(Duration.ofSeconds(30));
            assertThat(run.scenario().rate()).isEqualTo(50);
        });
    }

    @Test
    void without_targets_each_scenario_has_its_own_and_files_lie_beside_the_suite() throws Exception {
        Files.writeString(
                directory.resolve("mine.yaml"), "name: mine\ncluster: {target: etcd}\nworkloads: [{kind: register}]\n");

        assertThat(suite("scenarios: [mine.yaml, smoke]", "seeds: 7").runs())
                .extracting(SuiteRun::name)
                .containsExactly("1-mine-etcd-7", "2-smoke-reference-7");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 7, 12, 40, 100})
    @Tag("long")
    void every_run_is_in_one_shard_and_the_shards_have_equal_work(int count) {
        Suite suite =
                suite("scenarios: [smoke, kills, kill-storm, default]", "targets: [reference, etcd]", "seeds: 1..5");

        List<CampaignState> shards = IntStream.of(1, (count + 1) / 2, count)
                .mapToObj(index -> suite.campaign(new Shard(index, count)))
                .toList();

        assertThat(suite.shards(count))
                .hasSize(40)
                .allMatch(shard -> shard >= 1 && shard <= count)
                .isEqualTo(suite.shards(count));
        assertThat(shards)
                .allSatisfy(shard ->
                        assertThat(shard.runs()).isEqualTo(shards.get(0).runs()));
        long longest = suite.runs().stream()
                .mapToLong(run -> run.length().toMillis())
                .max()
                .orElseThrow();
        long[] work = new long[count];
        List<Integer> shardOfRun = suite.shards(count);
        IntStream.range(0, 40)
                .forEach(i -> work[shardOfRun.get(i) - 1] +=
                        suite.runs().get(i).length().toMillis());
        assertThat(LongStream.of(work).max().orElseThrow()
                        - LongStream.of(work).min().orElseThrow())
                .isLessThanOrEqualTo(longest);
    }

    @Test
    void a_lost_shard_takes_no_scenario_with_it() {
        Suite suite = suite("scenarios: [smoke]", "targets: [reference, etcd]", "seeds: 1..2");

        assertThat(suite.shards(2)).containsExactly(1, 2, 2, 1);
    }

    @Test
    void suites_are_the_same_if_they_run_the_same() throws Exception {
        String identity = suite("scenarios: [smoke]", "seeds: 1..2").identity();

        assertThat(suite("seeds: 1..2 # the same", "scenarios:", "  - smoke").identity())
                .isEqualTo(identity);
        assertThat(suite("scenarios: [smoke]", "seeds: 1..3").identity()).isNotEqualTo(identity);
        assertThat(suite("scenarios: [smoke]", "seeds: 1..2", "rate: 9").identity())
                .isNotEqualTo(identity);
        assertThat(suite("scenarios: [smoke]", "seeds: 1..2", "targets: [etcd]").identity())
                .isNotEqualTo(identity);
    }

    @Test
    void a_suite_may_have_a_mark_other_line_ends_and_sixteen_bits() throws Exception {
        String text = "\uFEFFscenarios: [smoke]\r\nseeds: 1..2\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(SuiteFile.read(Files.write(directory.resolve("suite.YAML"), text.getBytes(charset)))
                            .runs())
                    .hasSize(2);
        }
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(
                        "scenaros: [smoke]\nseeds: 1",
                        " line 1, column 1: scenaros is not a field; there are scenarios, targets, seeds, duration, rate, set, avoidKnownBugs, regressions, retries (did you mean scenarios?)"),
                Arguments.of("seeds: 1", ": scenarios is missing"),
                Arguments.of("scenarios: []\nseeds: 1", " line 1, column 1: scenarios must name at least one"),
                Arguments.of("scenarios: smoke\nseeds: 1", " line 1, column 1: scenarios must be a list"),
                Arguments.of("scenarios: [smoke]", ": seeds is missing"),
                Arguments.of(
                        "scenarios: [smoke, smoke]\nseeds: 1",
                        " line 1, column 20: scenarios[1] names smoke a second time"),
                Arguments.of(
                        "scenarios: [kils]\nseeds: 1",
                        " line 1, column 13: scenarios[0] is kils, and there is neither a file DIR/kils nor a built-in scenario of that name (did you mean kills?)"),
                Arguments.of(
                        "scenarios: [smoke]\ntargets: [etdc]\nseeds: 1",
                        " line 2, column 11: targets[0] cannot be \"etdc\"; allowed are "
                                + String.join(", ", Stores.targets()) + " (did you mean etcd?)"),
                Arguments.of(
                        "scenarios: [smoke]\nseeds: 5..1",
                        " line 2, column 1: seeds must be one number or a range such as 1..5, not \"5..1\""),
                Arguments.of(
                        "scenarios: [smoke]\nseeds: 1..100000", " line 2, column 1: seeds make more than 10000 runs"),
                Arguments.of("scenarios: [smoke]\nseeds: 1\nrate: 0", " line 3, column 1: rate must be positive"),
                Arguments.of(
                        "scenarios: [smoke]\nseeds: 1\nduration: soon",
                        " line 3, column 1: duration must be a duration such as 500ms, 10s or 2m, not \"soon\""),
                Arguments.of(
                        "scenarios: [smoke\nseeds: 1",
                        " line 2, column 6: is not YAML: while parsing a flow sequence, expected ',' or ']', but got :"),
                Arguments.of(
                        "scenarios: [smoke]\nseeds: 1\nretries: 6",
                        " line 3, column 1: retries must be from 0 to 5, not 6"),
                Arguments.of(
                        "scenarios: [smoke]\nseeds: 1\nregressions: gone",
                        " line 3, column 1: regressions must name a readable directory, relative to this file, not gone"),
                Arguments.of("", ": is empty"),
                Arguments.of(
                        "[smoke]",
                        ": must be a mapping with scenarios, targets, seeds, duration, rate, set, avoidKnownBugs, regressions, retries"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line_with_its_place(String text, String complaint) {
        assertThatThrownBy(() -> suite(text))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(directory.resolve("nightly.yaml") + complaint.replace("DIR/", directory + "/"));
    }

    @Test
    void a_mistake_in_a_scenario_has_its_place_in_that_file() throws Exception {
        Files.writeString(directory.resolve("mine.yaml"), "name: mine\n\nrate: fast\nworkloads: [{kind: register}]\n");

        assertThatThrownBy(() -> suite("scenarios: [mine.yaml]", "rate: 10", "seeds: 1"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith(directory.resolve("mine.yaml") + " line 3, column 1: rate must be a number");
    }

    @Test
    void a_campaign_says_how_sure_the_passes_of_a_regression_are() throws Exception {
        Path file = Files.createDirectory(directory.resolve("old")).resolve("lost.yaml");
        Files.writeString(file, "{name: lost, repeat: 3, repeatRate: {failed: 8, runs: 10}, workloads: [{kind: set}]}");
        CampaignState planned =
                suite("scenarios: [smoke]", "seeds: 1", "regressions: old").campaign(Shard.WHOLE);
        CampaignState passed =
                planned.with(run -> run.ended(run.name().startsWith("4") ? Ending.UNKNOWN : Ending.VALID, ""));
        Files.writeString(directory.resolve("campaign.json"), new ObjectMapper().writeValueAsString(passed));

        assertThat(CampaignState.read(directory.resolve("campaign.json")).assurances())
                .singleElement()
                .asString()
                .startsWith("The regression lost on reference failed 8 of 10 runs before, and 0 of 2 now.")
                .contains("in 8% of tries", "too often to call it fixed");
        assertThat(passed.with(run -> run.name().startsWith("4") ? run.ended(Ending.INVALID, "") : run)
                        .assurances())
                .isEmpty();
        Files.writeString(file, "{name: lost, repeatRate: {failed: 11, runs: 10}, workloads: [{kind: set}]}");
        assertThatThrownBy(() -> suite("scenarios: [smoke]", "seeds: 1", "regressions: old"))
                .hasMessageContaining("repeatRate must be like {failed: 8, runs: 10}");
    }

    @Test
    void a_regression_keeps_its_seed_and_load_and_is_repeated_on_each_build_of_its_store() throws Exception {
        Files.writeString(
                Files.createDirectory(directory.resolve("old")).resolve("lost.yaml"),
                "{name: lost, repeat: 2, seed: 77, rate: 9, cluster: {target: etcd}, workloads: [{kind: set}]}");

        Suite suite = suite(
                "scenarios: [smoke]",
                "seeds: 1",
                "rate: 50",
                "avoidKnownBugs: true",
                "regressions: old",
                "targets: [reference, 'etcd:./fixed']");

        assertThat(suite.runs())
                .extracting(SuiteRun::name)
                .containsExactly("1-smoke-reference-1", "2-smoke-etcd-1", "3-lost-etcd-77", "4-lost-etcd-77");
        assertThat(suite.runs().get(3).target()).isEqualTo("etcd:./fixed");
        assertThat(suite.runs().get(3).scenario().rate()).isEqualTo(9);
        assertThat(suite.runs().get(3).scenario().avoidKnownBugs()).isFalse();
    }
}
