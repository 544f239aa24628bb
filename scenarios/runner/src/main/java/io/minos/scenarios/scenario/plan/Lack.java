package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.canary.Canary;
import java.util.Optional;

/**
 * Why a cluster cannot have a fault.
 *
 * @param reason continues a sentence that begins with the fault's name: {@code needs perl: apt install perl-base}
 * @param remediable whether another option, privilege or program would remove it. The plan then refuses the run, so
 *     that a badly equipped machine never passes with fewer faults. Otherwise it skips the fault.
 */
public record Lack(String reason, boolean remediable) {

    static Lack of(Canary.Failure failure) {
        return new Lack(failure.reason(), failure.remediable());
    }

    /** Returns a lack that the user can remove; the reason says how. */
    public static Optional<Lack> withRemedy(String reason) {
        return Optional.of(new Lack(reason, true));
    }

    /** Returns a lack that lies in the nature of the store, the cluster or the machine. */
    public static Optional<Lack> byNature(String reason) {
        return Optional.of(new Lack(reason, false));
    }
}
