package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.IoPointLearning;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line of a hunt, and one hunt on real processes. */
@Timeout(400)
class HuntCommandTest {
    @TempDir
    Path directory;

    private String printed = "";

    private int minos(Object... words) {
        var out = new StringWriter();
        int code = Cli.execute(
                Arrays.stream(words).map(String::valueOf).toArray(String[]::new),
                new PrintWriter(out),
                new PrintWriter(out));
        printed = out.toString();
        return code;
    }

    @Test
    void a_dry_run_prints_the_scenario_of_its_seed_and_writes_nothing() {
        assertThat(minos("hunt", "--seed", 7, "--dry-run", "--out", directory)).isZero();
        String seven = printed;

        assertThat(ScenarioFile.parse("drawn.yaml", seven).name()).isEqualTo("hunt");
        minos("hunt", "--seed", 8, "--dry-run");
        assertThat(printed).isNotEqualTo(seven);
        minos("hunt", "--seed", 5, "--shard", "3/4", "--dry-run");
        assertThat(printed).isEqualTo(seven);
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --attach http://127.0.0.1:1              | cannot attach to an existing cluster
            --target etdc                            | --target cannot be "etdc"
            --target reference,etcd:/no/such/etcd    | /no/such/etcd
            --runs 0                                 | --runs must be from 1 to 10000
            --jobs 0                                 | --jobs must be from 1 to 32
            --seed -1                                | --seed must be from 0
            --shrink soon                            | "soon" is not a duration
            --extend 1h --time-limit 2h              | takes the place of --time-limit
            --baseline nothing.yaml                  | there is no baseline nothing.yaml
            --shard 3/2                              | --shard must look like
            nothing.yaml                             | there is no scenario nothing
            """)
    void wrong_usage_is_one_line_and_leaves_no_directory(String words, String says) {
        Object[] all = Stream.concat(Stream.of("hunt", "--out", directory.resolve("out")), Stream.of(words.split(" ")))
                .toArray();

        assertThat(minos(all)).isEqualTo(Cli.USAGE);

        assertThat(printed).contains(says).hasLineCount(1);
        assertThat(directory).isEmptyDirectory();
    }

    private Map<String, String> digests(String start, String adapterSource) throws IOException {
        Files.writeString(directory.resolve("adapter.sh"), adapterSource);
        Path file = Files.writeString(
                directory.resolve("store.yaml"),
                "name: mine\ncluster:\n  start: " + start
                        + "\n  adapter: sh adapter.sh\nworkloads: [{kind: register}]\n");
        HuntSubject described = DrawnRuns.of(
                        CommandLineEnvironment.INSTANCE, Optional.of(file.toString()), List.of(), RunOptions.NONE)
                .described();
        Map<String, String> digests = new HashMap<>(described.digests());
        digests.put("all", described.sha256());
        return digests;
    }

    @Test
    void a_store_is_another_one_if_its_commands_or_its_adapter_change() throws IOException {
        Map<String, String> first = digests("sleep 1", "true");

        assertThat(digests("sleep 1 # a comment", "true")).isEqualTo(first);
        assertThat(digests("sleep 2", "true").entrySet())
                .filteredOn(entry -> !first.entrySet().contains(entry))
                .map(Map.Entry::getKey)
                .containsOnly("all", "the store's commands");
        assertThat(digests("sleep 1", "false").entrySet())
                .filteredOn(entry -> !first.entrySet().contains(entry))
                .map(Map.Entry::getKey)
                .containsOnly("all", "the adapter");
    }

    @Test
    @Tag("long")
    void a_drawn_run_is_an_ordinary_run_that_can_be_replayed_and_merged() throws IOException {
        Path out = directory.resolve("hunt");

        Path oneNode = Files.writeString(
                directory.resolve("one.yaml"),
                "name: one\ncluster: {nodes: 1}\nworkloads: [{kind: register}]\nduration: 1s\n"
                        + "faults: [{kind: pause, target: n1, at: 200ms, for: 200ms}]\n");

        // This theme has the shortest load.
        DrawnRuns runs = DrawnRuns.of(
                CommandLineEnvironment.INSTANCE, Optional.of(oneNode.toString()), List.of(), RunOptions.NONE);
        long seed = LongStream.range(1, 100)
                .filter(one -> runs.theme(one).equals("contention"))
                .findFirst()
                .orElseThrow();
        Path scenario = out.resolve("runs/hunt-" + seed + "/scenario.yaml");
        int exit = minos("hunt", oneNode, "--runs", 1, "--seed", seed, "--shrink", "0s", "--out", out);

        assertThat(exit).as(printed).isZero();
        assertThat(printed).contains("seed " + seed + "  ", "Not tested: ").doesNotContain("node-logs  ");
        assertThat(scenario.resolveSibling(DrawnRuns.TRANSCRIPT)).content().contains("node-logs  ");
        if (FaultKind.IO_POINT.missing().isEmpty()) {
            assertThat(IoPoints.read(out.resolve(IoPointLearning.FILE)).points())
                    .extracting(IoPoints.Point::activity)
                    .contains(IoActivity.LOAD, IoActivity.START);
        }
        Judgement judgement = JudgementFile.read(scenario.resolveSibling("result.json"));
        assertThat(judgement.run().get("command")).asString().endsWith(" run " + scenario + " --seed " + seed);
        assertThat(minos("run", scenario, "--seed", seed, "--dry-run"))
                .as(printed)
                .isZero();
        assertThat(minos("merge", out, "--out", directory.resolve("whole")))
                .as(printed)
                .isEqualTo(exit);
        assertThat(directory.resolve("whole/hunt.html")).content().contains("Never reached");
    }
}
