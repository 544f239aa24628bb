package io.minos.checker.interop;

import java.util.regex.Pattern;

/**
 * Removes what a terminal or a web page adds to a history: escape sequences, such as colour codes, and invisible
 * characters. No-break spaces and their kin become spaces. Within a quoted string only escape sequences are removed.
 */
final class PastedText {
    /** What {@link #next} returns for a character that is left out. */
    static final int NOTHING = -1;
    private static final char ESCAPE = 0x1b;
    private static final char BELL = 0x07;
    /** A colour code whose escape character was spelled out, as by syslog, JSON or {@code cat -v}, or was lost. */
    private static final Pattern SPELLED_OUT = Pattern.compile(
            "(?:\\^\\[|#033|\\\\(?:033|e|x1[bB]|u001[bB])|[\\x{241b}\\x{fffd}\\x{2190}])\\[[0-9;]*[mK]"
                    + "|\\[[0-9][0-9;]{0,20}m(?![^\"]*\"[^\"]*$)");

    private enum State { TEXT, AFTER_ESCAPE, IN_SEQUENCE, IN_COMMAND }

    private State state = State.TEXT;
    private boolean quoted;
    private boolean afterBackslash;

    /** Returns what stands for the next character of the text, or {@link #NOTHING}. A line end ends every state. */
    int next(char c) {
        if (c == '\n') {
            state = State.TEXT;
            quoted = false;
        } else if (c == ESCAPE || state != State.TEXT) {
            state = c == ESCAPE ? State.AFTER_ESCAPE : inEscape(c);
            return NOTHING;
        }
        if (c == '"' && !afterBackslash) quoted = !quoted;
        afterBackslash = c == '\\' && !afterBackslash;
        return quoted ? c : unquoted(c);
    }

    /** The forms of ECMA-48: a control sequence, a command string, or a final character after intermediate ones. */
    private State inEscape(char c) {
        return switch (state) {
            case AFTER_ESCAPE -> c == '[' ? State.IN_SEQUENCE : c == ']' ? State.IN_COMMAND
                    : c < '0' ? State.AFTER_ESCAPE : State.TEXT;
            case IN_SEQUENCE -> c < '@' ? State.IN_SEQUENCE : State.TEXT;
            default -> c == BELL ? State.TEXT : State.IN_COMMAND;
        };
    }

    private static int unquoted(char c) {
        if (c < 0x80) return c;
        return Character.isSpaceChar(c) ? ' ' : Character.getType(c) == Character.FORMAT ? NOTHING : c;
    }

    static String cleaned(String text) {
        PastedText pasted = new PastedText();
        StringBuilder clean = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            int c = pasted.next(text.charAt(i));
            if (c != NOTHING) clean.append((char) c);
        }
        return clean.toString();
    }

    /** Returns a line of a log without the colour codes and no-break spaces that are spelled out in it. */
    static String withoutSpelledOutCodes(String line) {
        String spaced = line.replace("&nbsp;", " ");
        return spaced.indexOf('[') < 0 ? spaced : SPELLED_OUT.matcher(spaced).replaceAll("");
    }
}
