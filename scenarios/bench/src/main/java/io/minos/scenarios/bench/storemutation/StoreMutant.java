package io.minos.scenarios.bench.storemutation;

/**
 * One change of the plain store.
 *
 * @param ordinal tells apart the changes of one kind on one line
 * @param source the line before the change
 */
record StoreMutant(String type, int line, String kind, int ordinal, String change, String source) {
    static final String PACKAGE = "io/minos/scenarios/bench/plainstore/";

    String name() {
        return place() + "-" + kind + "-" + ordinal;
    }

    /** Names its line in the coverage. */
    String place() {
        return type + "-" + line;
    }

    /** What the coverage must have for the mutant to matter: for a narrowed type, a value that does not fit. */
    String trigger() {
        return change.startsWith("narrowed") ? place() + "-" + kind : place();
    }

    String describe() {
        return name() + ": " + change + "; " + source;
    }
}
