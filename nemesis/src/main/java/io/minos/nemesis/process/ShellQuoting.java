package io.minos.nemesis.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes text for a place within a script, by the rules of POSIX, Shell Command Language, 2.2 and 2.6.3. */
final class ShellQuoting {
    /** These characters mean nothing to a shell, whatever quotes are open. */
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,=@%+-]+");

    private static final char UNQUOTED = '(';

    private ShellQuoting() {}

    /**
     * Returns what to append to a script so that the shell reads exactly these words.
     * Within quotes they become one word, with blanks between them.
     *
     * @param before the script up to that place
     */
    static String quoted(String before, List<String> words) {
        Deque<Character> open = openQuotes(before);
        String joined = String.join(" ", words);
        String quoted = switch (open.isEmpty() ? UNQUOTED : open.peek()) {
            case '\'' -> withinSingleQuotes(joined);
            case '"' -> joined.replaceAll("[$`\"\\\\]", "\\\\$0");
            default -> words.stream().map(ShellQuoting::word).collect(Collectors.joining(" "));
        };
        // The shell removes one level of backslashes before it reads the command between backquotes.
        return open.contains('`') ? quoted.replaceAll("[$`\\\\]", "\\\\$0") : quoted;
    }

    private static String word(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + withinSingleQuotes(text) + "'";
    }

    private static String withinSingleQuotes(String text) {
        return text.replace("'", "'\\''");
    }

    /** Returns the quotes and parentheses that are open at the end of the script, the innermost first. */
    private static Deque<Character> openQuotes(String script) {
        Deque<Character> open = new ArrayDeque<>();
        for (int at = 0; at < script.length(); at++) {
            char next = script.charAt(at);
            char within = open.isEmpty() ? UNQUOTED : open.peek();
            if (next == within && next != '(' || next == ')' && within == '(') {
                open.poll();
            } else if (within == '\'') {
                continue;
            } else if (next == '\\') {
                at++;
            } else if (next == '`' || (within == '"' ? script.startsWith("$(", at - 1) : "'\"(".indexOf(next) >= 0)) {
                open.push(next);
            } else if (next == '#' && within != '"' && (at == 0 || Character.isWhitespace(script.charAt(at - 1)))) {
                at = (script + "\n").indexOf('\n', at); // An apostrophe in a comment opens nothing.
            }
        }
        return open;
    }
}
