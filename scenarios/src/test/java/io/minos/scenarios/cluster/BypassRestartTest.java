package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.reports.Caveats;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example's n2 passes requests on to the address that it is given for n1. Here that is n1's real one. */
@Timeout(240)
@Tag("programs")
class BypassRestartTest {
    private static final String EXAMPLE =
            Manual.ROOT.resolve("examples/http-store").toAbsolutePath().toString();

    @TempDir
    Path directory;

    @BeforeEach
    void namespaces_and_python_are_there() {
        NamespacePrivileges.missing().ifPresent(Assumptions::abort);
        NamespacePrivileges.missingTool("python3:python3", "setpriv:util-linux").ifPresent(Assumptions::abort);
    }

    /** Returns the arguments of a run whose nodes listen at one host and seek n1 at another; $2 is their own. */
    private List<String> run(String listens, String seeksN1) throws IOException {
        Files.writeString(
                directory.resolve("node.sh"), """
                [ "$1" != n1 ] || echo "SEEKS:$4" >n1.address
                # The file of the first start names another network.
                until grep -qs "^$(echo SEEKS | cut -d. -f1)" n1.address; do sleep 0.05; done
                exec python3 "$6/store.py" --name "$1" --host LISTENS --port "$3" --peer-port "$4" \\
                  --cluster "n1=$(cat n1.address)" --data "$5"
                """.replace("LISTENS", listens).replace("SEEKS", seeksN1));
        Path scenario = Files.writeString(directory.resolve("store.yaml"), """
                name: store
                cluster:
                  nodes: 2
                  start: sh node.sh {name} {host} {port} {peer-port} {data} 'EXAMPLE'
                  adapter: python3 'EXAMPLE/adapter.py' {host} {port}
                workloads: [{kind: register}]
                concurrency: 4
                rate: 50
                duration: 2s
                faults: [{kind: partition, target: n2, at: 300ms, for: 1s}]
                """.replace("EXAMPLE", EXAMPLE));
        Path out = directory.resolve("it's a run");
        return new ArrayList<>(List.of("run", scenario.toString(), "--out", out.toString()));
    }

    @Test
    void without_privileges_a_store_that_bypasses_the_proxies_is_cut_in_namespaces() throws Exception {
        List<String> command = new ArrayList<>(
                NamespacePrivileges.areHeld()
                        ? List.of("setpriv", "--bounding-set=-net_admin,-sys_admin", "--inh-caps=-all")
                        : List.of());
        List<String> trial = new ArrayList<>(command);
        trial.addAll(NamespacePrivileges.granting(List.of("true")));
        assumeTrue(catchThrowable(() -> Exec.of(trial).output()) == null, "needs user namespaces");
        command.addAll(JavaCommand.of(
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(run("$2", "$2"));
        Path said = directory.resolve("said");

        Process minos = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            assertThat(minos.waitFor(200, TimeUnit.SECONDS)).isTrue();
        } finally {
            minos.destroy();
        }

        assertThat(said).content().contains("The nodes bypass the proxies", "Starting again in network namespaces");
        Judgement judgement = JudgementFile.read(directory.resolve("it's a run/result.json"));
        assertThat(minos.exitValue()).isEqualTo(judgement.verdict().exitCode());
        assertThat(judgement.faults()).hasSize(1).allMatch(Judgement.FaultRecord::effective);
        assertThat(judgement.run()).containsKey(Caveats.BYPASS);
    }

    @Test
    void a_node_that_seeks_its_peer_on_the_loopback_of_its_namespace_is_named() throws IOException {
        List<String> arguments = run("$2", "127.0.0.1");
        arguments.addAll(List.of("--hosts", "namespaces"));
        var out = new StringWriter();

        int exit = Cli.execute(arguments.toArray(String[]::new), new PrintWriter(out), new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains("n2 dials the port of another node at 127.0.0.1");
    }

    @Test
    void a_node_that_listens_on_the_loopback_of_its_namespace_is_named() throws IOException {
        var out = new StringWriter();

        int exit = Cli.execute(
                run("127.0.0.1", "127.0.0.1").toArray(String[]::new), new PrintWriter(out), new PrintWriter(out));

        assertThat(exit).as(out.toString()).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains("The nodes bypass the proxies", "n1 listens at 127.0.0.1:", "{host}");
    }
}
