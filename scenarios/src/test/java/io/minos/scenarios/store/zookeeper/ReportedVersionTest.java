package io.minos.scenarios.store.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** An image's tag may say nothing, so the server's response to {@code srvr} decides whether it can be tested. */
class ReportedVersionTest {
    private volatile String version = "3.5.10-3e1a3d4, built on 05/29/2022 16:59 GMT";

    @Test
    void a_server_before_3_6_1_is_refused() throws IOException {
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            new Thread(new FutureTask<>(() -> answer(listener))).start();
            var address = (InetSocketAddress) listener.getLocalSocketAddress();
            var place = new NodePlace(
                    "n1",
                    Path.of("/data"),
                    List.of(address),
                    address,
                    Map.of("n1", List.of(address)),
                    OptionalLong.empty());
            try (var nodes = new ZooKeeperNodes(List.of(place), node -> true)) {
                assertThat(Awaitility.await()
                                .atMost(Duration.ofSeconds(30))
                                .until(() -> nodes.diagnose("n1"), Optional::isPresent)
                                .orElseThrow())
                        .contains("3.5.10", "too old");

                version = "3.6.1--104dcb3, built on 04/21/2020 15:01 GMT";
                assertThat(nodes.diagnose("n1")).isEmpty();
            }
        }
    }

    private Void answer(ServerSocket listener) throws IOException {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.getInputStream().readNBytes("srvr".length());
                client.getOutputStream().write(("Zookeeper version: " + version + "\n").getBytes(US_ASCII));
            }
        }
        return null;
    }
}
