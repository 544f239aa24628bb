package io.minos.scenarios.run.maelstrom;

import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Gives on the lines that nodes append to their logs, each after its node's name, until it is closed. */
public final class NodeLogFollower implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    /** A longer line is given on in pieces. */
    private static final int CHUNK_BYTES = 1 << 16;

    private final Path directory;
    private final Consumer<String> lines;
    /** For each node, how many bytes of its log were given on. */
    private final Map<String, Long> positions = new LinkedHashMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    public NodeLogFollower(Path directory, List<String> nodes, Consumer<String> lines) {
        this.directory = directory;
        this.lines = lines;
        nodes.forEach(node -> positions.put(node, 0L));
        thread = Daemons.start("node-logs", this::follow);
    }

    private void follow() {
        try {
            boolean last = false;
            while (!last) {
                last = closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
                for (Map.Entry<String, Long> node : positions.entrySet()) {
                    long before;
                    do {
                        before = node.getValue();
                        node.setValue(catchUp(node.getKey(), before, last));
                    } while (node.getValue() > before);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the new position. A line without its end waits for it, unless this is the last look. */
    private long catchUp(String node, long from, boolean last) {
        try (InputStream log = Files.newInputStream(directory.resolve(node + ".log"))) {
            log.skipNBytes(from);
            byte[] chunk = log.readNBytes(CHUNK_BYTES);
            int end = chunk.length;
            while (end > 0 && chunk[end - 1] != '\n') end--;
            if (end == 0 && (last || chunk.length == CHUNK_BYTES)) end = chunk.length;
            new String(chunk, 0, end, StandardCharsets.UTF_8).lines().forEach(line -> lines.accept(node + ": " + line));
            return from + end;
        } catch (IOException notStartedYet) {
            return from;
        }
    }

    @Override
    public void close() throws InterruptedException {
        closed.countDown();
        thread.join(TimeUnit.SECONDS.toMillis(10));
    }
}
