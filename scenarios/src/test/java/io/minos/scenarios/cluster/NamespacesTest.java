package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line against an etcd with a network of its own. Skipped unless root may make them. */
@Timeout(150)
@Tag("programs")
class NamespacesTest {
    private final StringWriter out = new StringWriter();

    @TempDir
    Path directory;

    @Test
    void a_run_in_a_network_namespace_is_valid_and_leaves_no_data() throws Exception {
        StoreRuns.assumeInstalled("etcd");
        StoreRuns.assumeNamespaces();
        Path scenario = Files.writeString(directory.resolve("inside.yaml"), """
                name: inside
                cluster: {target: etcd, hosts: namespaces, nodes: 1}
                workloads: [{kind: register}]
                duration: 3s
                faults: [{kind: kill, target: n1, at: 1s, for: 200ms}]
                """);
        int exit = Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--seed",
                    "4",
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out, true),
                new PrintWriter(out, true));

        assertThat(exit).as(out.toString()).isZero();
        Judgement judgement = JudgementFile.read(directory.resolve("run/result.json"));
        assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.faults()).hasSize(1).allMatch(Judgement.FaultRecord::effective);
        assertThat(directory.resolve("run/nodes/disks")).doesNotExist();
    }
}
