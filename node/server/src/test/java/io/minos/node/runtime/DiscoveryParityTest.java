package io.minos.node.runtime;

import static io.minos.node.runtime.ServerProcesses.ETCD;
import static io.minos.node.runtime.ServerProcesses.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.Ports;
import io.minos.node.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** etcd and the node form a cluster by the same discovery URL, each with the other as the discovery service. */
@Tag("programs")
@Timeout(300)
class DiscoveryParityTest {
    private static final int LATECOMER = 3;
    private static final int SERVICE = 4;

    @TempDir
    private Path dir;

    private List<Integer> ports = List.of();

    @Test
    void three_members_form_the_same_cluster_and_a_fourth_becomes_its_proxy() throws Exception {
        ServerProcesses.require("etcd");
        ServerProcesses.require("etcdctl");
        ports = Ports.free(10);
        List<String> expected = transcript(ETCD, NODE);
        assertThat(transcript(NODE, ETCD)).isEqualTo(expected);
    }

    private List<String> transcript(List<String> server, List<String> service) throws Exception {
        try (var run = new ServerProcesses(dir, List.of())) {
            run.start(service, "service", flags(SERVICE));
            run.members(client(SERVICE), 1);
            assertThat(run.etcdctl(2, client(SERVICE), "set /token/_config/size 3"))
                    .isEqualTo("0 3\n");
            String discovery = " --discovery=" + client(SERVICE) + "/v2/keys/token";
            for (int i = 0; i < 3; i++) {
                run.start(server, "n" + i, flags(i) + discovery);
            }
            List<String> seen = new ArrayList<>(List.of(run.members(client(0), 3)));
            seen.add(run.etcdctl(2, client(SERVICE), "ls --sort /token"));
            assertThat(run.etcdctl(3, client(1), "put k v")).isEqualTo("0 OK\n");

            run.start(server, "late", flags(LATECOMER) + discovery + " --discovery-fallback=exit");
            seen.add("exit " + run.exitCode("late"));
            assertThat(run.log("late")).contains("discovery: cluster is full");
            run.start(server, "proxy", flags(LATECOMER) + discovery);
            run.awaitLog("proxy", "v2 proxy started listening");
            assertThat(run.etcdctl(2, client(LATECOMER), "set /k proxied")).isEqualTo("0 proxied\n");
            seen.add(Files.readString(run.dataDir("proxy").resolve("proxy/cluster")));

            run.kill("n2");
            run.start(server, "wiped", flags(2) + discovery + " --name=n2");
            seen.add("exit " + run.exitCode("wiped"));
            assertThat(run.log("wiped")).contains("has previously registered with discovery service token");

            run.kill("service");
            run.start(server, "n2", flags(2) + discovery);
            seen.add(run.members(client(2), 3));
            Eventually.await().until(() -> run.etcdctl(3, client(2), "get k"), "0 k\nv\n"::equals);
            return seen;
        }
    }

    private String client(int number) {
        return "http://127.0.0.1:" + ports.get(2 * number);
    }

    private String flags(int number) {
        String peer = "http://127.0.0.1:" + ports.get(2 * number + 1);
        return "--enable-v2 --listen-client-urls=" + client(number) + " --advertise-client-urls=" + client(number)
                + " --listen-peer-urls=" + peer + " --initial-advertise-peer-urls=" + peer;
    }
}
