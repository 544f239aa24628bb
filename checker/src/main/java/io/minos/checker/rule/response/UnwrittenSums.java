package io.minos.checker.rule.response;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.RepeatedSums;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.txn.ConsistencyModel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds counters and balances that no loss, repetition or delay explains. Their own checks demand more, but a fault may
 * excuse those, and a weak level may skip them.
 */
final class UnwrittenSums {
    private final History history;
    private final Ruling ruling;
    private final Map<String, RepeatedSums> byKey = new HashMap<>();
    private final Set<String> opened = new HashSet<>();

    private UnwrittenSums(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
    }

    static void check(History history, Ruling ruling) {
        Guarantees guarantees = Guarantees.of(history);
        if (!guarantees.allowsExcuses() && guarantees.hasSnapshots()) {
            return;
        }
        boolean readsDirty = !guarantees.isolation().contains(ConsistencyModel.READ_COMMITTED);
        var sums = new UnwrittenSums(history, ruling);
        List<Operation> operations = history.operations(ObjectAction.class);
        operations.stream()
                .filter(operation -> readsDirty || !operation.failed())
                .forEach(sums::addWrite);
        operations.stream().filter(Operation::ok).forEach(sums::checkRead);
    }

    /** A fault may lose one half of a transfer, and a transfer that was refused may succeed when it is repeated. */
    private void addWrite(Operation operation) {
        if (operation.action() instanceof ObjectAction.CounterAdd add) {
            sums(add.key()).add(operation, add.delta());
        } else if (operation.action() instanceof ObjectAction.OpenAccounts open) {
            opened.addAll(open.keys());
            open.keys().forEach(account -> sums(account).add(operation, open.balance()));
        } else if (operation.action() instanceof ObjectAction.Transfer transfer) {
            sums(transfer.from()).add(operation, -transfer.amount());
            sums(transfer.to()).add(operation, transfer.amount());
        }
    }

    private void checkRead(Operation operation) {
        if (operation.action() instanceof ObjectAction.CounterRead read && read.value() != null) {
            check(operation, read.key(), read.value());
        } else if (operation.action() instanceof ObjectAction.Balances read && read.balances() != null) {
            read.balances().stream()
                    .filter(one -> opened.contains(one.account()))
                    .forEach(one -> check(operation, one.account(), one.balance()));
        }
    }

    private void check(Operation read, String key, long value) {
        sums(key)
                .whyImpossible(read, value)
                .ifPresent(why -> ruling.anomaly(
                        "unwritten",
                        "The response to #" + read.index() + " shows " + value + " in " + key + ", " + why + ".",
                        key,
                        read));
    }

    private RepeatedSums sums(String key) {
        return byKey.computeIfAbsent(key, absent -> new RepeatedSums(history));
    }
}
