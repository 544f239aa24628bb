package io.minos.scenarios.bench;

import io.minos.checker.finding.CertificateTiming;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Measures how long the certificate of a history with revisions takes to find and to verify, and with how much memory. */
public final class WitnessBench {
    private static final double NANOS = 1e9;
    private static final double MEBI = 1 << 20;

    private final Path directory;
    private final int unknown;
    private final long seed;
    private final Consumer<String> out;

    /** @param unknown operations without an answer, in each history */
    public WitnessBench(Path directory, int unknown, long seed, Consumer<String> out) {
        this.directory = directory;
        this.unknown = unknown;
        this.seed = seed;
        this.out = out;
    }

    /**
     * One history of each size.
     *
     * @return whether the verifier has accepted a certificate of each
     */
    public boolean run(List<Integer> sizes) throws IOException {
        out.accept("operations  file MiB  read s  search s  replay s  read and replay, µs each  heap MiB");
        boolean right = true;
        for (int size : sizes) {
            Path file = directory.resolve("history-" + size + ".jsonl");
            EtcdLoad.write(file, size, unknown, seed);
            try {
                System.gc();
                pools().forEach(MemoryPoolMXBean::resetPeakUsage);
                CertificateTiming timing = CertificateTiming.of(file);
                long heap = pools().stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum();
                right &= timing.isProved();
                out.accept(String.format(Locale.ROOT, "%,10d  %,8.0f  %6.2f  %8.2f  %8.2f  %24.1f  %,8.0f  %s", size, Files.size(file) / MEBI,
                        timing.readNanos() / NANOS, timing.searchNanos() / NANOS, timing.replayNanos() / NANOS,
                        (timing.readNanos() + timing.replayNanos()) / 1e3 / size, heap / MEBI, timing.isProved() ? "proved" : "NOT PROVED"));
            } finally {
                Files.delete(file);
            }
        }
        return right;
    }

    private static List<MemoryPoolMXBean> pools() {
        return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP).toList();
    }
}
