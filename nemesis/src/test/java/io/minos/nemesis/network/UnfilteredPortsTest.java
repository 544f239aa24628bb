package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.testkit.TcpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This machine stands for the shared hosts of two nodes. */
@Timeout(60)
final class UnfilteredPortsTest {
    private static HostedNode node(String name, int port) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new HostedNode(new NodeAddress(name, address, address), Host.HERE);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void a_connection_is_a_bypass_unless_it_uses_a_port_that_minos_gave(boolean given, int bypasses) throws Exception {
        try (TcpServer n1 = TcpServer.echo()) {
            int port = n1.address().getPort();
            Process n2 = new ProcessBuilder(
                            "setsid",
                            "bash",
                            "-c",
                            "exec 3<>/dev/tcp/127.0.0.1/" + port + "; echo connected; read -r _")
                    .start();
            try (var hosts = new HostNetwork(List.of(node("n1", given ? port : 1), node("n2", 2)), "test");
                    BypassWatch watch =
                            hosts.watchForBypass(List.of(new Way("n1", "n2")), () -> Map.of("n2", n2.pid()))) {
                assertThat(n2.inputReader().readLine()).isEqualTo("connected");

                assertThat(watch.look())
                        .hasSize(bypasses)
                        .allMatch(bypass ->
                                bypass.startsWith("n1 reaches n2 on the direct connection 127.0.0.1:" + port));
            } finally {
                n2.destroyForcibly();
            }
        }
    }
}
