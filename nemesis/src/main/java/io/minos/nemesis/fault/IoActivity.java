package io.minos.nemesis.fault;

import java.util.Locale;

/** What a node does while the fault {@code io-point} waits for its system call. The fault starts all but the load. */
public enum IoActivity {
    LOAD,
    COMPACTION,
    DEFRAGMENTATION,
    SNAPSHOT,
    /** The node is killed and started again: it recovers from its files and catches up with the others. */
    START;

    /** Returns its name in scenario files. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
