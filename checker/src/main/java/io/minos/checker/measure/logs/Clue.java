package io.minos.checker.measure.logs;

import java.util.List;
import java.util.Objects;

/**
 * A fact that helps to locate the bug behind a violation. No verdict depends on it.
 *
 * @param sentence says what the fact is, without its time; it ends with a colon if lines follow
 * @param lines the store's own text, such as entries of a log or the frames of a thread
 */
public record Clue(Topic topic, String node, String sentence, List<Line> lines) {
    /** The order is that of a report. */
    public enum Topic {
        /** Where a node crashed, and how often. */
        CRASH,
        /** What the faults did to its files before that. */
        FILES,
        /** What a node logged when the trouble began. */
        ONSET,
        /** Where the threads of a node wait. */
        STACKS,
        /** What the store's profile needs if the node was right to stop. */
        PROFILE
    }

    /** @param nanos when it was logged; {@link DatedEntry#NO_TIME} if that is not known */
    public record Line(long nanos, String text) {
        public Line {
            Objects.requireNonNull(text);
        }

        static Line of(String text) {
            return new Line(DatedEntry.NO_TIME, text);
        }
    }

    public Clue {
        Objects.requireNonNull(topic);
        Objects.requireNonNull(node);
        Objects.requireNonNull(sentence);
        lines = List.copyOf(lines);
    }
}
