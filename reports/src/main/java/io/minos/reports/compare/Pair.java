package io.minos.reports.compare;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.runs.RecordedRun;
import java.util.List;

/** The same scenario with the same seed, on both stores. */
public record Pair(RecordedRun a, RecordedRun b) {
    /** What must be the same, or the figures say nothing about the stores. */
    private static final List<String> CONDITIONS =
            List.of("durationMillis", "rate", "concurrency", "nodes", "plannedFaults", "driver");

    /** {@code smoke seed 7}. */
    public String name() {
        return name(a);
    }

    static String name(RecordedRun run) {
        return run.scenario() + " seed " + run.seed();
    }

    /** An UNKNOWN run may have done too little for its figures to mean anything. */
    boolean isDecided() {
        return a.judgement().verdict() != Verdict.UNKNOWN && b.judgement().verdict() != Verdict.UNKNOWN;
    }

    public boolean changed() {
        return a.judgement().verdict() != b.judgement().verdict();
    }

    /** How the two differ apart from the store, {@code durationMillis 15000 and 30000}; if at all, their speed is not compared. */
    public List<String> unlike() {
        return CONDITIONS.stream()
                .filter(this::differ)
                .map(name -> name + " " + said(a, name) + " and " + said(b, name))
                .toList();
    }

    /** Only newer runs say whether their driver was warm. */
    private boolean differ(String name) {
        boolean older =
                name.equals("driver") && (a.fact(name).isEmpty() || b.fact(name).isEmpty());
        return !older && !a.fact(name).equals(b.fact(name));
    }

    private static String said(RecordedRun run, String name) {
        return run.fact(name).isEmpty() ? "unknown" : run.fact(name);
    }
}
