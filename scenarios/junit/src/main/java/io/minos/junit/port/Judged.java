package io.minos.junit.port;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What a run came to.
 *
 * @param text for a person, on several lines: the verdict, why, and how to see it again
 * @param directory with the history and the reports; empty: a simulation without a failure leaves none
 * @param withoutAccepted the outcome without the findings that the baseline accepts
 */
public record Judged(Outcome outcome, String text, long seed, Optional<Path> directory, Outcome withoutAccepted) {
    /** Creates the result of a run without a baseline. */
    public Judged(Outcome outcome, String text, long seed, Optional<Path> directory) {
        this(outcome, text, seed, directory, outcome);
    }

    /** UNKNOWN: something could not be judged, which is no pass. */
    public enum Outcome {
        VALID,
        INVALID,
        UNKNOWN
    }
}
