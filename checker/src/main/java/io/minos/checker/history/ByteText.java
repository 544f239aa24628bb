package io.minos.checker.history;

import java.nio.charset.StandardCharsets;

/**
 * The text that a history has for the bytes of a key or value: one character for each byte, as in ISO 8859-1. A long
 * run of one byte at the end is abbreviated, so {@code 17x…4096} is {@code 17x} padded with {@code x} to 4,096 bytes.
 */
public final class ByteText {
    private static final char PADDED_TO = '…';
    private static final int RUN_MIN = 32;
    /** Well above the largest request that etcd can be configured to accept in practice. */
    private static final int BYTES_MAX = 16 << 20;

    private ByteText() {}

    /** Returns the text for these bytes. */
    public static String of(byte[] bytes) {
        return abbreviate(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Returns the bytes that a text stands for. */
    public static byte[] bytes(String text) {
        return expand(text).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the text for a string that has one character for each byte. */
    public static String abbreviate(String bytes) {
        int start = bytes.length() - 1;
        while (start > 0 && bytes.charAt(start - 1) == bytes.charAt(start)) {
            start--;
        }
        return bytes.length() - start <= RUN_MIN ? bytes : bytes.substring(0, start + 1) + PADDED_TO + bytes.length();
    }

    /**
     * Returns a string with one character for each byte, whose order is that of etcd.
     *
     * @throws IllegalArgumentException if the abbreviation is damaged
     */
    public static String expand(String text) {
        int mark = text.indexOf(PADDED_TO);
        if (mark < 0) {
            return text;
        }
        String digits = text.substring(mark + 1);
        int length = digits.matches("\\d{1,8}") ? Integer.parseInt(digits) : -1;
        if (mark == 0 || length < mark || length > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "\"" + PADDED_TO + "\" must follow a byte and precede a length of at most " + BYTES_MAX);
        }
        return text.substring(0, mark) + text.substring(mark - 1, mark).repeat(length - mark);
    }

    /** As {@link #expand}, but a damaged abbreviation stays as it is, and so matches no key or value of a store. */
    public static String expandOrKeep(String text) {
        try {
            return expand(text);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** Returns a text that contains keys and values for a person: with long runs shortened, and other bytes escaped. */
    public static String escape(String text) {
        StringBuilder shown = new StringBuilder();
        int start = 0;
        while (start < text.length()) {
            char c = text.charAt(start);
            int end = start + 1;
            while (end < text.length() && text.charAt(end) == c) {
                end++;
            }
            boolean shortened = end - start > RUN_MIN;
            for (int left = shortened ? 1 : end - start; left > 0; left--) {
                if (c < ' ' || (c > '~' && c <= 0xff)) {
                    shown.append("\\x").append(Character.forDigit(c >> 4, 16)).append(Character.forDigit(c & 15, 16));
                } else {
                    shown.append(c);
                }
            }
            if (shortened) {
                shown.append('{').append(end - start).append('}');
            }
            start = end;
        }
        return shown.toString();
    }
}
