package io.minos.nemesis.surge;

import java.util.ArrayList;
import java.util.List;

/** The surges in force on a cluster. The nemesis changes them, and the load reads them. Thread-safe. */
public final class Surges {
    private volatile List<Surge> inForce = List.of();

    /** Returns the same list until a surge begins or ends. */
    public List<Surge> inForce() {
        return inForce;
    }

    synchronized void add(Surge surge) {
        List<Surge> more = new ArrayList<>(inForce);
        more.add(surge);
        inForce = List.copyOf(more);
    }

    synchronized void remove(Surge surge) {
        inForce = inForce.stream().filter(other -> other != surge).toList();
    }
}
