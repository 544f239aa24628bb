package io.minos.scenarios.cluster.node;

import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Starts the nodes that have exited and rely on a restart policy. Thread-safe. */
public final class PolicyRestarts {
    private static final long RETRY_MILLIS = 100;
    private static final Duration STEADY = Duration.ofSeconds(2);
    /** This is longer than a fault excuses exits after its heal, so a node that goes on exiting is reported. */
    private static final Duration STEADY_WITHIN = Duration.ofSeconds(10);

    private final Processes processes;
    private final Predicate<String> launch;
    /** When each node that has been restarted was last seen down. */
    private final Map<String, Long> downNanos = new ConcurrentHashMap<>();

    private final Set<String> looping = ConcurrentHashMap.newKeySet();
    private Optional<IOException> failure = Optional.empty();
    private boolean ended;

    /** @param launch starts a node, or returns false if a fault has it down; it throws {@link UncheckedIOException} */
    public PolicyRestarts(Processes processes, Predicate<String> launch) {
        this.processes = processes;
        this.launch = launch;
    }

    public void schedule(String node, Duration delay) {
        downNanos.put(node, System.nanoTime());
        Daemons.start("restart", () -> {
            long millis = delay.toMillis();
            while (Deadline.pause(millis) && !restart(node)) {
                millis = RETRY_MILLIS;
            }
        });
    }

    /** Returns false if it has to be tried again. */
    private synchronized boolean restart(String node) {
        if (ended || failure.isPresent() || !processes.hasCrashed(node)) {
            return true;
        }
        try {
            return launch.test(node);
        } catch (UncheckedIOException e) {
            failure = Optional.of(e.getCause());
            return true;
        } finally {
            downNanos.put(node, System.nanoTime());
        }
    }

    /** Starts the nodes without their back-off until they stay up, which shows that the policy has repaired them. */
    public void awaitRepair() {
        List<String> restarted = downNanos.keySet().stream()
                .filter(node -> !looping.contains(node))
                .toList();
        Deadline.await(STEADY_WITHIN, () -> {
            restarted.forEach(this::restart);
            return restarted.stream().allMatch(this::isSteady);
        });
        restarted.stream().filter(node -> !isSteady(node)).forEach(looping::add);
    }

    private boolean isSteady(String node) {
        return !processes.hasCrashed(node) && System.nanoTime() - downNanos.get(node) > STEADY.toNanos();
    }

    /** Starts no node from now on, and returns why an earlier start has failed. */
    public synchronized Optional<IOException> end() {
        ended = true;
        return failure;
    }
}
