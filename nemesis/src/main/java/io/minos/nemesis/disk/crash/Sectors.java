package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The content of a file. A sector's array never changes, so copies share it, and zeros take no memory. */
final class Sectors {
    /** A disk writes this many bytes wholly or not at all. */
    static final int BYTES = 512;
    /** The file system writes back blocks of 4 KiB, also on a machine whose pages have room for several. */
    static final int PER_PAGE = 8;

    private static final byte[] ZEROS = new byte[BYTES];
    private static final byte[] EMPTY_CHUNK = new byte[128 * BYTES];

    private final Map<Long, byte[]> sectors = new HashMap<>();
    private long size;

    static Sectors read(Path file) throws IOException {
        var content = new Sectors();
        byte[] chunk = new byte[EMPTY_CHUNK.length];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read; (read = in.readNBytes(chunk, 0, chunk.length)) > 0; content.size += read) {
                Arrays.fill(chunk, read, chunk.length, (byte) 0);
                if (Arrays.equals(chunk, EMPTY_CHUNK)) {
                    continue; // Most of a preallocated log is empty.
                }
                for (int at = 0; at < read; at += BYTES) {
                    if (!Arrays.equals(chunk, at, at + BYTES, ZEROS, 0, BYTES)) {
                        content.sectors.put((content.size + at) / BYTES, Arrays.copyOfRange(chunk, at, at + BYTES));
                    }
                }
            }
        }
        return content;
    }

    /** Turns a file that holds the old content into one that holds this content. */
    void write(Path file, Sectors old) throws IOException {
        Sectors resized = old.copy();
        resized.resize(size);
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(size);
            // Adjacent sectors are written together, since an aged store has hundreds of thousands.
            ByteBuffer run = ByteBuffer.allocate(EMPTY_CHUNK.length);
            long start = 0;
            for (Map.Entry<Long, byte[]> sector : differenceFrom(resized).entrySet()) {
                long offset = sector.getKey() * BYTES;
                if (offset != start + run.position() || run.remaining() < BYTES) {
                    out.seek(start);
                    out.write(run.array(), 0, run.position());
                    run.clear();
                    start = offset;
                }
                run.put(sector.getValue(), 0, (int) Math.min(BYTES, size - offset));
            }
            out.seek(start);
            out.write(run.array(), 0, run.position());
        }
    }

    long size() {
        return size;
    }

    long storedBytes() {
        return (long) sectors.size() * BYTES;
    }

    byte[] get(long sector) {
        return sectors.getOrDefault(sector, ZEROS);
    }

    void put(long sector, byte[] bytes) {
        if (Arrays.equals(bytes, ZEROS)) {
            sectors.remove(sector);
        } else {
            sectors.put(sector, bytes);
        }
    }

    void extendTo(long bytes) {
        size = Math.max(size, bytes);
    }

    void resize(long bytes) {
        if (bytes < size) {
            long last = bytes / BYTES;
            if (size / BYTES - last < sectors.size()) {
                LongStream.rangeClosed(last + 1, size / BYTES).forEach(sectors::remove);
            } else {
                sectors.keySet().removeIf(sector -> sector > last);
            }
            put(last, upTo(bytes, get(last)));
        }
        size = bytes;
    }

    /** Returns the last sector of a file of this size, with zeros behind the file's end. */
    static byte[] upTo(long size, byte[] sector) {
        return Arrays.copyOf(Arrays.copyOf(sector, (int) (size % BYTES)), BYTES);
    }

    /** Returns the sectors that a write touches, as they would be after it. */
    NavigableMap<Long, byte[]> overwritten(long offset, ByteBuffer data) {
        NavigableMap<Long, byte[]> touched = new TreeMap<>();
        int done = 0;
        while (done < data.limit()) {
            long sector = (offset + done) / BYTES;
            int start = (int) ((offset + done) % BYTES);
            int length = Math.min(BYTES - start, data.limit() - done);
            byte[] bytes = length == BYTES ? new byte[BYTES] : Arrays.copyOf(get(sector), BYTES);
            data.get(done, bytes, start, length);
            touched.put(sector, Arrays.equals(bytes, ZEROS) ? ZEROS : bytes);
            done += length;
        }
        return touched;
    }

    /** Returns the sectors of this content in which the other differs. */
    NavigableMap<Long, byte[]> differenceFrom(Sectors other) {
        NavigableMap<Long, byte[]> different = new TreeMap<>();
        for (Map.Entry<Long, byte[]> sector : sectors.entrySet()) {
            if (!Arrays.equals(sector.getValue(), other.sectors.get(sector.getKey()))) {
                different.put(sector.getKey(), sector.getValue());
            }
        }
        for (Long sector : other.sectors.keySet()) {
            if (!sectors.containsKey(sector)) {
                different.put(sector, ZEROS);
            }
        }
        return different;
    }

    boolean isSameAs(Sectors other) {
        return size == other.size && differenceFrom(other).isEmpty();
    }

    Sectors copy() {
        var copy = new Sectors();
        copy.sectors.putAll(sectors);
        copy.size = size;
        return copy;
    }
}
