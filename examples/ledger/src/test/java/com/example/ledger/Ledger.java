package com.example.ledger;

import io.minos.checker.history.CustomAction.ReadOnly;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.SequentialModel;
import java.util.Map;
import java.util.TreeMap;

/** The workload and the model of one account. A deposit or a hold whose id was used before gets its first result. */
public record Ledger() implements CustomWorkload, SequentialModel<Ledger.State, Ledger.Op> {
    public sealed interface Op {}
    public record Deposit(int id, int amount) implements Op {}
    public record Hold(int id, int amount) implements Op {}
    public record Settle(int id, boolean capture) implements Op {}
    @ReadOnly public record Balance() implements Op {}

    public record State(long available, Map<Integer, Integer> holds, Map<Integer, String> results) {}

    @Override
    public OperationGenerator generator() {
        return Generators.independent(8, Generators.limit(200, Generators.mix(
                Generators.of(next -> new Deposit(next.random().nextInt(30, 60), next.random().nextInt(1, 100))),
                Generators.of(next -> new Hold(next.random().nextInt(30), next.random().nextInt(1, 200))),
                Generators.of(next -> new Settle(next.random().nextInt(30), next.random().nextBoolean())),
                Generators.of(next -> new Balance()))));
    }

    @Override
    public State initial() {
        return new State(0, Map.of(), Map.of());
    }

    @Override
    public Transition<State> apply(State before, Op op) {
        var holds = new TreeMap<>(before.holds);
        if (op instanceof Deposit deposit) {
            return once(before, deposit.id, deposit.amount, holds, "deposited " + deposit.amount);
        } else if (op instanceof Hold hold && hold.amount > before.available) {
            return once(before, hold.id, 0, holds, "insufficient funds");
        } else if (op instanceof Hold hold) {
            holds.put(hold.id, hold.amount);
            return once(before, hold.id, -hold.amount, holds, "held " + hold.amount);
        } else if (op instanceof Settle settle && holds.containsKey(settle.id)) {
            int held = holds.remove(settle.id);
            var after = new State(before.available + (settle.capture ? 0 : held), holds, before.results);
            return new Transition<>(after, settle.capture ? "captured" : "released");
        }
        return new Transition<>(before, op instanceof Settle ? "no such hold" : before.available + " available");
    }

    private static Transition<State> once(State before, int id, int change, Map<Integer, Integer> holds, String result) {
        var results = new TreeMap<>(before.results);
        boolean isNew = results.putIfAbsent(id, result) == null;
        return new Transition<>(isNew ? new State(before.available + change, holds, results) : before, results.get(id));
    }
}
