package io.minos.nemesis.disk.crash;

import io.minos.checker.history.index.DroppedChange;
import java.util.List;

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

    /**
     * Returns the change as a loss of a node that is named later.
     *
     * @param paths those that its file has after the crash
     */
    DroppedChange dropped(long firstByte, List<String> paths) {
        DroppedChange.Kind kind = switch (cause.kind()) {
            case CREATE, LINK, UNNAMED -> DroppedChange.Kind.CREATION;
            case RENAME, EXCHANGE -> DroppedChange.Kind.RENAME;
            case REMOVE -> DroppedChange.Kind.REMOVAL;
            case RESIZE -> DroppedChange.Kind.RESIZE;
            case SET_ATTRIBUTE, REMOVE_ATTRIBUTE -> DroppedChange.Kind.ATTRIBUTE;
            default -> DroppedChange.Kind.WRITE;
        };
        String to = switch (kind) {
            case RENAME -> cause.other();
            case WRITE, RESIZE, ATTRIBUTE -> paths.isEmpty() || paths.contains(cause.path()) ? "" : paths.get(0);
            default -> "";
        };
        return new DroppedChange("", kind, cause.path(), to, firstByte, 1);
    }

    /** Makes the change durable. */
    abstract void commit();
}
