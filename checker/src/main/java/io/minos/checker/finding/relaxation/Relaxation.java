package io.minos.checker.finding.relaxation;

import java.util.stream.Stream;

/** One way in which a store may fall short of linearizability. Baselines store the names, so they must never change. */
public enum Relaxation {
    /** A compare-and-set may be refused although its comparison holds. */
    WRONG_REFUSAL("wrong-refusal", 20),
    /** A write that was never acknowledged may be seen, and then undone. */
    DIRTY_READ("dirty-read", 20),
    /** A request that changes nothing may see any earlier state, unless it shows the final state. */
    STALE_READ("stale-read", 21),
    /** A compare-and-set is not atomic, and may compare with any earlier state. */
    LOST_UPDATE("lost-update", 22),
    /** A request may be performed twice before its response. This is the likeliest case of {@link #REPEATED_WRITE}. */
    RETRIED_WRITE("duplicate-write", 23),
    /** A write may be undone for good. */
    LOST_WRITE("lost-write", 30),
    /** A write may take effect although it failed or was refused. Under faults there are many to choose from. */
    FAILED_WRITE("failed-write-applied", 45),
    /** A write may take effect once more at any later time, which explains almost anything in a register. */
    REPEATED_WRITE("duplicate-write", 60);

    /** These join a name with the faults under which it applies. */
    public static final String AFTER = " after ";

    public static final String WITHOUT_FAULT = " without a fault";
    /** What an anomaly has in place of a name if no relaxation makes its key legal. */
    public static final String NONE = "none";

    final String text;
    /** The more histories a relaxation makes legal, the less it says, and the more it weighs in an explanation. */
    final int weight;

    Relaxation(String text, int weight) {
        this.text = text;
        this.weight = weight;
    }

    public static boolean isName(String text) {
        return Stream.of(values()).anyMatch(relaxation -> relaxation.text.equals(text));
    }
}
