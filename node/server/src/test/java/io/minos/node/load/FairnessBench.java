package io.minos.node.load;

import io.minos.nemesis.network.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Measures a good client's latency beside each {@link BadClient}. The arguments are the command of a server that takes
 * etcd's flags, and {@code -Dbad=REGEX} selects some of the bad clients.
 */
public final class FairnessBench {
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("seconds", 5));

    private FairnessBench() {}

    public static void main(String[] server) throws Exception {
        int port = Ports.free();
        int peerPort = Ports.free();
        String peer = "http://127.0.0.1:" + peerPort;
        Path directory = Files.createTempDirectory("minos-fairness");
        List<String> command = new ArrayList<>(List.of(server));
        command.addAll(List.of("--name=n0", "--data-dir=" + directory.resolve("data"), "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer, "--initial-cluster=n0=" + peer,
                "--listen-client-urls=http://127.0.0.1:" + port, "--advertise-client-urls=http://127.0.0.1:" + port));
        Process process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile()).start();
        System.out.println("The server's data and log are in " + directory);
        try (var good = new GoodClient(port)) {
            good.storeBulk();
            good.latencies(TIME.multipliedBy(2));
            report("alone", good, process);
            for (int attacked : List.of(port, peerPort)) {
                for (BadClient bad : attacked == port ? EnumSet.allOf(BadClient.class) : BadClient.ofPeerPort()) {
                    String name = bad + (attacked == port ? "" : " at the peer port");
                    if (!name.matches(System.getProperty("bad", ".*"))) continue;
                    Future<?> misbehaving;
                    try (var raw = new RawClient(attacked)) {
                        misbehaving = bad.start(raw);
                        report(name, good, process);
                    }
                    misbehaving.get(20, TimeUnit.SECONDS);
                    good.latencies(Duration.ofSeconds(1));
                }
            }
            report("alone", good, process);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void report(String name, GoodClient good, Process server) throws Exception {
        long[] nanos = good.latencies(TIME);
        long residentPages = Long.parseLong(
                Files.readString(Path.of("/proc/" + server.pid() + "/statm")).split(" ", -1)[1]);
        System.out.printf(Locale.ROOT, "%-36s %5d requests, p99 %7.1f ms, longest %7.1f ms, resident %5d MiB%n", name,
                nanos.length, nanos[nanos.length * 99 / 100] / 1e6, nanos[nanos.length - 1] / 1e6, residentPages >> 8);
    }
}
