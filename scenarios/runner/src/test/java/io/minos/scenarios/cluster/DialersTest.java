package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Exec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DialersTest {
    @Test
    void a_command_of_minos_reaches_a_node_at_its_advertised_address_and_a_stranger_does_not() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.start();
        var address = new NodeAddress("n1", List.of(node.getAddress()), node.getAddress());
        try (Fabric fabric = Fabric.embedded(List.of(address), new Dialers(Map::of), new SplittableRandom(1))) {
            InetSocketAddress gate = fabric.advertisedPeers("n1").getFirst();
            String child = "(exec 3<>/dev/tcp/$0/$1; printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; head -n 1 <&3); true";

            assertThat(Exec.ask(
                                    List.of(
                                            "bash",
                                            "-c",
                                            child,
                                            gate.getAddress().getHostAddress(),
                                            Integer.toString(gate.getPort())),
                                    Duration.ofMinutes(1))
                            .text())
                    .startsWith("HTTP/1.1 404");
            try (var stranger = new Socket(gate.getAddress(), gate.getPort())) {
                stranger.setSoTimeout(60_000);
                assertThat(stranger.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(fabric.droppedConnections()).isEqualTo(1);
        } finally {
            node.stop(0);
        }
    }
}
