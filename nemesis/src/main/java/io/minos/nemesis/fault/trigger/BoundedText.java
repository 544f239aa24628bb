package io.minos.nemesis.fault.trigger;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A text whose characters can be read only so often, which ends a regular expression that backtracks without end. */
final class BoundedText implements CharSequence {
    private static final long READS_MIN = 1_000_000;
    private static final long READS_PER_CHARACTER = 100;

    private static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;

        Exhausted() {
            super(null, null, false, false);
        }
    }

    private final String text;
    private long readsLeft;

    private BoundedText(String text) {
        this.text = text;
        readsLeft = READS_MIN + READS_PER_CHARACTER * text.length();
    }

    /** Returns the first match; empty also if the search takes too many steps or too much stack. */
    static Optional<MatchResult> find(Pattern pattern, String text) {
        try {
            Matcher matcher = pattern.matcher(new BoundedText(text));
            return matcher.find() ? Optional.of(matcher.toMatchResult()) : Optional.empty();
        } catch (Exhausted | StackOverflowError e) {
            return Optional.empty();
        }
    }

    @Override
    public char charAt(int index) {
        if (--readsLeft < 0) {
            throw new Exhausted();
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
