package io.minos.nemesis.internal;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.nemesis.network.BypassWatch;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Makes a fault of the network between nodes ineffective if the nodes reached each other past it. */
public final class BypassCheck implements Fault {
    /** Remembers when each way was last watched in a run. Thread-safe. */
    public static final class Coverage {
        private static final Duration FRESH = Duration.ofSeconds(5);

        private final Map<Way, Long> watchedNanos = new HashMap<>();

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
    private Optional<CompletableFuture<BypassWatch>> watch = Optional.empty();

    public BypassCheck(Fault fault, Injection injection) {
        this.fault = fault;
        this.injection = injection;
        isSampled = injection.probed() && Injection.isBrief(injection.duration());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        boolean due = injection.cluster().find(Coverage.class).map(run -> run.claim(injection.ways())).orElse(true);
        if (!isSampled) {
            watch = Optional.of(CompletableFuture.completedFuture(begin()));
        } else if (due) {
            watch = Optional.of(
                    CompletableFuture.supplyAsync(this::beginUnchecked, task -> Daemons.start("bypass", task)));
        }
        fault.inject(seen);
    }

    private BypassWatch begin() throws IOException {
        return injection.network().watchForBypass(injection.ways(), this::pids);
    }

    private BypassWatch beginUnchecked() {
        try {
            BypassWatch begun = begin();
            Deadline.pause(SAMPLE_MILLIS);
            return begun;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Long> pids() {
        Map<String, Long> pids = new HashMap<>();
        Capabilities cluster = injection.cluster();
        cluster.names().forEach(node -> cluster.pid(node).ifPresent(pid -> pids.put(node, pid)));
        return pids;
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        look(seen);
        fault.observe(seen);
    }

    private void look(Consumer<Evidence> seen) throws IOException {
        if (watch.isPresent()) {
            watch.get().join().look().forEach(bypass -> seen.accept(Evidence.malfunction("bypass", bypass)));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (!isSampled) endWatch(seen);
        try {
            fault.heal(seen);
        } finally {
            endWatch(seen);
        }
    }

    private void endWatch(Consumer<Evidence> seen) {
        try {
            look(seen);
        } catch (IOException | RuntimeException e) {
            seen.accept(Evidence.malfunction("bypass", "cannot look for direct connections: " + e.getMessage()));
        }
        watch.ifPresent(begun -> begun.thenAccept(BypassWatch::close));
        watch = Optional.empty();
    }
}
