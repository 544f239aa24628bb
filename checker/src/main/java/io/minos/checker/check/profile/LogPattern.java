package io.minos.checker.check.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A regular expression of a profile. A search gives up before it can hang a check. Thread-safe. */
public final class LogPattern {
    /** How many characters a search may read, for each character of the line. Usual patterns read a few. */
    private static final int STEPS_PER_CHARACTER_MAX = 1_000;
    /** The parts of an expression: an escape, a class of characters, a bounded repetition, or one character. */
    private static final Pattern TOKEN = Pattern.compile("(?s)\\\\.|\\[\\^?(?:\\\\.|[^]\\[])++]|\\{[^}]*}|.");
    /** Flags, quotations and escapes with operands change what the characters after them mean. */
    private static final Pattern MODAL = Pattern.compile("\\(\\?[a-zA-Z-]+\\)|\\\\[QcuxkN\\d]|\\\\[pP]\\w");

    private final Pattern pattern;
    /** Every line that matches has one of these, which are much quicker to look for. */
    private final AsciiLiteral[] literals;

    /** A search took too many steps, so it is not known whether the line matches. */
    public static final class TooSlow extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TooSlow(String regex) {
            super("the profile's pattern " + regex + " takes too long on a line; simplify it");
        }
    }

    LogPattern(String regex) {
        pattern = Pattern.compile(regex);
        literals = (MODAL.matcher(regex).find() ? List.of("") : literals(regex))
                .stream().map(AsciiLiteral::new).toArray(AsciiLiteral[]::new);
    }

    /** Returns the longest plain text outside all groups, for each alternative of the expression. */
    private static List<String> literals(String regex) {
        List<String> literals = new ArrayList<>();
        StringBuilder run = new StringBuilder();
        String longest = "";
        int depth = 0;
        for (String token :
                TOKEN.matcher(regex + "|").results().map(MatchResult::group).toList()) {
            char first = token.charAt(0);
            char last = token.charAt(token.length() - 1);
            if (token.equals("[")) return List.of(""); // Classes within classes are not followed.
            boolean isPlain = first == '\\' ? !Character.isLetter(last) : "[{()|?*+.^$".indexOf(first) < 0;
            if (isPlain && depth == 0 && last < 0x80) {
                run.append(last);
                continue;
            }
            if ("?*{".indexOf(first) >= 0) run.setLength(Math.max(0, run.length() - 1));
            if (run.length() > longest.length()) longest = run.toString();
            run.setLength(0);
            depth += first == '(' ? 1 : first == ')' ? -1 : 0;
            if (first == '|' && depth == 0) {
                literals.add(longest);
                longest = "";
            }
        }
        return literals;
    }

    /** @throws TooSlow if the search gives up */
    public boolean isIn(String line) {
        return find(line).isPresent();
    }

    /** As {@link #isIn}, for a question on which no verdict depends: a search that gives up finds nothing. */
    public boolean isSurelyIn(String line) {
        try {
            return isIn(line);
        } catch (TooSlow e) {
            return false;
        }
    }

    /**
     * Returns the first match in the line.
     *
     * @throws TooSlow if the search gives up
     */
    public Optional<Matcher> find(String line) {
        for (AsciiLiteral literal : literals) {
            if (!literal.isIn(line)) continue;
            try {
                return Optional.of(pattern.matcher(new CountedText(line))).filter(Matcher::find);
            } catch (StackOverflowError e) {
                throw new TooSlow(toString());
            }
        }
        return Optional.empty();
    }

    /** Returns the text of a named group of a match; empty if the expression has no such group, or it took no part. */
    public static String group(Matcher match, String name) {
        return hasGroup(match.pattern().pattern(), name) ? Objects.requireNonNullElse(match.group(name), "") : "";
    }

    /** Returns whether the pattern has a group of this name. */
    public boolean hasGroup(String name) {
        return hasGroup(pattern.pattern(), name);
    }

    static boolean hasGroup(String regex, String name) {
        return regex.contains("(?<" + name + ">");
    }

    @Override
    public String toString() {
        return pattern.pattern();
    }

    private final class CountedText implements CharSequence {
        private final String text;
        private long stepsLeft;

        CountedText(String text) {
            this.text = text;
            stepsLeft = (text.length() + 10L) * STEPS_PER_CHARACTER_MAX;
        }

        @Override
        public char charAt(int index) {
            if (--stepsLeft < 0) throw new TooSlow(pattern.pattern());
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
