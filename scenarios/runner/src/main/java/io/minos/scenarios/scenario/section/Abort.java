package io.minos.scenarios.scenario.section;

import io.minos.format.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * When an experiment has gone too far: all faults are healed then, and the load ends.
 *
 * @param withoutSuccess no operation has succeeded for so long; zero: never mind
 * @param errorsPercent so many of the operations that ended lately were errors; 0: never mind
 * @param errorsFor how lately
 */
public record Abort(Duration withoutSuccess, int errorsPercent, Duration errorsFor) {
    public static final Abort NEVER = new Abort(Duration.ZERO, 0, Duration.ZERO);

    public Abort {
        if (errorsPercent < 0 || errorsPercent > 100) {
            throw new IllegalArgumentException("errors must be 1% to 100%, not " + errorsPercent + "%");
        }
        if (errorsPercent > 0 && errorsFor.isZero()) {
            throw new IllegalArgumentException("for must be positive");
        }
    }

    /** {@code withoutSuccess 20s, or errors 50% for 10s}. */
    @Override
    public String toString() {
        List<String> either = new ArrayList<>();
        if (!withoutSuccess.isZero()) {
            either.add("withoutSuccess " + Quantities.duration(withoutSuccess));
        }
        if (errorsPercent > 0) {
            either.add("errors " + errorsPercent + "% for " + Quantities.duration(errorsFor));
        }
        return String.join(", or ", either);
    }
}
