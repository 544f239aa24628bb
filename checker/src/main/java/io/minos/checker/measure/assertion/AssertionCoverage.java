package io.minos.checker.measure.assertion;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts in how many runs each assertion was met: a {@code sometimes} was true, or a {@code reachable} or an
 * {@code always} was reached.
 */
public final class AssertionCoverage {
    /** The facts of the check {@code assertions}, each a list of messages. */
    public static final String MET = "assertionsMet";

    public static final String UNMET = "assertionsNotMet";

    private final Map<String, Integer> runs = new TreeMap<>();

    /** Returns the coverage of these runs together. */
    public static AssertionCoverage of(List<Judgement> judgements) {
        var coverage = new AssertionCoverage();
        judgements.forEach(judgement -> judgement.checks().forEach(coverage::add));
        return coverage;
    }

    void add(AssertionNote note) {
        if (note.isGoal()) runs.merge(note.message(), note.isMet() ? 1 : 0, Math::max);
    }

    /** Adds the result of a run or a segment. Those of other checks add nothing. */
    public void add(CheckResult result) {
        Map.of(MET, 1, UNMET, 0).forEach((fact, count) -> {
            if (result.facts().get(fact) instanceof List<?> messages) {
                messages.forEach(message -> runs.merge(String.valueOf(message), count, Integer::sum));
            }
        });
    }

    /** Returns the number of runs that met each known assertion, by its message. */
    public Map<String, Integer> runs() {
        return Collections.unmodifiableMap(runs);
    }

    public List<String> met() {
        return runs.keySet().stream().filter(message -> runs.get(message) > 0).toList();
    }

    public List<String> unmet() {
        return runs.keySet().stream().filter(message -> runs.get(message) == 0).toList();
    }

    /** Returns the facts that {@link #add(CheckResult)} reads. */
    public Map<String, List<String>> facts() {
        Map<String, List<String>> facts = new TreeMap<>(Map.of(MET, met(), UNMET, unmet()));
        facts.values().removeIf(List::isEmpty);
        return facts;
    }
}
