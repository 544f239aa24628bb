package io.minos.scenarios.cluster;

import io.minos.client.HttpTransport;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.process.ShutdownHook;
import io.minos.scenarios.scenario.etcd.GatewayProbe;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A cluster as anyone would start it: no faults, no proxies, data on the disk it is given. Stopped by {@link #close}. */
public final class PlainCluster implements Closeable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(90);

    private final Path directory;
    private final List<NodeProcess> processes = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();
    private final ShutdownHook atShutdown;

    private PlainCluster(Path directory) {
        this.directory = directory;
        atShutdown = new ShutdownHook("plain-cluster-shutdown", () -> processes.forEach(NodeProcess::abandon));
    }

    /** Returns when every node has taken a write. The directory is made, and removed by {@link #close}. */
    public static PlainCluster start(StoreProgram program, int nodes, Path directory, HttpTransport http) throws IOException {
        return start(program, nodes, directory, false, endpoint -> GatewayProbe.acceptsWrite(http, endpoint));
    }

    /**
     * Likewise, however clients are served.
     *
     * @param tls by a certificate that each node makes for itself
     * @param isReady tries a write at an endpoint, for a second or two
     */
    public static PlainCluster start(StoreProgram program, int nodes, Path directory, boolean tls, Predicate<String> isReady) throws IOException {
        Files.createDirectories(directory);
        var cluster = new PlainCluster(directory);
        try {
            cluster.launch(program, nodes, tls);
            for (int i = 0; i < nodes; i++) {
                String endpoint = cluster.endpoints.get(i);
                cluster.awaitReady(cluster.processes.get(i), () -> isReady.test(endpoint));
            }
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    private void launch(StoreProgram program, int nodes, boolean tls) throws IOException {
        Set<String> withheld = program.withheld(System.getenv().keySet());
        List<NodeAddress> addresses = Addresses.free(program, nodes);
        Map<String, List<InetSocketAddress>> peers = new LinkedHashMap<>();
        addresses.forEach(address -> peers.put(address.name(), address.peers()));
        for (NodeAddress address : addresses) {
            String name = address.name();
            InetSocketAddress client = address.client();
            var place = new NodePlace(name, directory.resolve(name + ".data"), address.peers(), client, peers, OptionalLong.empty());
            List<String> words = program.command(place, tls ? Map.of("auto-tls", "true") : Map.of());
            var process = new NodeProcess(name, words, withheld, directory.resolve(name + RunLogs.SUFFIX), (status, wanted) -> {});
            processes.add(process);
            endpoints.add((tls ? "https://" : "http://") + client.getAddress().getHostAddress() + ":" + client.getPort());
            process.start();
        }
    }

    private void awaitReady(NodeProcess process, BooleanSupplier isReady) throws IOException {
        Deadline deadline = Deadline.after(READY_WITHIN);
        while (!isReady.getAsBoolean()) {
            if (!process.isAlive() || deadline.hasPassed()) {
                throw new IOException("a node does not serve; " + process.lastWords());
            }
            Waits.sleepBriefly();
        }
    }

    /** Of the clients' API, one a node. */
    public List<String> endpoints() {
        return List.copyOf(endpoints);
    }

    /** Time on a processor that all its nodes have taken together so far. */
    public Duration processorTime() {
        return processes.stream().map(NodeProcess::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() throws IOException {
        for (NodeProcess process : processes) {
            if (process.isAlive()) {
                process.stop(8);
            }
        }
        FileTrees.delete(directory);
        atShutdown.cancel();
    }
}
