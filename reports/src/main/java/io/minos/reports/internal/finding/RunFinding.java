package io.minos.reports.internal.finding;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.KnownBug;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One bug, as one run shows it.
 *
 * @param id the name of the known bug, or else the cause; it is the same under every seed
 * @param store the name of the store, without a version; empty if the run names none
 * @param symptoms at least one: the gravest, and then its consequences
 */
@com.fasterxml.jackson.annotation.JsonInclude(com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL)
public record RunFinding(String id, String store, @Nullable KnownBug knownBug, List<Sign> symptoms) {

    /** What follows a cause in a baseline if the cause is accepted even before a run's first fault. */
    static final String WITHOUT_FAULT = " without a fault";

    /**
     * The anomalies of a finding that have one cause and one fingerprint.
     *
     * @param title a clause that says what the store did
     * @param summary the summary of the best example
     * @param withoutFault whether one of the anomalies was seen before the run's first fault
     */
    public record Sign(String cause, String fingerprint, String title, String summary, boolean withoutFault) {

        /** Returns what a baseline must list to accept this symptom. */
        String label() {
            return cause + (withoutFault ? WITHOUT_FAULT : "");
        }
    }

    public RunFinding {
        symptoms = List.copyOf(symptoms);
        if (id == null || store == null || symptoms.isEmpty()) {
            throw new IllegalArgumentException("a finding needs an id, a store and a symptom");
        }
    }

    /** Returns a finding of which only the fingerprint was stored. */
    public static RunFinding ofFingerprint(String store, Fingerprint fingerprint, String summary) {
        String anomaly = fingerprint.promise() + "/" + fingerprint.what();
        String cause = CauseRule.of(anomaly).name();
        return new RunFinding(cause, store, null, List.of(new Sign(cause, fingerprint.toString(),
                "the check " + fingerprint.promise() + " fails", summary, false)));
    }

    /** Returns a clause that says what the store did, such as "an acknowledged write is lost". */
    public String title() {
        return knownBug == null ? symptoms.get(0).title() : knownBug.what();
    }

    /** Returns the summary of the best example. */
    public String summary() {
        return symptoms.get(0).summary();
    }

    public List<String> fingerprints() {
        return symptoms.stream().map(Sign::fingerprint).distinct().toList();
    }
}
