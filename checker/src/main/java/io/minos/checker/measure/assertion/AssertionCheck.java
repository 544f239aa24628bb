package io.minos.checker.measure.assertion;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** Checks the assertions that nodes, adapters and test commands have reported. */
public final class AssertionCheck implements Check {
    public static final String NAME = "assertions";

    private static final int SLUG_LENGTH_MAX = 60;
    private static final int SUMMARY_DETAILS_MAX = 200;
    private static final AnomalyKind FAILED = new AnomalyKind(
            "failed-assertion",
            "Failed assertion",
            "a program's own assertion does not hold",
            "An always assertion holds whenever it is evaluated, and an unreachable one is never reached.");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !history.notes(F.ASSERTION).isEmpty()
                || !history.notes(F.ASSERTIONS_UNREAD).isEmpty();
    }

    /** Returns whether an assertion has failed in this history. */
    public static boolean hasFailure(History history) {
        return history.notes(F.ASSERTION).stream().map(AssertionNote::of).anyMatch(AssertionNote::failed);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(NAME, FAILED.expected(), history);
        Set<String> evaluated = new HashSet<>();
        var coverage = new AssertionCoverage();
        for (Event event : history.notes(F.ASSERTION)) {
            AssertionNote note = AssertionNote.of(event);
            coverage.add(note);
            if (note.hit()) evaluated.add(note.message());
            if (note.failed()) ruling.anomaly(anomaly(note).after(new Prelude(event.timeNanos(), List.of())));
        }
        for (Event event : history.notes(F.ASSERTIONS_UNREAD)) {
            JsonNode value = Objects.requireNonNull(event.value());
            ruling.doubt("a failed assertion may be missing, because the program of "
                    + value.path("source").asText() + " "
                    + value.path("problem").asText());
        }
        if (!concerns(history)) ruling.doubt("no program reported an assertion; is the SDK enabled in its build?");
        coverage.facts().forEach(ruling::fact);
        return ruling.result(Quantity.of(evaluated.size(), "assertion") + " evaluated, and none failed"
                + (coverage.unmet().isEmpty() ? "" : "; " + coverage.unmet().size() + " not met in this run"));
    }

    private static Anomaly anomaly(AssertionNote note) {
        String summary = "The " + note.type() + " assertion \"" + note.message() + "\" "
                + (note.type().equals("unreachable") ? "was reached" : "failed")
                + (note.location().isEmpty() ? "" : " at " + note.location());
        List<String> steps = new ArrayList<>();
        if (note.details().length() > SUMMARY_DETAILS_MAX) {
            steps.add("Details: " + note.details());
        } else if (!note.details().isEmpty()) {
            summary += ", with " + note.details();
        }
        steps.add("The program's output is in " + note.source() + ".");
        return new Anomaly(FAILED, summary + ".", null, List.of(), steps).shaped(slug(note.message()));
    }

    /** Returns a part of a fingerprint. Its hash keeps apart texts such as {@code a < b} and {@code a > b}. */
    static String slug(String text) {
        String words = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", " ");
        return (words.substring(0, Math.min(words.length(), SLUG_LENGTH_MAX)) + " "
                        + Integer.toHexString(text.hashCode()))
                .strip()
                .replaceAll(" +", "-");
    }
}
