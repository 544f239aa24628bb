package io.minos.checker.history.imported;

import java.io.IOException;
import java.io.Reader;

/** The characters of a history file, with CR and CR LF read as LF, and within the limits of docs/reference/limits.md. */
final class BoundedText extends Reader {
    static final int DEPTH_MAX = 500;
    static final int VALUES_PER_EVENT_MAX = 2_000_000;
    static final int CHARS_PER_EVENT_MAX = 64 << 20;
    static final String TOO_MANY_VALUES = "an event has more than 2 million values";
    private static final int CHARS_BETWEEN_HEAP_CHECKS = 1 << 18;

    private final Reader in;
    private final Pairs pairs;
    private boolean afterCr;
    private boolean ended;
    private char last = '\n';
    private long line = 1;
    private long chars;
    private long charsAtLastEvent;
    private long charsAtLastHeapCheck;

    /** @param pairs words the refusals */
    BoundedText(Reader in, Pairs pairs) {
        this.in = in;
        this.pairs = pairs;
    }

    /** Starts to count the length of the next event or log line. */
    void eventEnded() {
        charsAtLastEvent = chars;
    }

    /**
     * Returns whether the file has ended in this line, and without a line end, as it does when its writer was stopped.
     */
    boolean isCutOffIn(long number) {
        return ended && last != '\n' && line == number;
    }

    @Override
    public int read(char[] into, int from, int length) throws IOException {
        int kept = 0;
        while (kept == 0 && length > 0) {
            int read = in.read(into, from, length);
            if (read < 0) {
                ended = true;
                return -1;
            }
            kept = withLineFeeds(into, from, read);
        }
        chars += kept;
        checkLimits();
        return kept;
    }

    private int withLineFeeds(char[] text, int from, int length) {
        int to = from;
        for (int i = from; i < from + length; i++) {
            char c = text[i];
            if (c != '\n' || !afterCr) {
                last = c == '\r' ? '\n' : c;
                text[to++] = last;
                if (last == '\n') line++;
            }
            afterCr = c == '\r';
        }
        return to - from;
    }

    private void checkLimits() {
        if (chars - charsAtLastEvent > CHARS_PER_EVENT_MAX) {
            throw pairs.wrong(line, "an event or a line is longer than 64 MiB");
        }
        if (chars - charsAtLastHeapCheck < CHARS_BETWEEN_HEAP_CHECKS) return;
        charsAtLastHeapCheck = chars;
        if (HeapLimit.isReached()) throw pairs.wrong(line, "up to here the history takes " + HeapLimit.advice());
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
