package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.ScenarioRun;
import io.minos.scenarios.manual.Manual;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("programs")
class ShortMemoryRunTest {

    @ParameterizedTest
    @CsvSource({"rename, VALID", "in-place, INVALID"})
    void a_node_that_the_kernel_kills_must_recover_with_its_data(String mode, Verdict expected, @TempDir Path directory)
            throws Exception {
        assumeTrue(
                Exec.ask(
                                List.of(
                                        "sh",
                                        "-c",
                                        "command -v python3 && cd /sys/fs/cgroup && { [ -w memory/tasks ]"
                                                + " || { [ -w cgroup.procs ] && grep -qw memory cgroup.subtree_control; }; }"),
                                Duration.ofSeconds(60))
                        .succeeded(),
                "it needs python3, and root to make memory cgroups");
        Path file = Manual.ROOT.resolve("scenarios/src/test/testdata/memory/store.yaml");

        Judgement judgement =
                ScenarioRun.of(file.toString()).set("mode", mode).seed(1).run(directory.resolve("run"));

        assertThat(judgement.verdict()).isEqualTo(expected);
        assertThat(judgement.checks())
                .filteredOn(check -> List.of("node-logs", "faults").contains(check.check()))
                .extracting(CheckResult::verdict)
                .containsExactly(Verdict.VALID, Verdict.VALID);
        assertThat(directory.resolve("run/history.jsonl")).content().contains("\"kind\":\"oom-kill\"");
    }
}
