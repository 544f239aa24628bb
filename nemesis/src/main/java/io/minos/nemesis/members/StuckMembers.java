package io.minos.nemesis.members;

import io.minos.nemesis.fault.definition.Attempts;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Remembers the members that ran for long and never caught up. Heals leave such a member alone, since replacing it
 * would destroy the evidence, and may cause a crash that hides the cause. Thread-safe.
 */
public final class StuckMembers {

    /** Decides whether a wait that has run out is the store's fault. */
    public interface Diagnosis {
        boolean isStuck(String node, Duration waited);
    }

    private final Set<String> stuck = ConcurrentHashMap.newKeySet();
    /** When each of the open waits began. */
    private final Queue<Long> waitsNanos = new ConcurrentLinkedQueue<>();

    private volatile Diagnosis diagnosis = (node, waited) -> false;

    public void diagnoseBy(Diagnosis other) {
        diagnosis = other;
    }

    /** Runs a step that waits for the member, and has the member diagnosed if the step fails. */
    public void await(String node, Attempts.Step step) throws IOException {
        requireNotStuck(node);
        long startNanos = System.nanoTime();
        waitsNanos.add(startNanos);
        try {
            step.run();
        } catch (IOException e) {
            if (diagnosis.isStuck(node, Duration.ofNanos(System.nanoTime() - startNanos))) {
                stuck.add(node);
            }
            throw e;
        } finally {
            waitsNanos.remove(startNanos);
        }
    }

    /** Returns when the oldest of the open waits began, by {@link System#nanoTime}. */
    public OptionalLong awaitedSinceNanos() {
        return waitsNanos.stream().mapToLong(Long::longValue).findFirst();
    }

    public boolean isEmpty() {
        return stuck.isEmpty();
    }

    void requireNotStuck(String node) throws IOException {
        if (stuck.contains(node)) {
            throw new IOException(node + " never caught up, and is left as it is");
        }
    }
}
