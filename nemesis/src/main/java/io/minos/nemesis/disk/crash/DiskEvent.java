package io.minos.nemesis.disk.crash;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * One change or sync of a node's files, as {@code disk-recorder.pl} reports it: the components in this order, with
 * numbers in big-endian order, and text and data behind their length.
 *
 * @param nanos when it happened, by {@link System#nanoTime}; the call returned later
 * @param beganNanos when a sync began; it saves only the changes before that time
 * @param path relative to the data directory, or absolute for a file outside it
 * @param other the new path of a rename, the target of a symbolic link, or the name of an extended attribute
 * @param data the bytes that were written; for a new file its mode, owner and group
 */
record DiskEvent(
        Kind kind,
        long nanos,
        long beganNanos,
        long inode,
        long offset,
        long length,
        String path,
        String other,
        ByteBuffer data) {
    private static final ByteBuffer NO_DATA = ByteBuffer.allocate(0);

    enum Kind {
        CREATE,
        LINK,
        RENAME,
        EXCHANGE,
        REMOVE,
        WRITE,
        RESIZE,
        SET_ATTRIBUTE,
        REMOVE_ATTRIBUTE,
        /** A file that was opened with {@code O_TMPFILE}, and that a link may name later. */
        UNNAMED,
        /** A change that the recorder cannot describe. */
        UNSEEN,
        OUTSIDE_WRITE,
        OUTSIDE_SYNC,
        OUTSIDE_RENAME,
        /** From now on the file can change without a write, for example through a mapping. */
        INDIRECT,
        /** What a part of such a file holds now. */
        CONTENT,
        FSYNC,
        FDATASYNC,
        /** An {@code msync}, or the end of a write with {@code O_DSYNC}. */
        SYNC_RANGE,
        SYNC_ALL,
        FAILED_SYNC,
        /** A record of {@code file-watch.pl}, whose letter and text are in {@code other}. */
        USE;

        boolean saves() {
            return this == FSYNC || this == FDATASYNC || this == SYNC_RANGE || this == SYNC_ALL;
        }
    }

    /** Returns an event that Minos causes itself, which covers a whole file. */
    static DiskEvent of(Kind kind, long nanos, String path) {
        return new DiskEvent(kind, nanos, nanos, 0, 0, Long.MAX_VALUE / 2, path, "", NO_DATA);
    }

    static DiskEvent read(DataInputStream in) throws IOException {
        return new DiskEvent(
                Kind.valueOf(text(in)),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                text(in),
                text(in),
                ByteBuffer.wrap(bytes(in)));
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }

    /** Returns the call and its files, such as "rename of a to b". */
    String call() {
        String file = path.isEmpty() ? "the data directory" : path;
        String call = switch (kind) {
            case CREATE, LINK, UNNAMED -> "creation of " + file;
            case RENAME, OUTSIDE_RENAME -> "rename of " + file + " to " + other;
            case EXCHANGE -> "exchange of " + file + " and " + other;
            case REMOVE -> "removal of " + file;
            case WRITE, CONTENT, UNSEEN, OUTSIDE_WRITE -> "write to " + file;
            case RESIZE -> "resize of " + file + " to " + length + " bytes";
            case SET_ATTRIBUTE, REMOVE_ATTRIBUTE -> "change of the attribute user." + other + " of " + file;
            case USE -> "use of a file";
            case INDIRECT -> "mapping of " + file;
            case FSYNC, FDATASYNC, SYNC_RANGE, SYNC_ALL, FAILED_SYNC, OUTSIDE_SYNC -> "sync of " + file;
        };
        return call.replaceAll("\\p{Cntrl}", "?");
    }

    DiskEvent withoutData() {
        return new DiskEvent(kind, nanos, beganNanos, inode, offset, length, path, other, NO_DATA);
    }
}
