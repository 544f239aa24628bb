package io.minos.scenarios.launch;

import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Ports;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uses a second processor, while a run is still being planned, for work that its cluster would have to wait for. */
public final class Preloading {
    /** The caller's thread initialises logging here. SLF4J complains if another thread logs meanwhile. */
    private static final Logger log = LoggerFactory.getLogger(Preloading.class);

    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private Preloading() {}

    /** Opens and closes a network without traffic, because the first one in a JVM takes far longer than the next. */
    public static void network() {
        if (!BEGUN.getAndSet(true)) {
            Daemons.start("preload-network", Preloading::openNetwork);
        }
    }

    private static void openNetwork() {
        try {
            var unused = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
            Fabric.embedded(List.of(new NodeAddress("n1", List.of(unused), unused)), Map::of, new SplittableRandom(0))
                    .close();
        } catch (IOException | RuntimeException e) {
            log.debug("no network could be opened; the run will report why", e);
        }
    }

    /** Starts to hash the store's build, which the first line of a history names. */
    static void digest(StoreProgram program) {
        List<Path> files = program.files();
        Daemons.start("preload-digest", () -> Sha256.ofFiles(files));
    }
}
