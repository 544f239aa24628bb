package io.minos.checker.txn.isolation;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The orders that the checks of weaker guarantees have found in a history, until its certificate takes them. */
public final class FoundOrders {
    private final Map<String, List<FoundOrder>> byCheck = new ConcurrentHashMap<>();

    private FoundOrders() {}

    private static Map<String, List<FoundOrder>> of(History history) {
        return history.derived(FoundOrders.class, any -> new FoundOrders()).byCheck;
    }

    /** Keeps the orders of a check's searches, which must be on separate keys, if each search has found one. */
    public static void keep(History history, String check, List<Decision> decisions) {
        if (Guarantees.of(history).isStrictlySerializable()) return;
        List<FoundOrder> orders = new ArrayList<>();
        for (Decision decision : decisions) {
            if (!(decision instanceof Decision.Proved proved) || proved.order() == null) return;
            orders.add(proved.order());
        }
        of(history).put(check, orders);
    }

    /** Returns the orders of a check, and lets go of them. */
    public static Optional<List<FoundOrder>> take(History history, String check) {
        return Optional.ofNullable(of(history).remove(check));
    }
}
