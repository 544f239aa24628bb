package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * What was broken, in words that are the same in every run and under every seed: {@code watch/watch/back-in-time}. Violations
 * that share it most likely have one cause. Waivers and comparisons of releases go by it, so none of its words may change for
 * what was seen before.
 *
 * @param promise the check that found it
 * @param operation the kind of operation that shows it: {@code read}, {@code write}, {@code txn}, {@code watch}, {@code lease},
 *     {@code lock}, any other by its name in the history, or {@value #NONE}
 * @param what the {@linkplain Anomaly#shape shape} of the anomaly, or else its kind
 */
public record Fingerprint(String promise, String operation, String what) {
    /** No operation shows it: it is in a log, or in no answer. */
    public static final String NONE = "none";

    private static final int PARTS = 3;

    /** @throws IllegalArgumentException the text is none of {@link #toString} */
    @JsonCreator
    public static Fingerprint of(String text) {
        String[] parts = text.split("/", PARTS);
        if (parts.length < PARTS) {
            throw new IllegalArgumentException(
                    "a fingerprint has the form check/operation/what, and this has not: " + text);
        }
        return new Fingerprint(parts[0], parts[1], parts[2]);
    }

    @JsonValue
    @Override
    public String toString() {
        return promise + "/" + operation + "/" + what;
    }
}
