package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.WorkloadDefinition.KeyModel;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys of transactions, sets and registers, each with their operations. A history states which they are for the
 * prefix of each workload. For other keys, and in older and hand-written histories, {@link #infer} decides.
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
        Map<String, KeyModel> stated = PlannedWorkloads.keyModels(history);
        Map<KeyModel, Set<String>> keys = new EnumMap<>(KeyModel.class);
        for (KeyModel model : KeyModel.values()) keys.put(model, new HashSet<>());
        List<Operation> unstated = new ArrayList<>();
        for (Operation operation : history.operations()) {
            Action action = operation.action();
            if (!(action instanceof Action.OfKey || action instanceof Action.Txn)) continue;
            KeyModel model = stated.isEmpty() ? null : stated.get(ForeignWrites.area(action.firstKey()));
            if (model == null) unstated.add(operation);
            else keys.get(model).addAll(action.effects().keys());
        }
        infer(unstated, history, keys);
        Workloads workloads = new Workloads(new Workload(keys.get(KeyModel.TRANSACTIONS)),
                new Workload(keys.get(KeyModel.SETS)), new Workload(keys.get(KeyModel.REGISTERS)));
        for (Operation operation : history.operations()) workloads.add(operation);
        return workloads;
    }

    /**
     * Keys of transactions are the transactions', whatever else was done to them. Keys that were only added and read
     * are a set's, and all others are registers.
     */
    private static void infer(List<Operation> operations, History history, Map<KeyModel, Set<String>> keys) {
        Set<String> txn = new HashSet<>();
        Set<String> added = new HashSet<>();
        Set<String> changed = new HashSet<>();
        Set<String> single = new HashSet<>();
        for (Operation operation : operations) {
            Action action = operation.action();
            if (action instanceof Action.Txn transaction) {
                for (Action.Micro micro : transaction.micros()) txn.add(micro.key());
            } else if (action instanceof Action.Write write && operation.f().equals(F.ADD)) added.add(write.key());
            else if (action instanceof Action.OfKey one) (action instanceof Action.Read ? single : changed).add(one.key());
        }
        single.addAll(changed);
        // A leased key may go without a request, which no register does. The checks lease and versions judge it.
        if (Told.revisesEveryWrite(history)) single.removeAll(Leases.of(history).keys());
        single.removeAll(txn);
        added.removeAll(changed);
        added.removeAll(txn);
        single.removeAll(added);
        keys.get(KeyModel.TRANSACTIONS).addAll(txn);
        keys.get(KeyModel.SETS).addAll(added);
        keys.get(KeyModel.REGISTERS).addAll(single);
    }

    private void add(Operation operation) {
        Action action = operation.action();
        if (action instanceof Action.OfKey one) ofKey(one.key()).ifPresent(workload -> workload.operations.add(operation));
        else if (action instanceof Action.Txn txn) {
            if (txn.micros().isEmpty() || txns.keys.contains(txn.micros().get(0).key())) txns.operations.add(operation);
        } else if (action instanceof Action.Range range) {
            txns.range(operation, range.prefix());
            sets.range(operation, range.prefix());
            registers.range(operation, range.prefix());
        }
    }

    private Optional<Workload> ofKey(String key) {
        return Optional.ofNullable(registers.keys.contains(key) ? registers : sets.keys.contains(key) ? sets : txns.keys.contains(key) ? txns : null);
    }
}
