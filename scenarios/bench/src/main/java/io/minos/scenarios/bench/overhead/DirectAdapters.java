package io.minos.scenarios.bench.overhead;

import io.minos.nemesis.network.Ports;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.bench.BenchProcess;
import io.minos.scenarios.run.recovery.Concurrently;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Drives the Python store and adapter that {@code minos init} writes, and records nothing. No harness could be faster.
 *
 * @param project the directory that has these programs
 */
record DirectAdapters(Path project, int clients) {
    private static final String HOST = "127.0.0.1";
    private static final Duration READY_WITHIN = Duration.ofSeconds(20);
    private static final List<String> REQUESTS =
            List.of("\"type\":\"read\"", "\"type\":\"write\",\"value\":1", "\"type\":\"cas\",\"from\":1,\"to\":2");

    /** @param data an empty directory, in memory as the disks of a run are */
    double operationsPerSecond(Path data, Duration time) throws IOException, InterruptedException {
        String port = Integer.toString(Ports.free());
        String peerPort = Integer.toString(Ports.free());
        List<String> store = List.of(
                "python3", project.resolve("store.py").toString(), "n1", HOST, port, peerPort, "", data.toString());
        var served = new AtomicLong();
        Path log = Files.createTempFile(project, "store", ".log");
        try (var running = new BenchProcess(store, Map.of(), log, Duration.ZERO)) {
            Concurrently.run("direct-adapter", clients, client -> served.addAndGet(drive(port, time)));
            if (!running.process().isAlive()) {
                throw new IOException("the Python store failed; " + running.describeEnd());
            }
        }
        return served.get() * 1e9 / time.toNanos();
    }

    private long drive(String port, Duration time) {
        try {
            Process adapter = new ProcessBuilder(
                            "python3", project.resolve("adapter.py").toString(), HOST, port)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // Nothing else ends a read from an adapter that hangs.
            CompletableFuture.delayedExecutor(READY_WITHIN.plus(time).toMillis(), TimeUnit.MILLISECONDS)
                    .execute(adapter::destroyForcibly);
            try {
                return count(
                        adapter.outputWriter(StandardCharsets.UTF_8),
                        adapter.inputReader(StandardCharsets.UTF_8),
                        time);
            } finally {
                adapter.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long count(BufferedWriter requests, BufferedReader responses, Duration time) throws IOException {
        while (!exchange(requests, responses, 1).contains("write_ok")) {
            Deadline.pause(10); // The store does not listen yet.
        }
        long served = 0;
        for (Deadline end = Deadline.after(time); !end.hasPassed(); served++) {
            exchange(requests, responses, served);
        }
        return served;
    }

    private static String exchange(BufferedWriter requests, BufferedReader responses, long number) throws IOException {
        requests.write("{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"key\":\"r\",\"msg_id\":" + number + ","
                + REQUESTS.get((int) (number % REQUESTS.size())) + "}}\n");
        requests.flush();
        String response = responses.readLine();
        if (response == null) throw new IOException("the Python adapter ended, or did not answer in time");
        return response;
    }
}
