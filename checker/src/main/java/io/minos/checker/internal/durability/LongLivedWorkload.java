package io.minos.checker.internal.durability;

import io.minos.checker.internal.workload.CompanionWorkload;

/**
 * Clients that last for the whole run. The checks of registers, watches and leases judge them.
 *
 * @param connections whether each node has a connection that is idle from before the faults until after them
 * @param watches whether each node has a watch that never moves to another, if the workload {@code watch} runs
 * @param lease whether one lease is renewed throughout, if the workload {@code lease} runs
 */
public record LongLivedWorkload(boolean connections, boolean watches, boolean lease) implements CompanionWorkload {
    public LongLivedWorkload() {
        this(true, true, true);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0.6, dice -> this);
    }
}
