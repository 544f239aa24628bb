package io.minos.scenarios.run.maelstrom.workload;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maelstrom's options for workloads; each workload takes those that concern it.
 *
 * @param keyCount how many keys or logs are in use at a time; null: the workload's default
 * @param writesPerKeyMax after which a key is replaced; null: the workload's default
 */
public record WorkloadOptions(
        Topology topology,
        @Nullable Integer keyCount,
        @Nullable Integer writesPerKeyMax,
        int txnLengthMax) {
    public static final WorkloadOptions DEFAULT = new WorkloadOptions(Topology.GRID, null, null, 4);

    public WorkloadOptions with(Topology other) {
        return new WorkloadOptions(other, keyCount, writesPerKeyMax, txnLengthMax);
    }

    ActiveKeys keys(int defaultCount, int defaultWrites) {
        return new ActiveKeys(
                Objects.requireNonNullElse(keyCount, defaultCount),
                Objects.requireNonNullElse(writesPerKeyMax, defaultWrites));
    }
}
