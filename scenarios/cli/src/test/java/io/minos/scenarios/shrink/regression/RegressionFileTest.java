package io.minos.scenarios.shrink.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.shrink.RepeatRate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegressionFileTest {
    private static final RegressionFile.Choices DEFAULTS =
            new RegressionFile.Choices(Optional.empty(), Optional.empty(), Optional.empty());

    @TempDir
    private Path root;

    private RegressionFile finding(boolean repeated, String target, String workload) throws IOException {
        Path shrunk = Files.createDirectories(root.resolve("shrunk"));
        Files.writeString(shrunk.resolve("shrink.json"), """
                {"finding": "crash: ../no\\nspace", "repeated": %s, "repeatRate": {"failed": 5, "runs": 10}}
                """.formatted(repeated));
        Files.writeString(shrunk.resolve("scenario.yaml"), """
                name: hunt
                cluster: {target: "%s", nodes: 3}
                workloads: [%s]
                seed: 7
                repeatRate: {failed: 5, runs: 10}
                """.formatted(target, workload));
        return new RegressionFile(shrunk, root);
    }

    @Test
    void a_finding_of_another_checkout_gets_the_paths_of_this_one() throws IOException {
        Files.createFile(root.resolve("kv.yaml"));
        RegressionFile finding = finding(
                true,
                "program:/builds/kv/kv.yaml?level=weak",
                "{kind: stock, writes: [add], reads: [get], model: [sh, model.sh], directory: \"/builds/kv\"}");

        assertThat(finding.write(root.resolve("ci/regressions"), DEFAULTS))
                .anyMatch(line -> line.startsWith("It keeps the parameters"));

        assertThat(root.resolve("ci/regressions/crash-no-space.yaml"))
                .content()
                .doesNotContain("/builds")
                .contains("repeat: 6\n", "repeatRate: {failed: 5, runs: 10}\n", "would slip through 6 runs in 4% of")
                .contains("seed: 7\n", "\"program:kv.yaml?level=weak\"", "directory: \"./../..\"");
        assertThatThrownBy(() -> finding.write(root.resolve("ci/regressions"), DEFAULTS))
                .hasMessageEndingWith("exists; delete it, or give another --name");
    }

    @Test
    void a_binary_must_be_in_the_checkout() throws IOException {
        RegressionFile finding = finding(true, "etcd:/builds/kv/bin/store", "{kind: set}");
        assertThatThrownBy(() -> finding.write(root, DEFAULTS)).hasMessageEndingWith("name the store with --target");

        Files.createFile(Files.createDirectory(root.resolve("bin")).resolve("store"));
        finding.write(root, DEFAULTS);

        var request = new RunPlanner(CommandLineEnvironment.INSTANCE, RunOptions.NONE);
        String file = root.resolve("crash-no-space.yaml").toString();
        assertThat(request.scenario(file).cluster().target()).hasToString("etcd:./bin/store");
        assertThat(request.defaultSeeds(file)).hasSize(6).containsOnly(7L);
    }

    @Test
    void a_finding_that_never_recurred_is_refused() {
        assertThatThrownBy(() -> finding(false, "etcd:./store", "{kind: set}").write(root, DEFAULTS))
                .hasMessageContaining("never recurred");
    }

    @Test
    void the_assurance_allows_for_the_small_sample_and_the_cap() {
        assertThat(Repeats.assurance(new RepeatRate(8, 10), 3))
                .isEqualTo("The bug showed in 8 of 10 runs, so it would"
                        + " slip through 3 runs in 3% of jobs. That sample allows a rate as low as 49%,"
                        + " at which it would slip through in 13%.");
        assertThat(Repeats.lowestRate(new RepeatRate(10, 10))).isBetween(0.740, 0.742); // 0.05 ^ (1 / 10)
        assertThat(Repeats.assurance(new RepeatRate(0, 10), 20)).endsWith("a pass may prove nothing.");
        assertThat(Repeats.shortfall(new RepeatRate(1, 10), 20).orElseThrow()).contains("set repeat to 37");
        assertThat(Repeats.shortfall(new RepeatRate(2, 10), 18)).isEmpty();
    }

    @Test
    void the_evidence_for_a_fix_has_both_rates() {
        assertThat(Repeats.comparison(new RepeatRate(8, 10), new RepeatRate(0, 12)))
                .isEqualTo("failed 8 of 10 runs before,"
                        + " and 0 of 12 now. If the bug were still there, that would happen in less than 1% of tries.");
        assertThat(Repeats.comparison(new RepeatRate(2, 10), new RepeatRate(0, 3)))
                .endsWith("run it more often.");
        assertThat(Repeats.comparison(new RepeatRate(8, 10), new RepeatRate(1, 3)))
                .endsWith("and 1 of 3 now.");
    }

    @ParameterizedTest
    @CsvSource({"10, 10, 2", "1, 1, 5", "8, 10, 3", "2, 10, 18", "0, 10, 20"})
    void a_rarer_bug_or_a_smaller_sample_needs_more_runs(int failed, int runs, int needed) {
        assertThat(Repeats.needed(new RepeatRate(failed, runs))).isEqualTo(needed);
    }
}
