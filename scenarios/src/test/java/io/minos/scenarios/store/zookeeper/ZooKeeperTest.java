package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Minos against the ZooKeeper that is installed. */
@Timeout(120)
@Tag("programs")
class ZooKeeperTest {
    @TempDir
    Path directory;

    @BeforeEach
    void there_is_a_zookeeper() {
        assumeTrue(Files.exists(Path.of("/usr/share/java/zookeeper.jar")), "Debian's zookeeper is not installed");
    }

    @Test
    void a_leader_that_is_cut_off_is_replaced_and_nothing_is_lost() throws Exception {
        Path scenario = Files.writeString(directory.resolve("cut.yaml"), """
                name: cut
                # By default, the versions that Debian has lose writes now and then (docs/stores.md).
                cluster: {target: zookeeper, nodes: 3, flags: {forceSnapshotSync: true}}
                workloads: [{kind: register}, {kind: readers}, {kind: set}, {kind: txn}]
                concurrency: 6
                rate: 100
                duration: 5s
                faults: [{kind: partition, target: leader, at: 500ms, for: 3s}]
                """);
        var out = new StringWriter();

        int exit = Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(Verdict.VALID.exitCode());
        Judgement judgement = JudgementFile.read(directory.resolve("run/result.json"));
        assertThat(judgement.checks())
                .extracting(CheckResult::check)
                .contains(
                        "linearizable-register",
                        "linearizable-txn",
                        "set",
                        "serializable-reads",
                        "durability",
                        "convergence",
                        "revision",
                        "versions",
                        "node-logs");
        assertThat(judgement.availability().leaderChanges()).hasSizeGreaterThan(1);
        assertThat(out.toString()).contains("tickTime=200").doesNotContain("forceSnapshotSync");
    }

    @Test
    void sessions_expire_with_their_ephemeral_nodes_and_watches_follow_the_tree() throws IOException {
        Judgement judgement = StoreRuns.run(directory, Verdict.VALID, """
                cluster: {target: zookeeper, nodes: 1}
                workloads: [{kind: register}, {kind: lease}, {kind: watch}]
                duration: 8s
                """);

        assertThat(StoreRuns.checks(judgement, Verdict.VALID)).contains("lease", "watch");
    }
}
