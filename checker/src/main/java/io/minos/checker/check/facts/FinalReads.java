package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;

/** What every node was asked in the end, after heal. A run of a scenario has them; a history that another program wrote need not. */
public final class FinalReads {
    /** The field of the run event of a store that has only operations of its own. */
    public static final String NO_KEYS = "noKeys";

    private FinalReads() {}

    /** Whether their absence is a gap in the evidence. */
    public static boolean areDue(History history) {
        return (history.namesNodes() && !history.run().has(NO_KEYS))
                || history.operations(Action.Range.class).stream()
                        .anyMatch(operation -> operation.f().equals(F.FINAL_READ));
    }
}
