package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.process.ProcFs;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes behind prefixes of commands: an ssh server of the test's own, and stand-ins for docker and kubectl that write down what they are told. */
@Timeout(100)
@Tag("programs")
class OtherHostsTest {
    private static final String STAND_IN = """
            #!/bin/sh
            echo "$1 $2 $3 $4" >>"$0.told"
            echo 'Defaulted container "etcd" out of: etcd, debug' >&2; echo 'Last login: 42'
            [ "$2" = -i ] || exec </dev/null
            while [ "$1" != there ]; do shift; done
            shift; [ "$1" != -- ] || shift
            exec "$@"
            """;

    @TempDir
    Path directory;

    @Test
    void a_cluster_behind_ssh_docker_and_kubectl_is_killed_paused_and_started_again_and_leaves_nothing()
            throws Exception {
        try (var sshd = Sshd.start(directory.resolve("sshd"))) {
            var hosts = new Hosts(List.of(
                    place(sshd.prefix()),
                    place(standIn("docker") + " exec there"),
                    place(standIn("kubectl") + " exec there --")));
            try (var cluster = cluster(hosts);
                    var history =
                            HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
                cluster.start(history, new ProcessIds());
                Nemesis nemesis = cluster.nemesis(history, new SplittableRandom(1));
                for (String node : cluster.nodes()) {
                    assertThat(ProcFs.describe(cluster.capabilities().pid(node).orElseThrow()))
                            .startsWith("etcd");
                }

                heal(nemesis, nemesis.inject(FaultSpec.of(FaultKind.KILL, new Target.Named(List.of("n1", "n2")))));
                heal(nemesis, nemesis.inject(FaultSpec.of(FaultKind.PAUSE, new Target.Named(List.of("n1", "n3")))));
                cluster.stop();
                cluster.keepData();
            }
        }
        assertThat(directory.resolve("nodes/n1.data/member")).isDirectory();
        assertThat(directory.resolve("there")).isEmptyDirectory();
        assertThat(directory.resolve("docker.told")).content().contains("exec -i there");
        assertThat(directory.resolve("kubectl.told")).content().contains("exec -i there --");
    }

    private static void heal(Nemesis nemesis, ActiveFault fault) {
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
    }

    @Test
    void a_host_that_passes_no_input_on_or_has_not_the_program_is_complained_of_before_anything_starts()
            throws Exception {
        Path deaf = Files.writeString(directory.resolve("deaf"), "#!/bin/sh\nexec \"$@\" </dev/null\n");
        assertThat(deaf.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(() -> cluster(new Hosts(List.of(place(deaf.toString())))))
                .hasMessageStartingWith("n1 (" + deaf + "): it passes no input on");
        assertThatThrownBy(() -> cluster(new Hosts(List.of(place("env"), place("env PATH=/bin:/nowhere false")))))
                .hasMessageStartingWith("n2 (env PATH=/bin:/nowhere false): ");
    }

    @Test
    void hosts_that_share_an_address_cannot_be_partitioned() throws Exception {
        var hosts = new Hosts(List.of(place("env"), place("env")));

        assertThatThrownBy(() -> cluster(hosts, FaultKind.PARTITION)).hasMessageContaining("an address of its own");
    }

    private Hosts.Place place(String prefix) throws IOException {
        return new Hosts.Place(
                prefix,
                Optional.of("127.0.0.1"),
                Files.createDirectories(directory.resolve("there")).toString());
    }

    private Path standIn(String name) throws IOException {
        Path program = Files.writeString(directory.resolve(name), STAND_IN);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program;
    }

    private ManagedCluster cluster(Hosts hosts, FaultKind... faults) throws IOException {
        StoreRuns.assumeInstalled("etcd");
        var plan = new Scenario.Cluster(
                StoreTarget.parse("etcd"), hosts.places().size(), Map.of(), 192 << 20, Optional.of(hosts));
        return new ManagedCluster(new ClusterSpec(
                Stores.program("etcd"),
                plan,
                directory.resolve("nodes"),
                Optional.empty(),
                new SplittableRandom(1),
                Set.of(faults),
                false));
    }
}
