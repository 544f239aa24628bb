package io.minos.nemesis.network.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A connection in memory must behave as one through the kernel does, so each test runs against both. */
@Timeout(60)
final class PipeEndTest {
    enum Kind {
        MEMORY,
        SOCKET
    }

    private final EventLoop loop = new EventLoop("dialer");
    private final EventLoop otherLoop = new EventLoop("listener");

    PipeEndTest() throws IOException {}

    @AfterEach
    void close() {
        loop.close();
        otherLoop.close();
    }

    /** One end of the connection, and all that it reads. */
    private static final class End implements Wire.Reader {
        private final EventLoop loop;
        private final Wire wire;
        private final ByteArrayOutputStream read = new ByteArrayOutputStream();
        private final CompletableFuture<String> ending = new CompletableFuture<>();

        End(EventLoop loop, Wire wire) {
            this.loop = loop;
            this.wire = wire;
            wire.readBy(this);
        }

        @Override
        public void received(byte[] bytes) {
            read.writeBytes(bytes);
        }

        @Override
        public void sourceEnded() {
            end("end");
        }

        @Override
        public void sourceBroke() {
            end("reset");
        }

        private void end(String how) {
            ending.complete(how);
            if (!wire.closed()) {
                wire.wantRead(false);
            }
        }

        void does(Consumer<Wire> action) throws IOException {
            loop.call(() -> {
                action.accept(wire);
                return true;
            });
        }

        void sends(String text) throws IOException {
            does(own -> own.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))));
        }

        String readsAll() throws Exception {
            does(own -> own.wantRead(true));
            String how = ending.get(30, TimeUnit.SECONDS);
            return read.toString(StandardCharsets.UTF_8) + "<" + how + ">";
        }
    }

    private record Ends(End dialer, End dialed) {}

    private Ends connect(Kind kind) throws Exception {
        EventLoop listening = kind == Kind.MEMORY ? loop : otherLoop;
        var dialer = new CompletableFuture<End>();
        var dialed = new CompletableFuture<End>();
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InetSocketAddress address = listening.call(() -> listening
                .listen(any, wire -> dialed.complete(new End(listening, wire)))
                .address());
        loop.run(() ->
                loop.connect(address, wire -> dialer.complete(new End(loop, wire)), dialer::completeExceptionally));
        Ends ends = new Ends(dialer.get(30, TimeUnit.SECONDS), dialed.get(30, TimeUnit.SECONDS));
        assertThat(ends.dialer.wire.local().equals(address)).as("in memory").isEqualTo(kind == Kind.MEMORY);
        return ends;
    }

    @ParameterizedTest
    @EnumSource
    void a_response_still_comes_after_the_dialer_has_sent_its_end(Kind kind) throws Exception {
        Ends ends = connect(kind);
        ends.dialer.sends("request");
        ends.dialer.does(Wire::shutdownOutput);
        assertThat(ends.dialed.readsAll()).isEqualTo("request<end>");

        ends.dialed.sends("response");
        ends.dialed.does(Wire::close);
        assertThat(ends.dialer.readsAll()).isEqualTo("response<end>");
    }

    @ParameterizedTest
    @EnumSource
    void what_has_arrived_is_read_before_a_reset(Kind kind) throws Exception {
        Ends ends = connect(kind);
        ends.dialer.sends("last");
        ends.dialer.does(Wire::resetOnClose);
        ends.dialer.does(Wire::close);

        assertThat(ends.dialed.readsAll()).isEqualTo("last<reset>");
    }

    @ParameterizedTest
    @EnumSource
    void closing_with_unread_bytes_resets_the_connection(Kind kind) throws Exception {
        Ends ends = connect(kind);
        ends.dialer.sends("unread");
        ends.dialed.does(Wire::close);

        // A socket whose bytes are still on their way at the close sees a plain end.
        assertThat(ends.dialer.readsAll()).isIn(kind == Kind.MEMORY ? List.of("<reset>") : List.of("<reset>", "<end>"));
    }

    @ParameterizedTest
    @EnumSource
    void writes_to_a_closed_end_fail_from_the_second_on(Kind kind) throws Exception {
        Ends ends = connect(kind);
        ends.dialed.does(Wire::close);
        assertThat(ends.dialer.readsAll()).isEqualTo("<end>");

        ends.dialer.sends("lost");
        assertThat(loop.call(ends.dialer.wire::closed)).isFalse();
        while (!loop.call(ends.dialer.wire::closed)) {
            ends.dialer.sends("fails");
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_writer_waits_for_the_reader_and_nothing_is_lost(Kind kind) throws Exception {
        Ends ends = connect(kind);
        byte[] sent = new byte[20_000_000];
        new Random(5).nextBytes(sent);
        ends.dialer.does(wire -> wire.write(ByteBuffer.wrap(sent)));
        assertThat(loop.call(ends.dialer.wire::idle)).isFalse();

        ends.dialed.does(wire -> wire.wantRead(true));
        while (!loop.call(ends.dialer.wire::idle)) {
            Thread.sleep(1);
        }
        ends.dialer.does(Wire::close);

        assertThat(ends.dialed.ending.get(30, TimeUnit.SECONDS)).isEqualTo("end");
        assertThat(Arrays.mismatch(ends.dialed.read.toByteArray(), sent)).isEqualTo(-1);
    }
}
