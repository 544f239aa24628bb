package io.minos.checker.internal.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.lease.Leases;
import io.minos.checker.internal.revision.KeyVersions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which keys are whose, from what was done to them, and which operations with them. Keys of txns are the txn check's, whatever
 * else was done to them; keys that were only added (and read) are a set's; all others are registers.
 */
public record Workloads(Workload txns, Workload sets, Workload registers) {
    /**
     * @param operations those that touch one of the keys, in order of invocation. They touch no key of another workload; but for
     *     ranges, which may belong to several
     */
    public record Workload(Keys keys, List<Operation> operations) {
        private Workload(Set<String> keys) {
            this(new Keys(keys), new ArrayList<>());
        }

        private void range(Operation operation, String prefix) {
            if (!keys.under(prefix).isEmpty()) operations.add(operation);
        }
    }

    public static Workloads of(History history) {
        return history.derived(Workloads.class, Workloads::made);
    }

    private static Workloads made(History history) {
        Set<String> txn = new HashSet<>();
        Set<String> added = new HashSet<>();
        Set<String> changed = new HashSet<>();
        Set<String> single = new HashSet<>();
        for (Operation operation : history.operations()) {
            Action action = operation.action();
            if (action instanceof Action.Txn transaction) {
                for (Action.Micro micro : transaction.micros()) txn.add(micro.key());
            } else if (action instanceof Action.Write write && operation.f().equals(F.ADD)) added.add(write.key());
            else if (action instanceof Action.OfKey one) (action instanceof Action.Read ? single : changed).add(one.key());
        }
        single.addAll(changed);
        // A leased key may go without a request, which no register does. The checks lease and versions judge it.
        if (new KeyVersions().concerns(history)) single.removeAll(Leases.of(history).keys());
        single.removeAll(txn);
        added.removeAll(changed);
        added.removeAll(txn);
        single.removeAll(added);
        Workloads workloads = new Workloads(new Workload(txn), new Workload(added), new Workload(single));
        for (Operation operation : history.operations()) workloads.add(operation);
        return workloads;
    }

    private void add(Operation operation) {
        Action action = operation.action();
        if (action instanceof Action.OfKey one) ofKey(one.key()).ifPresent(workload -> workload.operations.add(operation));
        else if (action instanceof Action.Txn) txns.operations.add(operation);
        else if (action instanceof Action.Range range) {
            txns.range(operation, range.prefix());
            sets.range(operation, range.prefix());
            registers.range(operation, range.prefix());
        }
    }

    private Optional<Workload> ofKey(String key) {
        return Optional.ofNullable(registers.keys.contains(key) ? registers : sets.keys.contains(key) ? sets : txns.keys.contains(key) ? txns : null);
    }
}
