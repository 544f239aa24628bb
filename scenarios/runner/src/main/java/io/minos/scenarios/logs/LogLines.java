package io.minos.scenarios.logs;

import io.minos.checker.logs.StampedLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The lines of what a node has printed, whatever that is: a line is UTF-8 if it can be, else Latin-1, and one that is longer than
 * {@link #BYTES_MAX} ends there, never within a character. What gzip has packed is read like any other.
 */
final class LogLines implements Iterator<String> {
    static final int BYTES_MAX = 64 * 1024;
    static final String PACKED = ".gz";
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;
    private static final int BUFFER_BYTES = 256 * 1024;

    private final Path file;
    private final InputStream in;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final byte[] line = new byte[BYTES_MAX];
    private int at;
    private int end;
    /** How many bytes came before the buffer, and before the last line that was read. */
    private long bufferOffset;

    private long lineOffset;
    private @Nullable String next;

    private LogLines(Path file, InputStream in) {
        this.file = file;
        this.in = in;
    }

    /**
     * To be closed.
     *
     * @throws UncheckedIOException the file is not there or cannot be read; now, or at a line; the message names it
     */
    static Stream<String> of(Path file) {
        return of(file, 0);
    }

    /** As {@link #of(Path)}, without the first bytes. */
    static Stream<String> of(Path file, long fromByte) {
        return from(file, fromByte).stream();
    }

    /** As {@link StampedLog#lines}. */
    static Stream<String> stamped(Path file, LongConsumer arrival) {
        LogLines lines = from(file, 0);
        var stamps = new LogStamps(file);
        return lines.stream()
                .peek(line -> arrival.accept(stamps.micros(lines.lineOffset)))
                .onClose(stamps::close);
    }

    private static LogLines from(Path file, long fromByte) {
        try {
            return new LogLines(file, open(file, fromByte));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private Stream<String> stream() {
        return StreamSupport.stream(
                        Spliterators.spliteratorUnknownSize(this, Spliterator.ORDERED | Spliterator.NONNULL), false)
                .onClose(this::close);
    }

    private static InputStream open(Path file, long fromByte) throws IOException {
        InputStream in = Files.newInputStream(file);
        try {
            InputStream text = file.toString().endsWith(PACKED) ? new GZIPInputStream(in, BUFFER_BYTES) : in;
            text.skipNBytes(fromByte);
            return text;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    @Override
    public boolean hasNext() {
        if (next == null) {
            try {
                next = read();
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        return next != null;
    }

    @Override
    public String next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        String read = next;
        next = null;
        return read;
    }

    private @Nullable String read() throws IOException {
        int length = 0;
        boolean cut = false;
        boolean any = false;
        lineOffset = bufferOffset + Math.min(at, end);
        while (at < end || fill()) {
            any = true;
            int stop = at;
            while (stop < end && buffer[stop] != '\n') {
                stop++;
            }
            int taken = Math.min(stop - at, BYTES_MAX - length);
            System.arraycopy(buffer, at, line, length, taken);
            length += taken;
            cut |= taken < stop - at;
            at = stop + 1;
            if (stop < end) {
                break;
            }
        }
        return any ? text(length, cut) : null;
    }

    private boolean fill() throws IOException {
        bufferOffset += end;
        at = 0;
        end = Math.max(0, in.read(buffer));
        return end > 0;
    }

    private String text(int length, boolean cut) {
        int shown = !cut && length > 0 && line[length - 1] == '\r' ? length - 1 : length;
        String lenient = new String(line, 0, shown, StandardCharsets.UTF_8);
        if (lenient.indexOf(REPLACEMENT_CHARACTER) < 0) {
            return lenient;
        }
        CharBuffer text = CharBuffer.allocate(shown);
        // more input to come: half a character at the end is then no mistake, and left out
        boolean isUtf8 = !StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(line, 0, shown), text, !cut)
                .isError();
        return isUtf8 ? text.flip().toString() : new String(line, 0, shown, StandardCharsets.ISO_8859_1);
    }

    private void close() {
        try {
            in.close();
        } catch (IOException e) {
            // it was only read
        }
    }

    private static UncheckedIOException unreadable(Path file, IOException e) {
        return new UncheckedIOException("the log " + file + " cannot be read: " + e, e);
    }
}
