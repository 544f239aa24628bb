package io.minos.scenarios.store.probe;

import io.minos.client.Endpoint;
import io.minos.client.GrpcEndpoint;
import io.minos.client.GrpcTransport;
import io.minos.client.Rpc;
import io.minos.client.operation.KubernetesRequests;
import io.minos.nemesis.network.Ports;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Probes a store on a node of its own, on loopback and in a temporary directory. The probe's writes therefore never
 * reach a cluster that is judged, and the plan is complete before that cluster starts.
 */
public final class ScratchNode {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String NAME = "n1";

    private ScratchNode() {}

    /**
     * Starts one node of the program, finds out what it supports, and removes it.
     *
     * @throws IOException if the node does not serve in this time; the message is one line
     */
    public static ApiSupport probe(StoreProgram program, Duration within) throws IOException {
        Path directory = Files.createTempDirectory("minos-probe");
        try {
            List<InetSocketAddress> ports = Ports.free(1 + program.peerPorts()).stream()
                    .map(port -> new InetSocketAddress("127.0.0.1", port))
                    .toList();
            List<InetSocketAddress> peerPorts = ports.subList(1, ports.size());
            return probe(
                    program,
                    new NodePlace(
                            NAME,
                            Files.createDirectory(directory.resolve("data")),
                            peerPorts,
                            ports.get(0),
                            Map.of(NAME, peerPorts),
                            OptionalLong.empty()),
                    directory.resolve("log"),
                    within);
        } finally {
            FileUtils.deleteQuietly(directory.toFile());
        }
    }

    private static ApiSupport probe(StoreProgram program, NodePlace place, Path log, Duration within)
            throws IOException {
        List<String> command = program.command(place, program.flagsWhenJudged());
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .keySet()
                .removeAll(program.withheld(System.getenv().keySet()));
        TiedProcess node = TiedProcess.start(builder);
        try (GrpcTransport transport = GrpcTransport.start("probe")) {
            Endpoint endpoint = new GrpcEndpoint(
                    transport, "http://127.0.0.1:" + place.client().getPort(), TIMEOUT);
            awaitService(endpoint, node, log, within);
            return ApiProbe.of(endpoint);
        } finally {
            node.end();
        }
    }

    private static void awaitService(Endpoint endpoint, TiedProcess node, Path log, Duration within)
            throws IOException {
        Deadline deadline = Deadline.after(within);
        while (endpoint.call(Rpc.RANGE, KubernetesRequests.get("ready"))
                .join()
                .success()
                .isEmpty()) {
            if (!node.root().isAlive()) {
                throw new IOException("it ended with status " + node.root().exitValue() + lastLine(log));
            } else if (deadline.hasPassed()) {
                throw new IOException("it did not serve within " + within.toSeconds() + " s" + lastLine(log));
            }
            Waits.sleepBriefly();
        }
    }

    private static String lastLine(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> !line.isBlank())
                    .reduce((earlier, later) -> later)
                    .map(line -> " ("
                            + line.replaceAll("\\e\\[[\\d;]*m|\\p{Cntrl}", "").strip() + ")")
                    .orElse("");
        }
    }
}
