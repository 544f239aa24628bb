package io.minos.scenarios.cluster.capacity;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Measures what a cluster and the judging of its run take, and says whether one more fits. For one thread. */
final class ClusterMemory {
    private static final long MIB = 1 << 20;
    /** No less is assumed, since the first runs may be the smallest. */
    private static final long BYTES_MIN = 64 * MIB;
    /** A later run may have more nodes or more data than any so far. */
    private static final int HEADROOM = 2;
    /** Checks give up when half of the heap is in use, and a later history may be longer. */
    private static final int HEAP_HEADROOM = 3;

    /**
     * @param processBytes what the nodes and adapters of all clusters take now
     * @param heapPeakBytes the most that has been in the heap for long, which is while runs are judged
     * @param availableBytes what the machine and the cgroup leave
     */
    record Sample(long processBytes, long heapPeakBytes, long availableBytes) {}

    private final Supplier<Sample> samples;
    private final long heapBytesMax;
    private final Consumer<String> notices;
    private long clusterBytes = BYTES_MIN;
    private long heapBytes = BYTES_MIN;
    private int runningBefore;
    private int runningMax = 1;
    private boolean hasTold;

    /** @param notices is told the first time that memory keeps a cluster from starting */
    ClusterMemory(Supplier<Sample> samples, long heapBytesMax, Consumer<String> notices) {
        this.samples = samples;
        this.heapBytesMax = heapBytesMax;
        this.notices = notices;
    }

    static ClusterMemory ofThisMachine(Consumer<String> notices) {
        var memory = new AvailableMemory(Path.of("/"));
        var heap = new LiveHeap(Runtime.getRuntime().maxMemory() / (4 * HEAP_HEADROOM));
        return new ClusterMemory(
                () -> new Sample(
                        ProcessHandle.current()
                                .descendants()
                                .mapToLong(process -> memory.bytesOf(process.pid()))
                                .sum(),
                        heap.peakBytes(),
                        memory.bytes()),
                Runtime.getRuntime().maxMemory(),
                notices);
    }

    /** Returns whether one more cluster fits beside so many, each of which may still grow to the largest so far. */
    boolean hasRoom(int running) {
        Sample sample = samples.get();
        runningMax = Math.max(runningMax, running);
        // The nodes of a run that has just ended may still be there.
        clusterBytes = Math.max(clusterBytes, sample.processBytes() / Math.max(1, Math.max(running, runningBefore)));
        heapBytes = Math.max(BYTES_MIN, sample.heapPeakBytes() / runningMax);
        runningBefore = running;
        Optional<String> lack = lack(running, sample);
        if (lack.isPresent() && !hasTold) {
            hasTold = true;
            notices.accept("Memory limits the clusters at once to " + running + ": " + lack.get() + ".");
        }
        // The admitted cluster contributes to the next peak of the heap, so it counts from now on.
        if (lack.isEmpty()) runningMax = Math.max(runningMax, running + 1);
        return lack.isEmpty();
    }

    private Optional<String> lack(int running, Sample sample) {
        long growth = Math.max(0, running * clusterBytes - sample.processBytes());
        if (sample.availableBytes() - growth < HEADROOM * (clusterBytes + heapBytes)) {
            return Optional.of("each takes up to " + (clusterBytes + heapBytes) / MIB + " MiB, and "
                    + Math.max(0, sample.availableBytes()) / MIB + " MiB are left");
        } else if ((running + 1) * HEAP_HEADROOM * heapBytes > heapBytesMax) {
            return Optional.of("judging a run takes up to " + heapBytes / MIB + " MiB of a heap of "
                    + heapBytesMax / MIB + " MiB; give Java more, as in MINOS_JAVA_OPTS=-Xmx"
                    + (2 * heapBytesMax / (MIB << 10) + 1) + "g");
        }
        return Optional.empty();
    }
}
