package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What one rule says of one thing.
 *
 * @param rule the field of the policy, or {@value #VIOLATIONS} or {@value #RUNS}, which hold without one
 * @param subject what it is about: a scenario, a fingerprint, a measure; empty: all runs together
 * @param verdict VALID: it may ship; INVALID: it must not; UNKNOWN: there is not enough evidence
 * @param says a sentence, or several
 * @param places the runs that show it
 * @param target which of several candidates it is about, in the policy's words; empty if there is only one
 */
public record Finding(String rule, String subject, Verdict verdict, String says, List<Place> places, String target) {
    public static final String VIOLATIONS = "violations";
    public static final String RUNS = "runs";

    private static final int RUNS_MAX = 5;

    /** @param says what of the run matters here; empty: that it is one of them */
    public record Place(String run, String says) {}

    public Finding {
        places = List.copyOf(places);
    }

    public Finding(String rule, String subject, Verdict verdict, String says, List<Place> places) {
        this(rule, subject, verdict, says, places, "");
    }

    Finding(String rule, String subject, Verdict verdict, String says) {
        this(rule, subject, verdict, says, List.of());
    }

    /** Returns the same finding about one of several candidates. */
    Finding of(String candidate) {
        return new Finding(rule, subject, verdict, says, places, subject.equals(candidate) ? "" : candidate);
    }

    /** Returns whether it is about the violations of one fingerprint, which reports for people group into bugs. */
    public boolean isViolation() {
        return rule.equals(VIOLATIONS) && !subject.isEmpty();
    }

    boolean isWaived() {
        return isViolation() && verdict == Verdict.VALID;
    }

    /** {@code scenarios default}, or {@code scenarios default on etcd 3.6}. */
    public String title() {
        return (rule + " " + subject).strip() + (target.isEmpty() ? "" : " on " + target);
    }

    /** With the first runs that show it, and how many more there are. */
    public String text() {
        String runs = places.stream().limit(RUNS_MAX).map(place -> place.run() + (place.says().isEmpty() ? "" : " (" + place.says() + ")")).collect(Collectors.joining(", "));
        return says + (places.isEmpty() ? "" : " Runs: " + runs + (places.size() > RUNS_MAX ? " and " + (places.size() - RUNS_MAX) + " more" : "") + ".");
    }
}
