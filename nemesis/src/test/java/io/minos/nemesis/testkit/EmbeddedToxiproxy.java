package io.minos.nemesis.testkit;

import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.URI;
import java.util.SplittableRandom;

/** A {@link ToxiproxyServer} on an event loop of its own. */
public final class EmbeddedToxiproxy implements AutoCloseable {
    private final EventLoop loop;
    private final ToxiproxyServer server;

    public EmbeddedToxiproxy(long seed) throws IOException {
        loop = new EventLoop("toxiproxy");
        server = ToxiproxyServer.start(loop, new SplittableRandom(seed));
    }

    public URI uri() {
        return server.uri();
    }

    @Override
    public void close() {
        try (loop) {
            server.close();
        }
    }
}
