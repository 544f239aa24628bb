package io.minos.scenarios.plan;

import java.util.Optional;

/**
 * Why a cluster cannot have a fault.
 *
 * @param reason continues a sentence that begins with the fault's name: {@code needs perl: apt install perl-base}
 * @param remediable whether another option, privilege or program would remove it. The plan then refuses the run, so
 *     that a badly equipped machine never passes with fewer faults. Otherwise it skips the fault.
 */
public record Lack(String reason, boolean remediable) {

    /** Returns a lack that the user can remove; the reason says how. */
    public static Optional<Lack> withRemedy(String reason) {
        return Optional.of(new Lack(reason, true));
    }

    /** Returns a lack that lies in the nature of the store or the cluster. */
    public static Optional<Lack> byNature(String reason) {
        return Optional.of(new Lack(reason, false));
    }
}
