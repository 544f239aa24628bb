package io.minos.nemesis.fault.definition;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.network.BypassWatch;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes a fault of the network between nodes ineffective if the nodes reached each other past it. */
public final class BypassCheck implements Fault {
    /** Remembers when each way was last watched in a run. Thread-safe. */
    public static final class Coverage {
        private static final Duration FRESH = Duration.ofSeconds(20);

        private final Map<Way, Long> watchedNanos = new HashMap<>();

        /** What samples have seen, and no fault has reported yet. */
        private final Queue<Evidence> unreported = new ConcurrentLinkedQueue<>();

        private volatile boolean hasSample;

        /** Returns whether one of the ways is due to be watched, and then counts them all as watched. */
        synchronized boolean claim(List<Way> ways) {
            long now = System.nanoTime();
            boolean due = ways.stream()
                    .anyMatch(way -> !watchedNanos.containsKey(way) || now - watchedNanos.get(way) > FRESH.toNanos());
            if (due) ways.forEach(way -> watchedNanos.put(way, now));
            return due;
        }
    }

    /** A sample lasts this long even if its fault is over, so that it spans a heartbeat. */
    private static final long SAMPLE_MILLIS = 200;

    private final Fault fault;
    private final Injection injection;
    /**
     * A look at the machine's sockets can take longer than a brief fault lasts. Such faults take turns at watching, and
     * do not wait for it. One bypass makes the whole run UNKNOWN, so not every fault has to see it.
     */
    private final boolean isSampled;

    private final boolean inStorm;
    private final Coverage coverage;
    private Optional<BypassWatch> watch = Optional.empty();
    private CompletableFuture<Void> sample = CompletableFuture.completedFuture(null);

    public BypassCheck(Fault fault, Injection injection) {
        this.fault = fault;
        this.injection = injection;
        coverage = injection.cluster().find(Coverage.class).orElseGet(Coverage::new);
        inStorm = injection.trigger() instanceof Trigger.Storm;
        isSampled =
                inStorm || ((injection.probed() || injection.optional()) && Injection.isBrief(injection.duration()));
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        boolean due = coverage.claim(ways());
        if (!isSampled) {
            watch = Optional.of(begin());
        } else if (due) {
            sample = CompletableFuture.runAsync(this::takeSample, task -> Daemons.start("bypass", task));
        }
        fault.inject(seen);
    }

    /** A storm comes to every link, so one of its samples serves them all. */
    private List<Way> ways() {
        List<String> nodes = injection.cluster().names();
        return inStorm ? Way.fromTo(nodes, nodes) : injection.ways();
    }

    private BypassWatch begin() throws IOException {
        return injection.network().watchForBypass(ways(), this::pids);
    }

    private void takeSample() {
        try (BypassWatch begun = begin()) {
            Deadline.pause(SAMPLE_MILLIS);
            look(begun, coverage.unreported::add);
        } catch (IOException | RuntimeException e) {
            coverage.unreported.add(blind(e));
        }
        coverage.hasSample = true;
    }

    private Map<String, Long> pids() {
        Map<String, Long> pids = new HashMap<>();
        Capabilities cluster = injection.cluster();
        cluster.names().forEach(node -> cluster.pid(node).ifPresent(pid -> pids.put(node, pid)));
        return pids;
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        watch.ifPresent(begun -> look(begun, seen));
        fault.observe(seen);
    }

    private static void look(BypassWatch begun, Consumer<Evidence> seen) {
        try {
            begun.look().forEach(bypass -> seen.accept(Evidence.malfunction("bypass", bypass)));
        } catch (IOException | RuntimeException e) {
            seen.accept(blind(e));
        }
    }

    private static Evidence blind(Exception cause) {
        return Evidence.malfunction("bypass", "cannot look for direct connections: " + cause.getMessage());
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        watch.ifPresent(begun -> look(begun, seen));
        watch.ifPresent(BypassWatch::close);
        watch = Optional.empty();
        try {
            fault.heal(seen);
        } finally {
            // A storm waits only for its first sample. Its next fault reports what a later sample has seen.
            if (!(coverage.hasSample && inStorm)) sample.join();
            Stream.generate(coverage.unreported::poll)
                    .takeWhile(Objects::nonNull)
                    .forEach(seen);
        }
    }
}
