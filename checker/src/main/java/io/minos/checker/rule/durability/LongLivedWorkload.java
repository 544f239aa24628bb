package io.minos.checker.rule.durability;

import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.Meaning;

/** Clients that last for the whole run. The checks of registers, watches and leases judge them. */
public record LongLivedWorkload(
        @Meaning("With `true`, each node has a connection that is idle during the faults, and is used afterwards. It"
                + " may break, but must not answer wrongly.")
        boolean connections,

        @Meaning("With `true`, and beside the workload `watch`, one further stream stays open on each node for the"
                + " whole run.")
        boolean watches,

        @Meaning("With `true`, and beside the workload `lease`, one further lease is renewed for the whole run.")
        boolean lease)
        implements CompanionWorkload {
    public LongLivedWorkload() {
        this(true, true, true);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0.6, dice -> this);
    }
}
