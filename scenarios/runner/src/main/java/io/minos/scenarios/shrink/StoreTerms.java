package io.minos.scenarios.shrink;

import io.minos.checker.internal.profile.DraftTerms;
import io.minos.scenarios.scenario.Programs;
import java.util.Map;

/** The {@link DraftTerms} for the store of one run. */
record StoreTerms(String leader, String revision, Map<String, String> requests, Map<String, String> errors,
        String notation, String caveat) {
    private static final String OF_ADAPTER = "Requests reach the store through an adapter. One that covers a prefix,"
            + " such as `range r/*`, is not atomic: it may stand for a separate read of each key that was written.";

    /** Returns the store's own message for an error that a history knows by name, or else that name. */
    String error(String name) {
        return errors.getOrDefault(name, name);
    }

    static StoreTerms of(FailingRun run) {
        boolean hasAdapter = run.scenario().cluster().target().startsWith(Programs.TARGET);
        return of(run.profile().terms(run.fact("target")), hasAdapter ? OF_ADAPTER : "");
    }

    static StoreTerms of(DraftTerms terms, String otherNotation) {
        return new StoreTerms(terms.leader(), terms.revision(), terms.requests(), terms.errors(),
                terms.notation().isEmpty() ? otherNotation : terms.notation(), terms.caveat());
    }
}
