package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.relay.EventLoop;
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
    void a_node_that_is_about_to_listen_hears_who_dialed_before() throws Exception {
        var node = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
        var loop = new EventLoop("outlet-test");
        try {
            Outlet outlet = loop.call(() -> new Outlet(loop, port -> node, new Meter(), new Probes(loop), wire -> {}));
            try (Socket dialer = new Socket(outlet.address().getAddress(), outlet.address().getPort())) {
                dialer.getOutputStream().write(Outlet.header(0).array());
                dialer.getOutputStream().write("hello".getBytes(StandardCharsets.US_ASCII));
                for (int pass = 0; pass < 3; pass++) {
                    loop.call(() -> true); // by now it has dialed in vain
                }
                try (ServerSocket late = new ServerSocket(node.getPort(), 1, node.getAddress()); Socket heard = late.accept()) {
                    assertThat(heard.getInputStream().readNBytes(5)).asString(StandardCharsets.US_ASCII).isEqualTo("hello");
                }
            }
        } finally {
            loop.close();
        }
    }
}
