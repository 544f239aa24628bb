package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.verdict.Anomaly;
import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Decides whether a lack of processor time may explain an outage. It may if the machine had none to spare, unless the
 * samples show that neither the nodes nor Minos had to wait for it. So a node that sleeps in a deadlock is a violation
 * even while the other clusters of a hunt keep the processors busy.
 *
 * @param share of the outage for which all processors were busy, or in which a task waited for one; it is 0 if neither
 *     the nodes nor Minos were delayed, and empty if the samples cover less than half of the outage
 */
record Starvation(OptionalDouble share) {
    static final Starvation NONE = new Starvation(OptionalDouble.of(0));

    private static final double STARVED_FROM = 0.8;
    /** A thread that always has work waits for a third of the time, if it shares two processors with two others. */
    private static final double DELAYED_FROM = 0.25;

    /** A field of the samples: its mean over the outage, and for how long they have it. */
    private record Mean(double value, long nanos) {}

    static Starvation of(History history, long fromNanos, long toNanos) {
        Mean starved = mean(history, "starved", fromNanos, toNanos);
        boolean isRemote = EventIndex.of(history).header().remote(); // The samples are of Minos's machine.
        if (isRemote || starved.nanos() == 0 || 2 * starved.nanos() < toNanos - fromNanos) {
            return new Starvation(OptionalDouble.empty());
        }
        Mean waited = mean(history, "waited", fromNanos, toNanos);
        long stalledNanos = history.notes(F.STALL).stream()
                .mapToLong(note ->
                        overlap(note, LivenessNotes.value(note).path("nanos").asLong(), fromNanos, toNanos))
                .sum();
        boolean isDelayed = waited.nanos() == 0
                || waited.value() >= DELAYED_FROM
                || stalledNanos >= DELAYED_FROM * (toNanos - fromNanos);
        return isDelayed ? new Starvation(OptionalDouble.of(starved.value())) : NONE;
    }

    /** Returns that of a wait which ended with this note. */
    static Starvation before(History history, Event note, Duration wait) {
        return of(history, note.timeNanos() - wait.toNanos(), note.timeNanos());
    }

    private static Mean mean(History history, String field, long fromNanos, long toNanos) {
        double sum = 0;
        long coveredNanos = 0;
        for (Event note : history.notes(LivenessNotes.PROCESSORS)) {
            JsonNode sample = LivenessNotes.value(note);
            if (!sample.has(field)) continue;
            long nanos = overlap(note, sample.path("millis").asLong() * 1_000_000, fromNanos, toNanos);
            coveredNanos += nanos;
            sum += nanos * sample.path(field).asDouble();
        }
        return new Mean(sum / Math.max(1, coveredNanos), coveredNanos);
    }

    /** A note stands at the end of the time that it describes. */
    private static long overlap(Event note, long lengthNanos, long fromNanos, long toNanos) {
        return Math.max(0, Math.min(toNanos, note.timeNanos()) - Math.max(fromNanos, note.timeNanos() - lengthNanos));
    }

    private boolean isShown() {
        return share.orElse(0) >= STARVED_FROM;
    }

    boolean isRuledOut() {
        return share.isPresent() && !isShown();
    }

    /** Reports an outage that has exceeded the bound as a violation or, if it was starved, as something to confirm. */
    void report(Anomaly outage, Ruling ruling) {
        if (isShown()) {
            String summary = outage.summary().replaceFirst("\\.$", "");
            ruling.suspect(Character.toLowerCase(summary.charAt(0)) + summary.substring(1) + clause());
        } else {
            ruling.anomaly(outage);
        }
    }

    /** Returns the end of a sentence about the outage. */
    String clause() {
        if (share.isEmpty()) return "; the load of the processors was not measured";
        return isShown()
                ? "; the processors were starved for " + Math.round(100 * share.getAsDouble()) + "% of that time"
                : "; the processors were not the cause";
    }
}
