package io.minos.checker.rule.etcd.imported;

import io.minos.verifier.action.WatchDelivery;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the responses of one watch, and finds what is wrong whatever the store has done. The kinds of violation are
 * those of etcd's tests/robustness/validate/watch.go.
 */
final class WatchOrder {
    /** @param what a clause whose subject is the response */
    record Violation(String kind, String what) {}

    private final Set<List<Object>> delivered = new HashSet<>();
    private long last;
    private long bookmark;

    Optional<Violation> next(WatchDelivery response) {
        long before = last;
        for (WatchDelivery.Event event : response.events()) {
            long revision = event.entry().mod();
            String delivers = "it delivers " + event;
            if (!response.keys().contains(event.entry().key())) {
                return found("filter", delivers + ", which it does not cover");
            }
            if (!delivered.add(List.of(event.entry().key(), revision))) {
                return found("unique", delivers + " for the second time");
            }
            if (revision < last) return found("ordered", delivers + " after revision " + last);
            if (revision <= bookmark) {
                return found("bookmarkable", delivers + " after progress up to revision " + bookmark);
            }
            if (revision < response.watch().first()) return found("resumable", delivers + ", which precedes its start");
            if (revision == before) {
                return found("atomic", "it goes on with revision " + revision + " of the response before it");
            }
            last = revision;
        }
        if (response.ending() != WatchDelivery.Ending.AFTER_HEADER) return Optional.empty();
        long reached = Math.max(last, bookmark);
        bookmark = response.revision();
        return bookmark >= reached
                ? Optional.empty()
                : found(
                        "bookmarkable",
                        "it reports progress up to revision " + bookmark + ", after it had reached revision "
                                + reached);
    }

    private static Optional<Violation> found(String kind, String what) {
        return Optional.of(new Violation(kind, what));
    }
}
