package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Kv;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Puts what a watch reads, one request at a time, into the order of revisions.
 *
 * <p>A client is notified of a change before it can read that or a later one. So whatever precedes the values of one
 * read is covered by the next read, and no value waits longer than that, however many keys keep changing.
 */
final class PendingChanges {
    private final Set<String> unread = new TreeSet<>();
    private final Map<String, Long> revisionByKey = new HashMap<>();
    private final List<Kv> held = new ArrayList<>();
    private long newestRevision;

    void notified(String key) {
        unread.add(key);
    }

    /** Returns the keys for the next read, which may be none. */
    List<String> beginRead() {
        List<String> keys = List.copyOf(unread);
        unread.clear();
        return keys;
    }

    /** Takes what the read has found, and returns the values that no unread change can precede, oldest first. */
    List<Kv> endRead(List<Kv> found) {
        long completeUpTo = unread.isEmpty() ? Long.MAX_VALUE : newestRevision;
        for (Kv kv : found) {
            Long before = revisionByKey.put(kv.key(), kv.mod());
            if (before == null || before != kv.mod()) {
                held.add(kv);
            }
            newestRevision = Math.max(newestRevision, kv.mod());
        }
        List<Kv> ready = held.stream()
                .filter(kv -> kv.mod() <= completeUpTo)
                .sorted(Comparator.comparingLong(Kv::mod))
                .toList();
        held.removeIf(kv -> kv.mod() <= completeUpTo);
        return ready;
    }
}
