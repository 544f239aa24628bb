package io.minos.scenarios.run.liveness;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.checker.measure.liveness.StallMemory;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.node.NodeResources;
import io.minos.scenarios.cluster.node.RunningNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Samples the memory of the healthy nodes for as long as the same faults stall others. Thread-safe. */
final class StallSampler {
    private static final long PERIOD_MILLIS = 250;
    /** At this number every other sample is dropped, and the period is doubled. */
    private static final int SAMPLES_MAX = 128;

    private static final long FINISH_WITHIN_MILLIS = 10_000;

    private final HangMonitor monitor;
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Queue<StallMemory> telling = new ConcurrentLinkedQueue<>();
    private final Thread thread;

    StallSampler(HangMonitor monitor) {
        this.monitor = monitor;
        thread = Daemons.start("stall-memory", this::run);
    }

    /** Ends the sampling, and records the stalls with what their nodes take now that they have caught up. */
    void finish() {
        finished.countDown();
        Waits.unlessInterrupted(() -> thread.join(FINISH_WITHIN_MILLIS));
        for (StallMemory stall = telling.poll(); stall != null; stall = telling.poll()) {
            Map<String, List<Long>> stalled = processes(stall.stalled()::contains);
            OptionalLong most = stalled.size() < stall.stalled().size()
                    ? OptionalLong.empty()
                    : stalled.values().stream()
                            .mapToLong(StallSampler::memoryBytes)
                            .max();
            monitor.record(LivenessNotes.STALL_MEMORY, stall.withCaughtUp(most).toJson());
        }
    }

    /** Waits for one period, and returns whether to go on. */
    private boolean pause() {
        return Waits.unlessInterrupted(() -> finished.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS))
                && finished.getCount() > 0;
    }

    /** A fault that is over within one period costs nothing. */
    private void run() {
        List<RecordedFault> before = List.of();
        while (pause()) {
            List<RecordedFault> faults = monitor.faultsInForce();
            if (faults.equals(before) && faults.stream().anyMatch(StallSampler::stalls)) {
                follow(faults);
            }
            before = faults;
        }
    }

    private static boolean stalls(RecordedFault fault) {
        return fault.has(FaultTrait.STALLS, FaultTrait.CUTS_LINKS, FaultTrait.CRASHES);
    }

    private void follow(List<RecordedFault> faults) {
        List<String> stalled = faults.stream()
                .flatMap(fault -> fault.targets().stream())
                .distinct()
                .sorted()
                .toList();
        Map<String, List<Long>> processes = processes(node -> !stalled.contains(node));
        Map<String, List<Long>> bytes = new TreeMap<>();
        long startNanos = System.nanoTime();
        long stride = 1;
        for (long period = 0; monitor.faultsInForce().equals(faults); period++) {
            if (period % stride == 0 && sample(processes, bytes) == SAMPLES_MAX) {
                bytes.replaceAll((node, all) -> new ArrayList<>(IntStream.range(0, SAMPLES_MAX / 2)
                        .mapToObj(i -> all.get(2 * i))
                        .toList()));
                stride *= 2;
            }
            if (!pause()) break;
        }
        bytes.values().removeIf(samples -> samples.contains(0L)); // The node has ended.
        var memory = new StallMemory(
                stalled,
                (System.nanoTime() - startNanos) / 1_000_000,
                bytes,
                OptionalLong.empty(),
                processes.values().stream().flatMap(List::stream).anyMatch(NodeResources::mayKeepGarbage),
                monitor.profile().backlogBytesMax());
        if (memory.isComplete() && memory.isTelling()) {
            telling.add(memory);
        }
    }

    /** Returns how many samples each node has now. */
    private static int sample(Map<String, List<Long>> processes, Map<String, List<Long>> bytes) {
        processes.forEach((node, pids) ->
                bytes.computeIfAbsent(node, first -> new ArrayList<>()).add(memoryBytes(pids)));
        return bytes.values().stream().mapToInt(List::size).max().orElse(0);
    }

    private static long memoryBytes(List<Long> pids) {
        return pids.stream().mapToLong(NodeResources::memoryBytes).sum();
    }

    /** Returns the processes of those of these nodes that are replicas, and run on this machine. */
    private Map<String, List<Long>> processes(Predicate<String> nodes) {
        List<String> replicas = monitor.cluster().replicas();
        Map<String, List<Long>> processes = new TreeMap<>();
        for (RunningNode node : monitor.cluster().runningNodes()) {
            if (replicas.contains(node.name())
                    && nodes.test(node.name())
                    && node.host().equals(Host.HERE)) {
                try {
                    processes.put(
                            node.name(), NodeThreads.of(node.host(), node.pid()).pids());
                } catch (IOException unreadable) {
                    return Map.of();
                }
            }
        }
        return processes;
    }
}
