package io.minos.checker.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A file's lines as bytes: a torn one may end inside a character. LF, CR LF and CR alone each end a line. */
public final class Lines {
    private static final int FIRST_ROOM = 1 << 18;
    /** In bytes. More than any event takes; a file without line ends must not fill the memory. */
    private static final int LINE_MAX = 64 << 20;

    private final InputStream in;
    private byte[] buffer = new byte[FIRST_ROOM];
    private int filled;
    private int from;
    private int to;
    private int next;
    private long number;
    private boolean ended;

    public Lines(InputStream in) {
        this.in = in;
    }

    /** Goes to the next line. @return false: there is none */
    public boolean next() throws IOException {
        from = next;
        number++;
        int end = endOfLine();
        if (end < 0 && from == filled) return false;
        to = end < 0 ? filled : end;
        next = end < 0 ? filled : end + 1;
        return true;
    }

    /** Whether the line's end is there: a file that grows may have a part of its last line. */
    boolean whole() {
        return next > to;
    }

    private int endOfLine() throws IOException {
        int looked = from;
        while (true) {
            looked = lineBreak(buffer, looked, filled);
            if (looked < filled && buffer[looked] == '\n') return looked;
            if (looked + 1 < filled) return buffer[looked + 1] == '\n' ? looked + 1 : looked;
            if (ended) return looked < filled ? looked : -1;
            int before = from;
            fill();
            looked -= before - from;
        }
    }

    private static int lineBreak(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            byte one = bytes[i];
            if (one <= '\r' && (one == '\n' || one == '\r')) return i;
        }
        return to;
    }

    /** Reads on; what was before the line is gone then. */
    private void fill() throws IOException {
        if (from > 0) {
            System.arraycopy(buffer, from, buffer, 0, filled - from);
            filled -= from;
            to -= from;
            next -= from;
            from = 0;
        }
        if (filled == buffer.length) {
            if (filled >= LINE_MAX) throw new IOException("line " + number + " is longer than " + (LINE_MAX >> 20) + " MiB, which no line of a history is");
            buffer = Arrays.copyOf(buffer, filled * 2);
        }
        int read = in.read(buffer, filled, buffer.length - filled);
        if (read < 0) ended = true;
        else filled += read;
    }

    /** Of this line, from 1. */
    public long number() {
        return number;
    }

    /** What it begins with, blanks aside; 0: it is blank. */
    int first() {
        for (int i = from; i < to; i++) if (buffer[i] > ' ' || buffer[i] < 0) return buffer[i];
        return 0;
    }

    byte[] buffer() {
        return buffer;
    }

    /** Where the line begins in the buffer. */
    int from() {
        return from;
    }

    int length() {
        return to - from;
    }

    /** Returns the line's bytes, which are valid until the next line is read. */
    ByteBuffer bytes() {
        return ByteBuffer.wrap(buffer, from, to - from);
    }

    /** As well as it can be read. */
    public String text() {
        return new String(buffer, from, to - from, StandardCharsets.UTF_8);
    }
}
