package io.minos.nemesis.disk.crash;

import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A write or a resize. A write holds whole sectors as they were after it, so no crash state has a write without the
 * earlier writes to the same sector.
 */
final class DataChange extends UnsyncedChange {
    final Inode file;
    /** The size of the file after the change. */
    long size;
    /** Where the written bytes end. */
    final long end;

    final NavigableMap<Long, byte[]> sectors;
    final boolean resizes;
    /** Whether it is a write that makes the file longer. */
    final boolean appends;
    /** The replacement of a file, by a rename or by a truncation to nothing, for which ext4 writes this data early. */
    Optional<UnsyncedChange> flushedBy;

    private final long from;
    private final long to;

    DataChange(DiskEvent event, Inode file, long size, NavigableMap<Long, byte[]> sectors) {
        super(event);
        this.file = file;
        this.size = size;
        end = event.offset() + event.data().limit();
        this.sectors = sectors;
        resizes = event.kind() == DiskEvent.Kind.RESIZE;
        appends = !resizes && size > file.cached.size();
        DataChange previous = file.unsynced.peekLast();
        flushedBy = previous == null || !appends
                ? Optional.empty()
                : previous.resizes && previous.size == 0
                        ? Optional.of(previous)
                        : previous.flushedBy.filter(DataChange.class::isInstance);
        boolean exact = event.kind() == DiskEvent.Kind.WRITE && file.failed.isEmpty();
        from = exact ? event.offset() : 0;
        to = exact ? from + event.length() : size;
    }

    void applyTo(Sectors content, Set<Long> kept) {
        if (resizes) {
            content.resize(size);
        }
        for (long sector : kept) {
            content.put(sector, Objects.requireNonNull(sectors.get(sector)));
            content.extendTo(Math.min(size, (sector + 1) * Sectors.BYTES));
        }
    }

    /** Removes the part of this write that a later resize has cut off. */
    void truncate(long bytes) {
        size = Math.min(size, bytes);
        sectors.tailMap((bytes + Sectors.BYTES - 1) / Sectors.BYTES).clear();
        sectors.computeIfPresent(bytes / Sectors.BYTES, (last, sector) -> Sectors.upTo(bytes, sector));
    }

    @Override
    void commit() {
        applyTo(file.durable, sectors.keySet());
        file.unsynced.remove(this);
    }

    /** Describes the part of this write that lies in some of its sectors. */
    String describe(NavigableSet<Long> part) {
        return (part.size() < sectors.size() ? "a part of the " : "the ") + call() + " (" + bytes(part, from, to) + ")";
    }

    long firstByte(NavigableSet<Long> part) {
        return Math.max(from, part.first() * Sectors.BYTES);
    }

    /** Returns the sectors as ranges of bytes within limits, such as "bytes 100-511, 1024-1535". */
    static String bytes(NavigableSet<Long> sectors, long from, long to) {
        var text = new StringBuilder();
        for (long sector : sectors) {
            if (!sectors.contains(sector - 1)) {
                text.append(text.isEmpty() ? "bytes " : ", ").append(Math.max(from, sector * Sectors.BYTES));
            }
            if (!sectors.contains(sector + 1)) {
                text.append('-').append(Math.min(to, (sector + 1) * Sectors.BYTES) - 1);
            }
        }
        return text.toString();
    }
}
