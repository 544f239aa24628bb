package io.minos.nemesis.network.toxiproxy;

import io.minos.nemesis.testkit.RealToxiproxy;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Keeps the contract honest: what it says of Toxiproxy is true of Toxiproxy. */
@Tag("programs")
final class RealToxiproxyTest extends ToxiproxyContract {
    private static @Nullable RealToxiproxy server;

    @BeforeAll
    static void start() throws Exception {
        server = RealToxiproxy.startOrSkip();
    }

    @AfterAll
    static void stop() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @Override
    URI uri() {
        return server.uri();
    }
}
