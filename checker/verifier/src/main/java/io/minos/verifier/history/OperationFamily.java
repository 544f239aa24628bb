package io.minos.verifier.history;

import java.util.List;

/** The operations that are replayed together or not at all, with the checks by which a scenario asks for them. */
public enum OperationFamily {
    REGISTERS(false, "linearizable-register"),
    SETS(false, "set"),
    /** Reads of a prefix, which count for whichever of its keys are replayed. */
    LISTINGS(false),
    TRANSACTIONS(true, "linearizable-txn"),
    COUNTERS(true, "counter"),
    BANKS(true, "bank"),
    LISTS(true, "list-append"),
    LEASES(false, "lease", "lock", "election", "lock-service"),
    LOCKS(false, "lock"),
    ELECTIONS(false, "election", "lock-service"),
    WATCHES(false, "watch"),
    COMPACTIONS(false, "compaction"),
    API(true, "api"),
    /** Operations that may change the store, and that the verifier does not know. */
    UNKNOWN(false);

    private final boolean needsStrictIsolation;
    private final List<String> checks;

    OperationFamily(boolean needsStrictIsolation, String... checks) {
        this.needsStrictIsolation = needsStrictIsolation;
        this.checks = List.of(checks);
    }

    public List<String> checks() {
        return checks;
    }

    /** Returns whether the run has asked for a guarantee that covers these operations. */
    public boolean isGuaranteed(HistoryHeader header) {
        return this != UNKNOWN
                && header.hasLinearizableReads()
                && (!needsStrictIsolation || header.isStrict())
                && (checks.isEmpty() || checks.stream().anyMatch(header::asksFor));
    }

    /** Returns whether {@code isolation} governs these operations, and not {@code reads}. */
    public boolean isOfTransactions() {
        return needsStrictIsolation;
    }

    /** Returns whether a store may keep these objects in any form, so that they are no keys to other operations. */
    public boolean isOfObjects() {
        return this == COUNTERS || this == BANKS || this == LISTS;
    }
}
