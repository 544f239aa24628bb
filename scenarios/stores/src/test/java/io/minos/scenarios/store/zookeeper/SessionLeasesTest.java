package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.client.CallFailedException;
import io.minos.scenarios.store.PrefixWatch;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("programs")
class SessionLeasesTest {
    private static final int WAIT_MILLIS = 20_000;
    private static final int EXPIRED = 0;

    private long nowNanos;
    private final SessionLeases leases = new SessionLeases(() -> nowNanos);

    @Test
    void a_keep_alive_reports_that_an_overdue_session_has_expired() throws IOException {
        answer(new LeaseAction.Grant(1, 3_600), 3_600_000);
        nowNanos += Duration.ofSeconds(3_601).toNanos();

        assertThat(answer(new LeaseAction.KeepAlive(1), EXPIRED)).isEqualTo(new LeaseAction.KeepAlive(1, 0L));
    }

    @Test
    void an_early_expiry_is_only_an_error() throws IOException {
        answer(new LeaseAction.Grant(1, 3_600), 3_600_000);

        assertThatThrownBy(() -> answer(new LeaseAction.KeepAlive(1), EXPIRED))
                .hasCauseInstanceOf(CallFailedException.class);
    }

    /** Sends the request to a server that answers the handshake with this session timeout. */
    private Action answer(LeaseAction request, int timeoutMillis) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(WAIT_MILLIS);
            var address = (InetSocketAddress) server.getLocalSocketAddress();
            var answer = CompletableFuture.supplyAsync(
                    () -> leases.answer(request, address, Duration.ofMillis(WAIT_MILLIS)), PrefixWatch::inBackground);
            try (Socket client = server.accept()) {
                client.setSoTimeout(WAIT_MILLIS);
                var handshake = new DataInputStream(client.getInputStream());
                handshake.skipNBytes(handshake.readInt());
                client.getOutputStream()
                        .write(ByteBuffer.allocate(25)
                                .putInt(21)
                                .putInt(0)
                                .putInt(timeoutMillis)
                                .putLong(7)
                                .array());
                return answer.join().told();
            }
        }
    }
}
