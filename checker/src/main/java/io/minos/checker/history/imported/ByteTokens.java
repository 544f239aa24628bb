package io.minos.checker.history.imported;

import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads plain EDN or JSON without making objects. A scalar becomes a code: a small whole number stands for itself, and
 * any other text gets a number above those. The codes of 1, "1" and :1 are the same.
 */
final class ByteTokens {
    static final int END = 0;
    static final int NIL = Txns.NIL;
    static final int FIRST_WORD = 1_000_000_000;
    private static final int EVENT_BYTES_MAX = 1 << 18;
    private static final int DEPTH_MAX = 100;
    private static final byte BLANK = 1;
    private static final byte LETTER = 2;
    private static final int RECENT_BITS = 10;
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?\\d+");

    /** The text is damaged, or has something that only the general reader understands. */
    static final class NotPlain extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final InputStream in;
    private final boolean json;
    private final byte[] classes = new byte[256];
    /** The byte after the last one is {@link #END}, which ends every loop. */
    private final byte[] bytes = new byte[4 * EVENT_BYTES_MAX + 1];

    private final Numbering words = new Numbering();
    /** The codes of recent words of up to eight bytes, by the hash of those bytes. */
    private final long[] recentWords = new long[1 << RECENT_BITS];

    private final int[] recentCodes = new int[1 << RECENT_BITS];
    private int at;
    private int filled;
    private boolean ended;

    /** @param known the words that get the codes from {@link #FIRST_WORD} on */
    ByteTokens(InputStream in, boolean json, List<String> known) {
        this.in = in;
        this.json = json;
        known.forEach(words::ofValue);
        for (int c = '!'; c <= '~'; c++) classes[c] = "()[]{}\";\\#".indexOf(c) < 0 ? LETTER : 0;
        for (byte c : (json ? " ,\t\r\n:" : " ,\t\r\n").getBytes(StandardCharsets.US_ASCII)) classes[c] = BLANK;
    }

    static void require(boolean plain) {
        if (!plain) throw new NotPlain();
    }

    /** Makes sure that the next event is in memory. */
    void refill() throws IOException {
        if (ended || filled - at >= EVENT_BYTES_MAX) return;
        System.arraycopy(bytes, at, bytes, 0, filled - at);
        filled -= at;
        at = 0;
        filled += in.readNBytes(bytes, filled, bytes.length - 1 - filled);
        ended = filled < bytes.length - 1;
        bytes[filled] = END;
        require(!HeapLimit.isReached());
    }

    boolean isAtEnd() {
        return peek() == END && ended && at == filled;
    }

    /** Returns the next byte that is not blank, and leaves it. */
    int peek() {
        int i = at;
        while (classes[bytes[i] & 0xff] == BLANK) i++;
        at = i;
        return bytes[i];
    }

    boolean takes(int c) {
        if (peek() != c) return false;
        at++;
        return true;
    }

    /** Takes the beginning of a vector or a list, and returns its closing bracket; {@link #END} if none begins. */
    int opens() {
        return takes('[') ? ']' : takes('(') ? ')' : END;
    }

    /** Takes a tag such as {@code #jepsen.history.Op}, or the mark of a set, if one follows. */
    void skipTag() {
        if (!takes('#')) return;
        require(!json && bytes[at] != '_' && bytes[at] != '<');
        while (classes[bytes[at] & 0xff] == LETTER) at++;
    }

    long whole() {
        peek();
        int i = at;
        long number = 0;
        while (bytes[i] >= '0' && bytes[i] <= '9') number = 10 * number + bytes[i++] - '0';
        require(i > at && i - at < 20 && number >= 0 && classes[bytes[i] & 0xff] != LETTER);
        at = i;
        return number;
    }

    int scalar() {
        int first = peek();
        int from = at;
        int i = from;
        int number = 0;
        while (bytes[i] >= '0' && bytes[i] <= '9') number = 10 * number + bytes[i++] - '0';
        if (i > from && i - from <= (first == '0' ? 1 : 9) && classes[bytes[i] & 0xff] != LETTER) {
            at = i;
            return number;
        }
        long packed = first;
        i = from + 1;
        if (first == '"') {
            for (; bytes[i] != '"'; i++) {
                require(bytes[i] >= ' ' && bytes[i] != '\\');
                packed = (packed << 8) | bytes[i];
            }
            at = i + 1;
        } else {
            require(classes[first & 0xff] == LETTER);
            while (classes[bytes[i] & 0xff] == LETTER) packed = (packed << 8) | bytes[i++];
            at = i;
        }
        if (i - from > Long.BYTES) return code(from, i);
        int slot = (int) ((packed * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - RECENT_BITS));
        if (recentWords[slot] != packed) {
            recentCodes[slot] = code(from, i);
            recentWords[slot] = packed;
        }
        return recentCodes[slot];
    }

    private int code(int from, int to) {
        int mark = bytes[from] == '"' || bytes[from] == ':' ? 1 : 0;
        String text = new String(bytes, from + mark, to - from - mark, StandardCharsets.US_ASCII);
        if (mark == 0 && text.equals(json ? "null" : "nil")) return NIL;
        boolean number = PLAIN_NUMBER.matcher(text).matches();
        require(mark == 1 || number || Character.isLetter(text.charAt(0)));
        boolean small = number && text.charAt(0) != '-' && text.length() <= (text.charAt(0) == '0' ? 1 : 9);
        return small ? Integer.parseInt(text) : FIRST_WORD + words.ofValue(text);
    }

    String text(int code) {
        return code < FIRST_WORD ? Integer.toString(code) : words.value(code - FIRST_WORD);
    }

    /** Skips one value of any kind. */
    void skip(int depth) {
        require(depth < DEPTH_MAX);
        skipTag();
        int close = takes('{') ? '}' : opens();
        if (close != END) {
            while (!takes(close)) skip(depth + 1);
        } else if (takes('"')) {
            for (; bytes[at] != '"'; at++) {
                if (bytes[at] == '\\') at++;
                require(at < filled);
            }
            at++;
        } else {
            require(classes[bytes[at] & 0xff] == LETTER);
            while (classes[bytes[at] & 0xff] == LETTER) at++;
        }
    }

    int position() {
        return at;
    }

    /** Goes back to a position within the same event. */
    void reset(int position) {
        at = position;
    }
}
