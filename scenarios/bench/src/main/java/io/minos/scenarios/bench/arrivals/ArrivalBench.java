package io.minos.scenarios.bench.arrivals;

import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.format.Quantities;
import io.minos.scenarios.bench.Rounds;
import io.minos.scenarios.run.DriverSession;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures how well the driver of {@code run} keeps a schedule of arrivals, and how much memory open requests take.
 * The generator, the clients and the history on disk are those of a run. Only the store is a {@link NullCluster}.
 *
 * @param rate arrivals a second
 * @param open how many requests the slow store keeps open
 * @param directory gets the histories
 */
public record ArrivalBench(int rate, int open, Duration duration, Duration warmUp, Path directory, long seed) {
    public static final String STORE = "none";
    /** The load gets a quarter more clients than it needs, since arrivals are not evenly spaced. */
    public static final int OPEN_MAX = Scenario.OPEN_LOOP_CONCURRENCY_MAX * 4 / 5;

    private static final int RATE_MAX = 1_000_000;
    /** A longer delay would outlast the usual warm-up and measurement. */
    private static final int DELAY_SECONDS_MAX = 10;
    /** Requests arrive at random times, so their count may fall short by chance, by so many standard deviations. */
    private static final int DEVIATIONS = 3;

    private static final double BYTES_PER_MB = 1e6;

    public ArrivalBench {
        if (rate < 1 || rate > RATE_MAX || open < 1 || open > Math.min(OPEN_MAX, rate * DELAY_SECONDS_MAX)) {
            throw new ScenarioException("--rate must be 1 to " + RATE_MAX + ", and --open 1 to " + OPEN_MAX
                    + " and at most " + DELAY_SECONDS_MAX + " times the rate");
        }
    }

    /** Measures, and prints a table. The loads come in the order of their memory, whose peak is that of the process. */
    public void run(Consumer<String> out) throws IOException, InterruptedException {
        Duration delay = Duration.ofSeconds(open).dividedBy(rate);
        out.accept(String.format(
                Locale.ROOT,
                "%,d arrivals a second against a store that does nothing; %s for each"
                        + " load, after %s of warm-up; heap limit %,.0f MB",
                rate,
                Quantities.duration(duration),
                Quantities.duration(warmUp),
                Runtime.getRuntime().maxMemory() / BYTES_PER_MB));
        out.accept("clients       response    sent/s  open max  late p99  late max   ms/op  heap MB  resident MB");
        List<String> shortfalls = new ArrayList<>();
        for (NullCluster store : List.of(
                new NullCluster(Duration.ZERO, false), new NullCluster(delay, false), new NullCluster(delay, true))) {
            measure(store, out).ifPresent(shortfalls::add);
        }
        if (shortfalls.isEmpty()) {
            out.accept("Minos kept its schedule: each load reached the rate, and sent no request "
                    + ArrivalAccount.LATE_MILLIS_MIN + " ms late.");
        }
        shortfalls.forEach(out);
        out.accept("late is the time from a request's planned arrival to its invocation in the history.");
        out.accept("ms/op is the JVM's processor time for each request.");
        out.accept("heap is what a full collection leaves while the requests are open.");
        out.accept("resident is the peak of the whole process so far (VmHWM).");
    }

    /** Prints the line of one load, and returns a sentence if it fell behind its schedule. */
    private Optional<String> measure(NullCluster store, Consumer<String> out) throws IOException, InterruptedException {
        var meter = new ArrivalMeter();
        try (var driver = new DriverSession(scenario(), store, Files.createTempDirectory(directory, "load"), seed)) {
            driver.listen(meter::observe);
            driver.send(warmUp);
            meter.read();
            Duration processorBefore = Rounds.ownProcessorTime();
            long startNanos = System.nanoTime();
            driver.send(duration);
            ArrivalMeter.Reading reading = meter.read();
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            double sentPerSecond = reading.sent() / seconds;
            double processorMillis =
                    Rounds.ownProcessorTime().minus(processorBefore).toMillis();
            long heapBytes = liveHeapBytes();
            driver.finish();
            out.accept(String.format(
                    Locale.ROOT,
                    "%-12s %,6d ms %,9.0f %,9d %6.1f ms %6.1f ms %7.3f %,8.0f %,12.0f",
                    clients(store),
                    store.delay().toMillis(),
                    sentPerSecond,
                    reading.openMax(),
                    reading.lateMillisP99(),
                    reading.lateMillisMax(),
                    processorMillis / Math.max(1, reading.sent()),
                    heapBytes / BYTES_PER_MB,
                    peakResidentBytes() / BYTES_PER_MB));
            if (isOnSchedule(reading, rate * seconds)) return Optional.empty();
            return Optional.of(String.format(
                    Locale.ROOT,
                    "Minos fell behind its schedule with %s clients and"
                            + " responses after %,d ms: it sent %.1f%% of the arrivals, up to %,.0f ms late.",
                    clients(store),
                    store.delay().toMillis(),
                    100 * sentPerSecond / rate,
                    reading.lateMillisMax()));
        }
    }

    static boolean isOnSchedule(ArrivalMeter.Reading reading, double planned) {
        return planned - reading.sent() <= DEVIATIONS * Math.sqrt(planned)
                && reading.lateMillisMax() < ArrivalAccount.LATE_MILLIS_MIN;
    }

    private Scenario scenario() {
        return ScenarioFile.parse(
                "bench driver",
                "{name: arrivals, workloads: [{kind: register}], arrivals: open-loop," + " rate: " + rate
                        + ", concurrency: " + (open + (open + 3) / 4) + "}");
    }

    private static String clients(NullCluster store) {
        return store.blocks() ? "blocking" : "asynchronous";
    }

    private static long liveHeapBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long peakResidentBytes() throws IOException {
        return 1024
                * Files.readAllLines(Path.of("/proc/self/status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .findFirst()
                        .orElseThrow(() -> new IOException("/proc/self/status has no VmHWM"));
    }
}
