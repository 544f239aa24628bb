package io.minos.scenarios.bench.overhead;

import io.minos.scenarios.bench.BenchProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Measures whole commands from outside, so that it measures any version of Minos in the same way. */
record CommandMeter(Path scratch, Duration timeout) {
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final int POLL_MILLIS = 10;
    private static final int TAIL_BYTES = 1 << 16;
    private static final int WORST_VERDICT = 2;
    /** G1 collects the whole heap if it has made no collection for 200 ms, and so large a nursery needs none. */
    private static final String FULL_COLLECTIONS =
            "-XX:+UseG1GC -Xms2g -Xmn1g -XX:G1PeriodicGCInterval=200 -XX:-G1PeriodicGCInvokesConcurrent "
                    + "-XX:MaxHeapFreeRatio=100 -XX:MarkSweepDeadRatio=0 -XX:TieredStopAtLevel=1 -Xlog:gc";

    private static final Pattern LIVE_MEBIBYTES = Pattern.compile("Pause Full .*M->(\\d+)M");

    /** Returns the seconds from the start of a command to its end. */
    double seconds(List<String> command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (BenchProcess process = start(command, Map.of())) {
            awaitVerdict(process, command);
            return (System.nanoTime() - start) / 1e9;
        }
    }

    /** The seconds from the start of a run until a phase begins, and until it ends. */
    record Milestones(double phase, double end) {}

    Milestones milestones(List<String> run, String phase, Path history) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (BenchProcess launcher = start(run, Map.of())) {
            boolean running = true;
            while (running && !hasEntered(phase, history)) {
                running = goesOn(launcher.process(), start + timeout.toNanos());
            }
            long entered = System.nanoTime();
            awaitVerdict(launcher, run);
            if (!running) throw new IOException("the phase " + phase + " was not seen in " + history);
            return new Milestones((entered - start) / 1e9, (System.nanoTime() - start) / 1e9);
        }
    }

    /** Returns the processor time in seconds that a run's JVM uses after the last request, with all of its threads. */
    double secondsToJudge(List<String> run, Path history) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try (BenchProcess launcher = start(run, Map.of())) {
            Process process = launcher.process();
            boolean running = true;
            while (running && !hasEntered("done", history)) {
                running = goesOn(process, deadline);
            }
            List<ProcessHandle> jvm = process.children().toList();
            long before = processorNanos(jvm);
            long after = before;
            while (goesOn(process, deadline)) {
                after = Math.max(after, processorNanos(jvm));
            }
            awaitVerdict(launcher, run);
            if (after == before) {
                throw new IOException("the end of the load was not seen in " + history);
            }
            return (after - before) / 1e9;
        }
    }

    /** The processor seconds of a launcher's JVM, and those of all processes that this JVM has started. */
    record Shares(double jvm, double others) {}

    /** Samples the processes ten times a second, so it misses the shortest ones. */
    Shares processorSeconds(List<String> command) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<Long, Long> own = new HashMap<>();
        Map<Long, Long> others = new HashMap<>();
        try (BenchProcess launcher = start(command, Map.of())) {
            Process process = launcher.process();
            while (System.nanoTime() < deadline && !process.waitFor(10L * POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                for (ProcessHandle jvm : process.children().toList()) {
                    own.merge(jvm.pid(), processorNanos(List.of(jvm)), Math::max);
                    jvm.descendants().forEach(one -> others.merge(one.pid(), processorNanos(List.of(one)), Math::max));
                }
            }
            awaitVerdict(launcher, command);
        }
        return new Shares(sumOfSeconds(own), sumOfSeconds(others));
    }

    private static double sumOfSeconds(Map<Long, Long> nanos) {
        return nanos.values().stream().mapToLong(Long::longValue).sum() / 1e9;
    }

    /** Returns the most bytes that any full collection of a command's JVM has left. */
    long liveBytesMax(List<String> command) throws IOException, InterruptedException {
        try (BenchProcess process = start(command, Map.of("MINOS_JAVA_OPTS", FULL_COLLECTIONS))) {
            awaitVerdict(process, command);
        }
        return LIVE_MEBIBYTES
                .matcher(Files.readString(log(), StandardCharsets.ISO_8859_1))
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)) << 20)
                .max()
                .orElseThrow(() -> new IOException("the JVM logged no full collection, so its heap is not known"));
    }

    private Path log() {
        return scratch.resolve("output.log");
    }

    private BenchProcess start(List<String> command, Map<String, String> environment) throws IOException {
        Files.deleteIfExists(log());
        return new BenchProcess(command, environment, log(), GRACE);
    }

    private void awaitVerdict(BenchProcess started, List<String> command) throws IOException, InterruptedException {
        if (!started.process().waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException(String.join(" ", command) + " did not end within " + timeout.toSeconds() + " s");
        } else if (started.process().exitValue() > WORST_VERDICT) {
            throw new IOException(String.join(" ", command) + " gave no verdict; " + started.describeEnd());
        }
    }

    private static boolean goesOn(Process process, long deadline) throws InterruptedException {
        return System.nanoTime() < deadline && !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static long processorNanos(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(one ->
                        one.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }

    /** Looks only near the end of the file, which is enough while few lines have followed the phase. */
    private static boolean hasEntered(String phase, Path history) throws IOException {
        if (Files.notExists(history)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(history)) {
            in.skipNBytes(Math.max(0, Files.size(history) - TAIL_BYTES));
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("{\"name\":\"" + phase + "\"}");
        }
    }
}
