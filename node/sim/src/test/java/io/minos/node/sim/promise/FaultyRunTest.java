package io.minos.node.sim.promise;

import io.minos.node.sim.BrokenPromise;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whole replicas under power cuts, partitions, lost messages, pauses, full disks and compaction; {@code -Dminos.sim.seeds=1..500} for more. */
@Tag("oracle")
class FaultyRunTest {
    static java.util.stream.LongStream seeds() {
        long first = Long.getLong("minos.seed", 1);
        long last = first + (Boolean.getBoolean("minos.deep") ? 300 : 30) - 1;
        String[] range =
                System.getProperty("minos.sim.seeds", first + ".." + last).split("\\.\\.");
        return java.util.stream.LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void promises_hold_under_faults(long seed) {
        FaultyRun run = new FaultyRun(seed);
        try {
            run.play();
        } catch (BrokenPromise broken) {
            throw new AssertionError(
                    broken.getMessage() + "\n"
                            + String.join("\n", run.cluster().log().newest(40)),
                    broken);
        }
    }
}
