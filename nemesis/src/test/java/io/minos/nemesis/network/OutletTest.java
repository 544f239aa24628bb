package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.testkit.TcpClient;
import io.minos.nemesis.testkit.TcpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class OutletTest {
    @Test
    void while_it_refuses_it_closes_connections_that_are_open_and_those_that_are_new() throws Exception {
        try (var loop = new EventLoop("outlet-test");
                TcpServer node = TcpServer.echo()) {
            Outlet outlet = loop.call(
                    () -> new Outlet(loop, port -> node.address(), new Meter(), new Probes(loop), wire -> {}));
            for (int turn = 0; turn < 2; turn++) {
                try (var open = new TcpClient(outlet.address())) {
                    open.send(Outlet.header(0).array());
                    assertThat(open.ask("hello")).isEqualTo("hello");
                    refuse(loop, outlet, true);
                    assertThat(open.end()).isEqualTo("end");
                }
                try (var refused = new TcpClient(outlet.address())) {
                    assertThat(refused.end()).isEqualTo("end");
                }
                refuse(loop, outlet, false);
            }
        }
    }

    private static void refuse(EventLoop loop, Outlet outlet, boolean refused) throws IOException {
        loop.call(() -> {
            outlet.refuse(refused);
            return true;
        });
    }

    @Test
    void a_node_that_is_about_to_listen_hears_who_dialed_before() throws Exception {
        var node = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
        var loop = new EventLoop("outlet-test");
        try {
            Outlet outlet = loop.call(() -> new Outlet(loop, port -> node, new Meter(), new Probes(loop), wire -> {}));
            try (Socket dialer =
                    new Socket(outlet.address().getAddress(), outlet.address().getPort())) {
                dialer.getOutputStream().write(Outlet.header(0).array());
                dialer.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
                for (int pass = 0; pass < 3; pass++) {
                    loop.call(() -> true); // by now it has dialed in vain
                }
                try (ServerSocket late = new ServerSocket(node.getPort(), 1, node.getAddress());
                        Socket heard = late.accept()) {
                    assertThat(heard.getInputStream().readNBytes(5))
                            .asString(StandardCharsets.US_ASCII)
                            .isEqualTo("hello");
                }
            }
        } finally {
            loop.close();
        }
    }
}
