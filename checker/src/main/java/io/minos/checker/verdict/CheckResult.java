package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What one checker says.
 *
 * @param check the checker: "linearizable-register", "set", "watch", "durability", …
 * @param promise in words, what was promised
 * @param reason one line: why this verdict ("1,204 operations on 31 keys, each key linearizable")
 * @param anomalies each violation, as data; the first is the one to show; at most 20 or one of each fingerprint, {@code anomalyCount} says how many there were
 * @param violations all of them, by fingerprint, the first found first
 * @param facts figures of the check, in order of insertion, for tables
 * @param millis time the check took
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CheckResult(String check, String promise, Verdict verdict, String reason, List<Anomaly> anomalies, long anomalyCount, List<Violations> violations, Map<String, Object> facts,
        long millis) {
    /** The fact of an UNKNOWN result whose check crashed. */
    public static final String CRASHED = "crashed";
    /** The fact with a sentence for each exit or hang that may be a bug, although the history does not prove that. */
    public static final String TO_CONFIRM = "toConfirm";
    /** The fact with the reason for which a search ended without a decision. */
    public static final String SEARCH_GAVE_UP = "search";

    /** The fact of a result that rests on a user's own checker. */
    public static final String USERS_CHECKER = "usersChecker";
    /** The fact of a VALID result that says how it passed: {@value #PROVED} or {@value #NO_ANOMALY_FOUND}. */
    private static final String PASSED = "passed";
    private static final String PROVED = "proved";
    private static final String NO_ANOMALY_FOUND = "no anomaly found";

    /** The fact of a VALID result that says what the pass rests on, if that is the verifier or a measurement. */
    private static final String BASIS = "basis";

    /** What a pass rests on. Reports show these words. */
    public enum Basis {
        /** The verifier has accepted a certificate from which the guarantee follows. */
        PROVED,
        /** The check itself has replayed an order, or has compared every response. The verifier does not cover it. */
        DEMONSTRATED,
        /** The check is about times, logs or faults, which no certificate can show. */
        MEASURED,
        /** The check has found none of the violations that it looks for. */
        NO_ANOMALY_FOUND;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public CheckResult {
        reason = Brief.of(reason);
        anomalies = Parts.list(anomalies);
        violations = Parts.list(violations);
        facts = Parts.map(facts);
    }

    public CheckResult(String check, String promise, Verdict verdict, String reason, List<Anomaly> anomalies, long anomalyCount, Map<String, Object> facts, long millis) {
        this(check, promise, verdict, reason, anomalies, anomalyCount, List.of(), facts, millis);
    }

    /** Returns whether the check ended with an exception, which is a failure of Minos. */
    public boolean crashed() {
        return facts.containsKey(CRASHED);
    }

    /** Returns whether the pass was shown for this history, as policies demand it. {@link #basis} says by what. */
    public boolean proved() {
        return verdict == Verdict.VALID && PROVED.equals(facts.get(PASSED));
    }

    /** Returns how the check passed, {@value #PROVED} or {@value #NO_ANOMALY_FOUND}; empty if it is not VALID. */
    public String passed() {
        return verdict != Verdict.VALID ? "" : proved() ? PROVED : NO_ANOMALY_FOUND;
    }

    /** Returns what the pass rests on; empty if the result is not VALID. */
    public Optional<Basis> basis() {
        if (verdict != Verdict.VALID) return Optional.empty();
        if (Basis.MEASURED.toString().equals(facts.get(BASIS))) return Optional.of(Basis.MEASURED);
        return Optional.of(!proved() ? Basis.NO_ANOMALY_FOUND : PROVED.equals(facts.get(BASIS)) ? Basis.PROVED : Basis.DEMONSTRATED);
    }

    /** Returns the same pass on another basis, and any other result as it is. A proof outweighs a search that gave up. */
    public CheckResult resting(Basis basis) {
        if (verdict != Verdict.VALID) return this;
        Map<String, Object> stated = new LinkedHashMap<>(facts);
        if (basis != Basis.MEASURED) stated.put(PASSED, basis == Basis.NO_ANOMALY_FOUND ? NO_ANOMALY_FOUND : PROVED);
        if (basis == Basis.PROVED) stated.remove(SEARCH_GAVE_UP);
        stated.compute(BASIS, (name, earlier) -> basis == Basis.PROVED || basis == Basis.MEASURED ? basis.toString() : null);
        return new CheckResult(check, promise, verdict, reason, anomalies, anomalyCount, violations, stated, millis);
    }

    /** Returns the reason, which for a pass begins with what the pass rests on. */
    public String passedAndReason() {
        return basis().map(Basis::toString).orElse("") + (whySearchGaveUp().isPresent() ? ", but the search gave up" : "")
                + (passed().isEmpty() || reason.isEmpty() ? "" : ": ") + reason;
    }

    /** Returns why the search of a VALID result ended without a decision; empty if it decided, or there was none. */
    public Optional<String> whySearchGaveUp() {
        return verdict == Verdict.VALID && facts.get(SEARCH_GAVE_UP) instanceof String why ? Optional.of(why)
                : Optional.empty();
    }

    /** Returns the same result, whose facts say how it passed if and only if it is VALID. */
    public CheckResult withPassed() {
        Map<String, Object> stated = new LinkedHashMap<>(facts);
        stated.compute(PASSED, (name, earlier) -> verdict == Verdict.VALID ? passed() : null);
        return new CheckResult(check, promise, verdict, reason, anomalies, anomalyCount, violations, stated, millis);
    }

    /** Returns the first of the writes that faults must have undone if the guarantee is to hold, each in words. */
    public List<String> lostWrites() {
        return facts.get("lostWrites") instanceof List<?> all ? all.stream().map(String::valueOf).toList() : List.of();
    }

    /** Returns the number of all those writes. */
    public long lostWriteCount() {
        return facts.get("lostWriteCount") instanceof Number count ? count.longValue() : 0;
    }

    /** The same, with other accounts of the same anomalies. */
    public CheckResult with(List<Anomaly> anomalies) {
        return new CheckResult(check, promise, verdict, reason, anomalies, anomalyCount, violations, facts, millis);
    }

    /** The same, with the time the check took. */
    public CheckResult in(long millis) {
        return new CheckResult(check, promise, verdict, reason, anomalies, anomalyCount, violations, facts, millis);
    }
}
