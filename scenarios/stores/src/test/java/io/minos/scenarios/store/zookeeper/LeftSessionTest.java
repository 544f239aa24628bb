package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that stays connected renews its session, so the keys of a lease would outlive it through no fault of the store. */
@Tag("programs")
class LeftSessionTest {
    private static final int ATTEMPTS = 200;
    private static final int HOUR_MILLIS = 3_600_000;
    /** Its length, the protocol's version, the timeout, the session's id, an empty password, and "not read-only". */
    private static final byte[] CONNECTED = ByteBuffer.allocate(25)
            .putInt(21)
            .putInt(0)
            .putInt(HOUR_MILLIS)
            .putLong(7)
            .putInt(0)
            .array();

    @Test
    void a_session_that_is_left_just_as_its_server_answers_disconnects() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(20_000);
            for (int i = 0; i < ATTEMPTS; i++) {
                var session = new Session(
                        (InetSocketAddress) server.getLocalSocketAddress(), Session.Identity.ofNew(HOUR_MILLIS));
                try (Socket client = server.accept()) {
                    client.setSoTimeout(20_000);
                    var requests = new DataInputStream(client.getInputStream());
                    requests.skipNBytes(requests.readInt());
                    session.leave();
                    assertThatNoException().as("attempt " + i).isThrownBy(() -> answerAndAwaitEnd(client));
                }
            }
        }
    }

    private static void answerAndAwaitEnd(Socket client) throws IOException {
        try {
            client.getOutputStream().write(CONNECTED);
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            // That is how ZooKeeper's client closes. A timeout is another type of exception.
        }
    }
}
