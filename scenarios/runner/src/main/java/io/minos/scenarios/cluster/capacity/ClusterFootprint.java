package io.minos.scenarios.cluster.capacity;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.network.PortLedger;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Observes whether the only cluster of this JVM keeps to the ports and directories that Minos gave it, so that several
 * such clusters can run side by side. The thread that creates it must also create the cluster, and close it.
 */
public final class ClusterFootprint implements AutoCloseable {
    private static final long SAMPLE_MILLIS = 500;
    /** The columns of {@code /proc/net/unix} end with the inode and, for a socket with a name, that name. */
    private static final int UNIX_INODE = 6;
    /** The kernel chooses such a name, and never one that is taken; see unix(7). */
    private static final Pattern AUTOBOUND = Pattern.compile("@[0-9a-f]{5}");

    private final String run;
    private final PortLedger ledger = new PortLedger(List.of());
    private final Set<InetSocket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<String> objections = new ConcurrentSkipListSet<>();
    private final List<ProcessHandle> earlier =
            ProcessHandle.current().descendants().toList();
    private final Thread sampler;
    private volatile List<RecordedDisk> disks = List.of();
    private volatile Supplier<List<String>> hosts = List::of;

    public ClusterFootprint(Path run) {
        this.run = run.toAbsolutePath().normalize().toString();
        sampler = Daemons.start("footprint", () -> {
            while (Deadline.pause(SAMPLE_MILLIS)) sample();
        });
    }

    /** @param cluster has recorded disks, whose recorders see every file that a node writes */
    public void observe(Capabilities cluster) {
        disks = cluster.find(RecordedDisks.class).map(RecordedDisks::all).orElse(List.of());
        hosts = () -> cluster.names().stream().map(cluster.nodes()::host).toList();
    }

    /** Adapters count too. The sockets of another network namespace are in no table here, and cannot collide. */
    private void sample() {
        Set<Long> held = ProcessHandle.current()
                .descendants()
                .filter(process -> !earlier.contains(process))
                .flatMap(process -> InetSocket.heldBy(process.pid()).stream())
                .collect(Collectors.toCollection(HashSet::new));
        // A child that is starting has a copy of every socket of this JVM, until it closes them.
        held.removeAll(InetSocket.heldBy(ProcessHandle.current().pid()));
        try {
            sockets.addAll(InetSocket.parse(
                    InetSocket.tables("tcp") + InetSocket.tables("udp"),
                    (local, remote, inode) -> held.contains(inode)));
            Files.readAllLines(Path.of("/proc/net/unix"), StandardCharsets.ISO_8859_1).stream()
                    .skip(1)
                    .map(line -> line.split(" +", UNIX_INODE + 2))
                    .filter(row -> row.length > UNIX_INODE + 1)
                    .filter(row -> held.contains(Long.valueOf(row[UNIX_INODE])) && !row[UNIX_INODE + 1].startsWith(run))
                    .filter(row -> !AUTOBOUND.matcher(row[UNIX_INODE + 1]).matches())
                    .forEach(row -> objections.add("the store listens on " + row[UNIX_INODE + 1]));
        } catch (IOException | NumberFormatException e) {
            if (!Thread.currentThread().isInterrupted()) objections.add("Minos could not list the store's sockets");
        }
    }

    /** Ends the observation, and returns why two such clusters might disturb each other. Any thread may ask. */
    public Optional<String> objection() {
        sampler.interrupt();
        if (disks.stream().noneMatch(RecordedDisk::wasUsed)) {
            return Optional.of("Minos saw no node write to its data directory");
        }
        List<Integer> given = ledger.given();
        return disks.stream()
                .flatMap(disk -> disk.outside().shared().stream())
                .findFirst()
                .map(file -> "the store writes " + file)
                .or(() -> sockets.stream()
                        .filter(socket -> !isOwn(socket, given))
                        .min(Comparator.comparing(InetSocket::isConnected))
                        .map(socket -> socket.isConnected()
                                ? "the store connects to " + InetSocket.text(socket.remote())
                                : "the store listens on " + InetSocket.text(socket.local())))
                .or(() -> objections.stream().findFirst());
    }

    /** A node in a namespace has an address that no other cluster has, and so may have any port. */
    private boolean isOwn(InetSocket socket, List<Integer> given) {
        InetAddress peer = socket.remote().getAddress();
        return given.contains(socket.local().getPort())
                || given.contains(socket.remote().getPort())
                || (socket.isConnected()
                        && !peer.isLoopbackAddress()
                        && hosts.get().contains(peer.getHostAddress()));
    }

    @Override
    public void close() {
        sampler.interrupt();
        ledger.close();
    }
}
