package io.minos.nemesis.testkit;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.minos.nemesis.disk.Ballast;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Interference;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The nemesis's means in the language of this JVM; prints a line for each that works. Argument: a small disk. */
public final class Abroad {
    private static final List<Way> WAYS = Way.between(List.of("n1"), List.of("n2"));

    private Abroad() {}

    public static void main(String[] args) throws Exception {
        Ballast ballast = Ballast.load(Path.of(args[0]), 0);
        ballast.refusal().ifPresent(refusal -> System.out.println("full"));
        ballast.release();
        cutAndHeal();
        takePort();
        System.exit(0);
    }

    private static void cutAndHeal() throws IOException {
        // Nobody listens there: probes end before the nodes.
        InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        try (Fabric fabric = Fabric.embedded(
                List.of(new NodeAddress("n1", nowhere, nowhere), new NodeAddress("n2", nowhere, nowhere)),
                Map::of,
                new SplittableRandom(1))) {
            Interference cut = fabric.interference("cut", WAYS);
            cut.blackhole();
            boolean wasCut =
                    fabric.probe(WAYS, Duration.ofMillis(200)).stream().noneMatch(passage -> passage.arrived());
            cut.lift();
            boolean isHealed =
                    fabric.probe(WAYS, Duration.ofSeconds(20)).stream().allMatch(passage -> passage.returned());
            System.out.println(wasCut && isHealed ? "cut and healed" : "cut " + wasCut + ", healed " + isHealed);
        }
    }

    private static void takePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EmbeddedToxiproxy server = new EmbeddedToxiproxy(1)) {
            new ToxiproxyClient(server.uri().getHost(), server.uri().getPort())
                    .createProxy("p", "127.0.0.1:" + taken.getLocalPort(), "127.0.0.1:1");
        } catch (IOException e) {
            System.out.println(e.getMessage().contains("address already in use") ? "taken" : e.getMessage());
        }
    }
}
