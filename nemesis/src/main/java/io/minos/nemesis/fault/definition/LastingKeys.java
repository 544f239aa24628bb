package io.minos.nemesis.fault.definition;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Remembers the keys of the set elements that were acknowledged last. No request overwrites them, so the final reads
 * show any damage to one. Thread-safe.
 */
public final class LastingKeys {
    private static final int KEYS_MAX = 1_000;

    private final Deque<String> keys = new ArrayDeque<>();

    /** Takes each event of the history as it is recorded. */
    public void observe(Event event) {
        if (event.type() == Event.Type.OK && event.f().equals(F.ADD) && event.said() instanceof Action.Write add) {
            remember(add.key());
        }
    }

    private synchronized void remember(String key) {
        if (keys.size() == KEYS_MAX) {
            keys.removeFirst();
        }
        keys.addLast(key);
    }

    public synchronized List<String> newest() {
        return List.copyOf(keys);
    }
}
