package io.minos.node.load;

import io.grpc.StatusRuntimeException;
import io.minos.nemesis.network.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures a good client's latency alone and then beside a {@link BadClient}, on a fresh server for each of them. The
 * arguments are the command of a server that takes etcd's flags. {@code -Dbad=REGEX} selects some of the bad clients,
 * and {@code -Dwarm} and {@code -Dseconds} give the seconds of the warm-up and of each measurement.
 */
public final class FairnessBench {
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("warm", 5));
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("seconds", 4));

    private FairnessBench() {}

    public static void main(String[] server) throws Exception {
        measure("(warms this process)", server, BadClient.SLOW_STREAMS, false);
        for (BadClient bad : EnumSet.allOf(BadClient.class)) measureIfSelected(server, bad, false);
        for (BadClient bad : BadClient.ofPeerPort()) measureIfSelected(server, bad, true);
    }

    private static void measureIfSelected(String[] server, BadClient bad, boolean atPeerPort) throws Exception {
        String name = bad + (atPeerPort ? " at the peer port" : "");
        if (name.matches(System.getProperty("bad", ".*"))) measure(name, server, bad, atPeerPort);
    }

    private static void measure(String name, String[] server, BadClient bad, boolean atPeerPort) throws Exception {
        int port = Ports.free();
        int peerPort = Ports.free();
        Path directory = Files.createTempDirectory("minos-fairness");
        Process process = start(server, directory, port, peerPort);
        try (var good = new GoodClient(port)) {
            good.storeBulk();
            good.latencies(WARM_UP);
            long[] alone = good.latencies(TIME);
            Future<?> misbehaving;
            try (var raw = new RawClient(atPeerPort ? peerPort : port)) {
                misbehaving = bad.start(raw);
                report(name, alone, good.latencies(TIME), process);
            }
            misbehaving.get(20, TimeUnit.SECONDS);
        } catch (StatusRuntimeException unanswered) {
            System.out.printf("%-36s %s; see %s%n", name, unanswered.getMessage(), directory);
            return;
        } finally {
            process.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }

    private static Process start(String[] server, Path directory, int port, int peerPort) throws IOException {
        String peer = "http://127.0.0.1:" + peerPort;
        List<String> command = new ArrayList<>(List.of(server));
        command.addAll(List.of(
                "--name=n0",
                "--data-dir=" + directory.resolve("data"),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=n0=" + peer,
                "--listen-client-urls=http://127.0.0.1:" + port,
                "--advertise-client-urls=http://127.0.0.1:" + port));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private static void report(String name, long[] alone, long[] beside, Process server) throws IOException {
        long residentPages = Long.parseLong(
                Files.readString(Path.of("/proc/" + server.pid() + "/statm")).split(" ", -1)[1]);
        System.out.printf(
                Locale.ROOT,
                "%-36s p99 %5.1f ms alone, %7.1f ms beside it (%6.1f times), %5d requests,"
                        + " longest %7.1f ms, resident %5d MiB%n",
                name,
                p99Millis(alone),
                p99Millis(beside),
                p99Millis(beside) / p99Millis(alone),
                beside.length,
                beside[beside.length - 1] / 1e6,
                residentPages >> 8);
    }

    private static double p99Millis(long[] sortedNanos) {
        return sortedNanos[sortedNanos.length * 99 / 100] / 1e6;
    }
}
