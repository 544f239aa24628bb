package io.minos.node.front;

import io.minos.node.config.ClientConnections;
import io.minos.node.front.port.ClientPort;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Starts a client port without a node behind it. */
final class Fronts {
    private Fronts() {}

    static Front.Options cleartext(
            List<URI> clientUrls, List<URI> metricsUrls, int requestBytesMax, Duration electionTimeout) {
        return new Front.Options(
                clientUrls, metricsUrls, requestBytesMax, electionTimeout, ClientConnections.DEFAULT, Optional.empty());
    }

    /** Returns a front that serves, without the v2 API. */
    static Front start(Front.Options options, Backend backend) throws IOException {
        Front front = ClientPort.bind(options, backend, Optional.empty(), List.of());
        front.serve();
        return front;
    }
}
