package io.minos.scenarios.bench.storemutation;

import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.bench.BenchProcess;
import io.minos.scenarios.bench.plainstore.JsonSocket;
import io.minos.scenarios.bench.plainstore.PlainServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Nodes of the plain store without Minos, which would wait half a minute for a mutant that never serves. */
final class PlainCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Pattern LISTENING = Pattern.compile("listening on port (\\d+)\n");
    private static final Duration START_MAX = Duration.ofSeconds(15);

    private final String classPath;
    private final Path directory;
    private final List<BenchProcess> nodes = new ArrayList<>();
    private String primaryPort = "0";

    PlainCluster(String classPath, Path directory) throws IOException {
        this.classPath = classPath;
        this.directory = Files.createDirectories(directory);
    }

    /** Returns why a primary and a replica do not respond to their first requests. Wrong values are left to Minos. */
    Optional<String> startFailure() throws InterruptedException {
        try (JsonSocket primary = start();
                JsonSocket replica = start()) {
            for (JsonSocket node : List.of(primary, replica)) {
                for (String type : List.of("write", "read", "cas")) {
                    var response = node.call(Map.of("type", type, "key", "a", "value", 1, "from", 1, "to", 2));
                    if (Objects.equals(response.get("code"), 13L)) return Optional.of("its first " + type + " failed");
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Starts the next node, and connects to it. The first is the primary. */
    JsonSocket start() throws IOException, InterruptedException {
        String id = Integer.toString(nodes.size() + 1);
        Path log = Files.writeString(directory.resolve("n" + id + ".log"), "");
        var node = new BenchProcess(
                JavaCommand.of(
                        "-Xmx256m",
                        "-Xrs",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        PlainServer.class.getName(),
                        id,
                        directory.resolve("n" + id).toString(),
                        HOST,
                        "0",
                        "0",
                        HOST,
                        primaryPort),
                Map.of(),
                log,
                START_MAX);
        nodes.add(node);
        Deadline deadline = Deadline.after(START_MAX);
        while (!node.process().waitFor(10, TimeUnit.MILLISECONDS) && !deadline.hasPassed()) {
            Matcher listening = LISTENING.matcher(Files.readString(log));
            if (!listening.find()) continue;
            if (nodes.size() == 1) primaryPort = listening.group(1);
            return JsonSocket.connect(new InetSocketAddress(HOST, Integer.parseInt(listening.group(1))));
        }
        throw new IOException("n" + id + (node.process().isAlive() ? " hangs" : " exits") + " at its start");
    }

    @Override
    public void close() {
        for (int i = nodes.size() - 1; i >= 0; i--) nodes.get(i).close();
    }
}
