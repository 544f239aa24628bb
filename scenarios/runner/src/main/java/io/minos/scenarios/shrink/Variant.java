package io.minos.scenarios.shrink;

import io.minos.scenarios.scenario.Scenario;

/**
 * A scenario that may be worth a run.
 *
 * @param step how it differs from the scenario that it comes from, in a few words
 * @param chance a guess that it can fail at all
 */
record Variant(String step, Scenario scenario, double chance, Kinship kinship) {
    /** What the failures of the scenario that a variant comes from say about the variant's. */
    enum Kinship {
        /** They say nothing. */
        NEW,
        /** If the variant fails at all, it fails about as often, or less often. */
        CUT,
        /** The variant may fail much more often, or much less often. */
        CHANGE
    }
}
