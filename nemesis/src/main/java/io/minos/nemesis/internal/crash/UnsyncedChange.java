package io.minos.nemesis.internal.crash;

/** A change that a crash may undo. */
abstract sealed class UnsyncedChange permits DataChange, EntryChange {
    final long nanos;
    boolean committed;
    private final DiskEvent cause;

    UnsyncedChange(DiskEvent event) {
        nanos = event.nanos();
        cause = event.withoutData();
    }

    /** Returns the text of {@link DiskEvent#call}, which only the few changes that a crash undoes need. */
    String call() {
        return cause.call();
    }

    /** Makes the change durable. */
    abstract void commit();
}
