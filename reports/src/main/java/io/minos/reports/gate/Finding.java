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

    /**
     * How a rule reads to somebody who has not seen the policy.
     *
     * @param label a heading, with {@code %s} for the subject
     * @param unmet a clause that says what is wrong if the rule keeps a release back
     */
    private record Words(String label, String unmet) {}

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

    /** Returns whether a check ran as often as the policy demands and found violations, so that it is not "ok". */
    public boolean ranAndFailed() {
        return rule.equals("checks") && verdict == Verdict.VALID && !places.isEmpty();
    }

    boolean isWaived() {
        return isViolation() && verdict == Verdict.VALID;
    }

    /** {@code scenarios default}, or {@code scenarios default on etcd 3.6}. */
    public String title() {
        return (rule + " " + subject).strip() + (target.isEmpty() ? "" : " on " + target);
    }

    boolean isDoubt() {
        return rule.equals(Doubt.RULE);
    }

    /** Returns whether it is a doubt that the policy waives. */
    boolean isCaveat() {
        return verdict == Verdict.VALID && isDoubt();
    }

    /** Returns a heading in plain words. */
    String label() {
        return words().label().replace("%s", subject).strip() + (target.isEmpty() ? "" : " on " + target);
    }

    /** Returns a clause that says why it keeps the release back. */
    String gist() {
        return verdict == Verdict.INVALID && rule.equals("limits")
                ? "an outage lasted longer than the policy allows"
                : verdict == Verdict.INVALID && rule.equals("performance")
                        ? "it is slower than the policy allows"
                        : words().unmet();
    }

    private Words words() {
        return switch (rule) {
            case VIOLATIONS -> new Words("Violations %s", "a guarantee was violated");
            case RUNS -> new Words("Runs that count", "no run counts as evidence");
            case "candidate" -> new Words("Build %s", "it is unclear which build was tested");
            case "settings" -> new Words("Settings", "no run tested the settings that ship");
            case Doubt.RULE -> new Words("Doubt %s", Doubt.of(subject).gist());
            case "targets" -> new Words("Store %s", "a required store has too few runs");
            case "directories" -> new Words("Results", "results are missing");
            case "campaign" -> new Words("Planned runs", "planned runs are missing");
            case "scenarios" -> new Words("Scenario %s", "a required scenario has too few runs");
            case "checks" -> new Words("Check %s", "a required check ran too rarely");
            case "proved" -> new Words("Proof of %s", "a required proof is missing");
            case "unknown" -> new Words("Verdicts", "too many runs gave no verdict");
            case "toConfirm" -> new Words("Possible bug", "a node exited or hung, which may be a bug");
            case "attribution" -> new Words("Possible bug", "a run that failed may have tested this build");
            case "failures" -> new Words("Failure of Minos", "Minos itself failed in a run");
            case HuntDemand.RULE -> new Words("Random tests (hunt)", "too few random tests gave a verdict");
            case CoverageDemand.RULE -> new Words("Request %s", "required requests were answered too rarely");
            case "assertions" -> new Words("Assertion %s", "a required assertion was never reached");
            case "operations" -> new Words("Operations", "the runs have too few operations");
            case "faults" -> new Words("Faults", "too few faults took effect");
            case "leaderChanges" -> new Words("Leader changes", "the leader changed too rarely");
            case "limits" -> new Words("Outages", "the runs do not show that outages are short enough");
            case "performance" -> new Words("Speed", "its speed cannot be compared with earlier runs");
            case "bugs" -> new Words("Rare bugs", "too few runs have passed to rule out rare bugs");
            case "certificates" -> new Words("Second check of the results", "a result was not confirmed");
            default -> new Words(rule + " %s", "the policy's " + rule + " is not met");
        };
    }

    /** With the first runs that show it, and how many more there are. */
    public String text() {
        String runs = places.stream()
                .limit(RUNS_MAX)
                .map(place -> place.run() + (place.says().isEmpty() ? "" : " (" + place.says() + ")"))
                .collect(Collectors.joining(", "));
        return says
                + (places.isEmpty()
                        ? ""
                        : " Runs: " + runs
                                + (places.size() > RUNS_MAX ? " and " + (places.size() - RUNS_MAX) + " more" : "")
                                + ".");
    }
}
