package io.minos.reports.compare;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.runs.RecordedRun;
import java.util.List;

/**
 * A bug that one side shows, or both.
 *
 * @param fingerprint of its gravest symptom in the example
 * @param inA the runs of A that show it
 * @param bug as the example shows it
 */
public record Finding(Fingerprint fingerprint, List<RecordedRun> inA, List<RecordedRun> inB, RunFinding bug) {
    /** What became of it from A to B. */
    public enum News {
        /** B alone shows it. */
        NEW("new", "New in B"),
        /** Both do. */
        KNOWN("known", "Known from A"),
        /** A alone does, and B did the same as a run that showed it. */
        GONE("gone", "Gone from B"),
        /** A alone does, and B did nothing of the kind. */
        NOT_TRIED("not-tried", "Not tried in B");

        private final String text;
        private final String words;

        News(String text, String words) {
            this.text = text;
            this.words = words;
        }

        /** As files call it. */
        public String text() {
            return text;
        }

        String words() {
            return words;
        }
    }

    public Finding {
        inA = List.copyOf(inA);
        inB = List.copyOf(inB);
    }

    News news(List<Pair> pairs) {
        if (!inB.isEmpty()) {
            return inA.isEmpty() ? News.NEW : News.KNOWN;
        }
        return pairs.stream()
                        .anyMatch(pair ->
                                inA.contains(pair.a()) && pair.b().judgement().verdict() != Verdict.UNKNOWN)
                ? News.GONE
                : News.NOT_TRIED;
    }

    /** The first run that shows it, of B if there is one. */
    public RecordedRun example() {
        return inB.isEmpty() ? inA.get(0) : inB.get(0);
    }

    /** Returns the known bug's name, or else the cause. */
    public String id() {
        return bug.id();
    }

    /** What the example shows, in words. */
    public String summary() {
        return bug.summary();
    }
}
