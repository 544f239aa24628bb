package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** What {@code --fail-fast} recorded: the violation at which it ended the load, or why it stopped checking. */
record FailFastNote(JsonNode value, String time, String ender) {
    private static final String HOLD = "--hold";

    static Optional<FailFastNote> in(History history) {
        String whole = history.run().has(SegmentEnd.SEGMENT) ? "segment" : "run";
        return history.notes(F.FAIL_FAST).stream()
                .max(Comparator.comparing(FailFastNote::isHold))
                .map(note -> new FailFastNote(
                        Objects.requireNonNullElse(note.value(), MissingNode.getInstance()),
                        String.format(Locale.ROOT, "%.1f s into the %s", note.timeNanos() / 1e9, whole),
                        isHold(note)
                                ? HOLD
                                : PlayedRound.ofStorm(history).isEmpty()
                                        ? "--fail-fast"
                                        : "The check of the storm's rounds"));
    }

    private static boolean isHold(Event note) {
        return note.value() != null && note.value().path("held").asBoolean();
    }

    /** A run whose load was ended early has not done what its scenario asks, so it must not pass. */
    boolean endedLoad() {
        return !value.has("gaveUp");
    }

    String sentence() {
        if (ender.equals(HOLD)) {
            return "--hold ended the history " + time + ", before the recovery and the final reads.";
        }
        return endedLoad()
                ? ender + " ended the load " + time
                        + ". No later fault was injected, and the load did not resume after the heal."
                : ender + " stopped checking during the load: "
                        + value.path("gaveUp").asText() + ".";
    }

    /** Returns the reason for the run's verdict, given the verdict and the reason of the checks. */
    String explain(Verdict verdict, String reason) {
        if (!endedLoad()) {
            return reason + " " + sentence();
        }
        if (verdict == Verdict.INVALID) {
            return reason + " The load was ended there, " + time + ".";
        }
        return ender + " ended the load " + time
                + ", at a violation that the check of the whole history did not confirm ("
                + value.path("check").asText() + ": " + value.path("reason").asText() + ")."
                + (verdict == Verdict.VALID ? "" : " " + reason);
    }
}
