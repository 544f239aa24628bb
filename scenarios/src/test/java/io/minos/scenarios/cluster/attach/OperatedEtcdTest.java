package io.minos.scenarios.cluster.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults that start one more process of the real etcd. Skipped where there is none. */
@Timeout(150)
@Tag("programs")
class OperatedEtcdTest {
    private final StringWriter out = new StringWriter();

    @Test
    void a_backup_is_restored_and_a_learner_comes_and_goes_while_clients_write(@TempDir Path directory)
            throws IOException {
        StoreRuns.assumeInstalled("etcd");
        StoreRuns.assumeInstalled("etcdctl");
        Path scenario = Files.writeString(directory.resolve("operated.yaml"), """
                name: operated
                cluster: {target: etcd, nodes: 1}
                workloads: [{kind: register, valueBytes: 100}, {kind: set}]
                duration: 4s
                faults: [{kind: restore, afterOperations: 50, for: 100ms}, {kind: member-add-learner, parameters: {promote: false}, at: 2s, for: 500ms}]
                """);
        Path run = directory.resolve("run");

        int exit = Cli.execute(
                new String[] {"run", scenario.toString(), "--out", run.toString()},
                new PrintWriter(out, true),
                new PrintWriter(out, true));

        assertThat(exit).as(out.toString()).isZero();
        assertThat(out.toString()).contains("1 backup restored", "2 faults, each with evidence");
        assertThat(run.resolve("history.jsonl")).content().containsPattern("\"v\\d\\.{98}\"");
        assertThat(run.resolve("nodes/n2.log")).isNotEmptyFile();
        assertThat(run.resolve("nodes/restored/files")).doesNotExist();
    }
}
