package io.minos.scenarios.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Minos against the redis-server of the PATH. */
@Timeout(120)
@Tag("programs")
class RedisTest {
    @TempDir
    Path directory;

    @BeforeEach
    void there_is_a_redis_server() {
        StoreRuns.assumeInstalled("redis-server");
    }

    @Test
    void a_master_that_is_cut_off_loses_what_it_acknowledged() throws Exception {
        Path scenario = Files.writeString(directory.resolve("cut.yaml"), """
                name: cut
                cluster: {target: redis, nodes: 3}
                workloads: [{kind: set}]
                concurrency: 6
                rate: 60
                duration: 6s
                faults: [{kind: partition, target: leader, at: 500ms, for: 4s}]
                """);
        var out = new StringWriter();

        Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        Judgement judgement = JudgementFile.read(directory.resolve("run/result.json"));
        assertThat(judgement.faults()).as(out.toString()).isNotEmpty().allMatch(FaultRecord::effective);
        assertThat(judgement.checks())
                .filteredOn(check -> check.verdict() == Verdict.INVALID)
                .extracting(CheckResult::check)
                .contains("set");
        assertThat(judgement.checks())
                .filteredOn(check -> check.check().equals("convergence"))
                .extracting(CheckResult::verdict)
                .containsExactly(Verdict.VALID);
        assertThat(out.toString()).contains("appendonly=yes", "sentinel down-after-milliseconds=1000");
    }
}
