package io.minos.scenarios.launch;

import io.minos.checker.verdict.Performance;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.ProcessorMeter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * Estimates how many times slower a hunt's next run will be than on an idle machine with two processors. It takes the
 * worse of two signs: the processor time that is to be had now, and the latency of the last runs. It is thread-safe.
 */
final class MachineSpeed {
    private static final int PROCESSORS = 2;
    /** This spans two periods of a container's CPU quota. */
    private static final long PROBE_NANOS = Duration.ofMillis(200).toNanos();
    /** A median latency above this is taken as a queue in front of the store. */
    private static final double LATENCY_NANOS = 25e6;
    /** Their median counts, because the faults of one run can slow all its requests. */
    private static final int RUNS = 3;

    private static final double SLOWDOWN_MAX = 8;

    private final DoubleSupplier processors;
    private final Deque<Long> latenciesNanos = new ArrayDeque<>(Collections.nCopies(RUNS, 0L));

    /** @param processors measures how many processors are free */
    MachineSpeed(DoubleSupplier processors) {
        this.processors = processors;
    }

    /** Notes a run. Its fastest frequent kind of request counts, since others may wait by design, as for a lock. */
    synchronized void observe(List<Performance> run) {
        long most = run.stream().mapToLong(Performance::ok).max().orElse(0);
        run.stream()
                .filter(kind -> kind.ok() > most / 2)
                .mapToLong(Performance::p50Nanos)
                .min()
                .ifPresent(this::note);
    }

    /** Notes a run beside which there was room for another cluster, so that the slow runs before it are forgotten. */
    synchronized void observeShared() {
        note(0);
    }

    private void note(long latencyNanos) {
        latenciesNanos.removeFirst();
        latenciesNanos.addLast(latencyNanos);
    }

    /** Returns a whole number from 1 to 8, so that noise does not change the scenarios of an idle machine. */
    synchronized int slowdown() {
        List<Long> sorted = latenciesNanos.stream().sorted().toList();
        double queueing = sorted.get(RUNS / 2) / LATENCY_NANOS;
        double worst = Math.max(queueing, PROCESSORS / processors.getAsDouble());
        return (int) Math.round(Math.max(1, Math.min(SLOWDOWN_MAX, worst)));
    }

    /** Returns how many processors Minos gets with two busy threads. What its other clusters take is its own too. */
    static double freeProcessors() {
        long before = ProcessorMeter.totalNanos();
        if (before == 0) {
            return PROCESSORS;
        }
        long startNanos = System.nanoTime();
        Stream.generate(() -> CompletableFuture.runAsync(
                        () -> {
                            while (System.nanoTime() - startNanos < PROBE_NANOS) {
                                Thread.onSpinWait();
                            }
                        },
                        probe -> Daemons.start("speed-probe", probe)))
                .limit(PROCESSORS)
                .toList()
                .forEach(CompletableFuture::join);
        double used = ProcessorMeter.totalNanos() - before;
        return used <= 0 ? PROCESSORS : Math.min(PROCESSORS, used / (System.nanoTime() - startNanos));
    }
}
