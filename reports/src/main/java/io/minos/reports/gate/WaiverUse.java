package io.minos.reports.gate;

import io.minos.reports.gate.Policy.Waiver;
import java.time.LocalDate;

/**
 * What became of a waiver.
 *
 * @param runs how many show what it is for
 */
public record WaiverUse(Waiver waiver, State state, int runs) {
    /** What a waiver does. */
    public enum State {
        IN_FORCE,
        /** No run shows what it is for. */
        IDLE,
        /** Its last day is over: it waives nothing. */
        EXPIRED
    }

    static WaiverUse of(Waiver waiver, LocalDate today, int runs) {
        return new WaiverUse(
                waiver, waiver.until().isBefore(today) ? State.EXPIRED : runs == 0 ? State.IDLE : State.IN_FORCE, runs);
    }

    /** A sentence. */
    public String says() {
        return switch (state) {
            case IN_FORCE ->
                waiver.lastDay().isEmpty() ? "It does not expire." : "It holds until " + waiver.until() + ".";
            case IDLE -> "It waives nothing: no run shows this. Is it still needed?";
            case EXPIRED ->
                "It expired on " + waiver.until() + " and waives nothing" + (runs == 0 ? "; no run shows this." : ".");
        };
    }
}
