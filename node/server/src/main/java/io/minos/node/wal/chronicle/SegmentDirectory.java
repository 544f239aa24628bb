package io.minos.node.wal.chronicle;

import io.minos.node.wal.SegmentScan;
import io.minos.node.wal.StoredSegments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** The segments in a directory, read as files, without Chronicle and without a mapping. */
public record SegmentDirectory(SortedMap<Long, Path> files) implements StoredSegments {
    static final int READ_BYTES = 128 << 10;

    /** Those that are there now. */
    public static SegmentDirectory of(Path dir) throws IOException {
        return new SegmentDirectory(SegmentFiles.segments(dir));
    }

    /** @param expectedSeq as {@link SegmentScan#scan} */
    public static SegmentScan.Contents scan(Path file, long expectedSeq) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            // After a crash the newest segment is mostly zeros, which need no room in the heap.
            int size = size(channel);
            SegmentScan.Contents used = SegmentScan.scan(read(channel, usedBytesMax(channel, size)), expectedSeq);
            if (used.damage().isPresent() && used.bytes() < size) { // The last record may end in those zeros.
                return SegmentScan.scan(read(channel, size), expectedSeq);
            }
            return new SegmentScan.Contents(size, used.records(), used.end(), used.damage());
        }
    }

    @Override
    public SegmentScan.Contents scan(long segment, long expectedSeq) throws IOException {
        return scan(files.get(segment), expectedSeq);
    }

    @Override
    public SortedSet<Long> numbers() {
        return new TreeSet<>(files.keySet());
    }

    @Override
    public String name(long segment) {
        return files.get(segment).toString();
    }

    @Override
    public byte[] bytes(long segment) throws IOException {
        try (FileChannel channel = FileChannel.open(files.get(segment), StandardOpenOption.READ)) {
            return read(channel, size(channel));
        }
    }

    private static int size(FileChannel channel) throws IOException {
        return (int) Math.min(channel.size(), 2 * SegmentSize.BLOCK_BYTES_MAX);
    }

    /** Returns a length after which the file has only zeros. */
    private static int usedBytesMax(FileChannel channel, int size) throws IOException {
        if (size <= READ_BYTES) return size;
        ByteBuffer chunk = ByteBuffer.allocateDirect(READ_BYTES);
        ByteBuffer zeros = ByteBuffer.allocateDirect(READ_BYTES);
        int end = size;
        while (end > READ_BYTES
                && channel.read(chunk.clear(), end - READ_BYTES) == READ_BYTES
                && chunk.flip().equals(zeros)) {
            end -= READ_BYTES;
        }
        return end;
    }

    private static byte[] read(FileChannel channel, int length) throws IOException {
        ByteBuffer into = ByteBuffer.allocate(length);
        // Java reads through a native buffer as large as the read, and fresh memory is slow.
        while (into.position() < length
                && channel.read(into.limit(Math.min(length, into.position() + READ_BYTES)), into.position()) >= 0) {
            // reads on; a file that shrinks meanwhile ends in zeros
        }
        return into.array();
    }
}
