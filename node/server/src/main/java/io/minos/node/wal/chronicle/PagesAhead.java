package io.minos.node.wal.chronicle;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import net.openhft.chronicle.core.io.IOTools;

/**
 * Brings a segment's pages into memory just before they are written. A segment waits long for its turn, and the kernel
 * may evict its pages meanwhile. Page faults would read them back as large folios, and each sync of a small record
 * would then write a whole folio. {@link MappedByteBuffer#load} asks with {@code MADV_WILLNEED}, which reads single pages.
 */
final class PagesAhead implements AutoCloseable {
    /** The kernel reads no more than its readahead window for one request, and this is the usual one. */
    private static final int STEP_BYTES = 128 << 10;

    private final MappedByteBuffer segment;
    private int loaded;

    PagesAhead(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            segment = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
    }

    /** Loads what has not been loaded yet, up to a step beyond this position. */
    void loadPast(long position) {
        while (loaded < Math.min(position + STEP_BYTES, segment.capacity())) {
            int length = Math.min(STEP_BYTES, segment.capacity() - loaded);
            segment.slice(loaded, length).load();
            loaded += length;
        }
    }

    /** Unmaps the file now, since a deleted segment keeps its disk space while it is mapped. */
    @Override
    public void close() {
        loaded = segment.capacity();
        IOTools.clean(segment);
    }
}
