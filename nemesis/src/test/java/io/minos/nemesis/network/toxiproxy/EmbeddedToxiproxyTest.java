package io.minos.nemesis.network.toxiproxy;

import io.minos.nemesis.testkit.EmbeddedToxiproxy;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

final class EmbeddedToxiproxyTest extends ToxiproxyContract {
    private static EmbeddedToxiproxy server;

    @BeforeAll
    static void start() throws IOException {
        server = new EmbeddedToxiproxy(1);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    URI uri() {
        return server.uri();
    }
}
