package io.minos.checker.check.profile;

import java.util.Arrays;

/**
 * Finds a text by Horspool's algorithm, which skips most of a line. Hunts run without Java's optimising compiler, and
 * {@link String#contains} then reads every character of every log once for each pattern.
 */
final class AsciiLiteral {
    private static final int LOW_BITS = 0x7f;

    private final String text;
    /** How far the text can move on, by the low bits of the line's character under its end. */
    private final int[] shifts = new int[LOW_BITS + 1];

    AsciiLiteral(String text) {
        this.text = text;
        Arrays.fill(shifts, text.length());
        for (int i = 0; i < text.length() - 1; i++) {
            shifts[text.charAt(i) & LOW_BITS] = text.length() - 1 - i;
        }
    }

    boolean isIn(String line) {
        int last = text.length() - 1;
        if (last < 3) {
            return line.contains(text);
        }
        char wanted = text.charAt(last);
        int length = line.length();
        int end = last;
        while (end < length) {
            char found = line.charAt(end);
            if (found == wanted && line.startsWith(text, end - last)) {
                return true;
            }
            end += shifts[found & LOW_BITS];
        }
        return false;
    }
}
