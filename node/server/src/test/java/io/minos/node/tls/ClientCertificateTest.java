package io.minos.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.config.Invocation;
import io.minos.node.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientCertificateTest {
    private static final int DEADLINE_MILLIS = 20_000;

    @Test
    void a_peer_dials_with_its_client_certificate_and_rereads_it(@TempDir Path dir) throws Exception {
        var authority = new Authority("ca");
        authority.issue("server", "127.0.0.1").writeTo(dir.resolve("cert"), dir.resolve("key"));
        authority.issue("client").writeTo(dir.resolve("client-cert"), dir.resolve("client-key"));
        authority.writeTo(dir.resolve("trusted-ca"));
        List<String> flags = Stream.concat(
                        Stream.of("--listen-peer-urls=https://127.0.0.1:1"),
                        Stream.of("cert", "key", "client-cert", "client-key", "trusted-ca")
                                .map(name -> "--peer-" + name + "-file=" + dir.resolve(name)))
                .toList();
        Tls tls = Tls.open(
                ((Invocation.Run) NodeConfig.parse(flags, Map.of())).config().peerTls(), dir, List.of());

        SSLSession session = accept(tls.context());
        assertThat(session.getLocalPrincipal().getName()).isEqualTo("CN=server");
        assertThat(session.getPeerPrincipal().getName()).isEqualTo("CN=client");

        authority.issue("renewed").writeTo(dir.resolve("client-cert"), dir.resolve("client-key"));
        assertThat(accept(tls.context()).getPeerPrincipal().getName()).isEqualTo("CN=renewed");
    }

    private static SSLSession accept(SSLContext context) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var listener = context.getServerSocketFactory().createServerSocket(0, 1, loopback);
                var client = (SSLSocket) context.getSocketFactory().createSocket(loopback, listener.getLocalPort());
                var server = (SSLSocket) listener.accept()) {
            client.setSoTimeout(DEADLINE_MILLIS);
            server.setSoTimeout(DEADLINE_MILLIS);
            server.setNeedClientAuth(true);
            var dialing = CompletableFuture.runAsync(
                    client::getSession, Thread.ofPlatform().daemon()::start);
            server.startHandshake();
            dialing.join();
            client.shutdownOutput(); // Closing waits for the other side's close_notify.
            return server.getSession();
        }
    }
}
