package io.minos.checker.internal.workload.counter;

import io.minos.checker.history.ObjectAction;
import io.minos.checker.model.Footprint;
import io.minos.checker.model.Model;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sequential model of counters and of a bank's accounts. Its state is a number for each key. */
record Ledger(Map<String, Long> initial) implements Model<Map<String, Long>, ObjectAction> {
    Ledger {
        initial = Collections.unmodifiableMap(new TreeMap<>(initial));
    }

    @Override
    public @Nullable Map<String, Long> step(Map<String, Long> state, ObjectAction action) {
        if (action.readOnly()) return state.entrySet().containsAll(observed(action).entrySet()) ? state : null;
        Map<String, Long> next = new TreeMap<>(state);
        if (action instanceof ObjectAction.CounterAdd add) {
            next.merge(add.key(), add.delta(), Long::sum);
            return next;
        }
        ObjectAction.Transfer transfer = (ObjectAction.Transfer) action;
        boolean funded = state.getOrDefault(transfer.from(), 0L) >= transfer.amount();
        if (funded != transfer.writes()) return null;
        if (!funded) return state;
        next.merge(transfer.from(), -transfer.amount(), Long::sum);
        next.merge(transfer.to(), transfer.amount(), Long::sum);
        return next;
    }

    private static Map<String, Long> observed(ObjectAction read) {
        Map<String, Long> values = new TreeMap<>();
        if (read instanceof ObjectAction.Balances accounts) {
            Objects.requireNonNull(accounts.balances()).forEach(one -> values.put(one.account(), one.balance()));
        } else if (read instanceof ObjectAction.CounterRead counter && counter.value() != null) {
            values.put(counter.key(), counter.value());
        }
        return values;
    }

    /** What a change leaves behind depends on what was there, so every action senses its keys and names no value. */
    @Override
    public Footprint footprint(ObjectAction action) {
        List<String> changed = action.writes() ? action.keys() : List.of();
        return new Footprint(changed.stream().map(key -> new Footprint.Fact(key, "")).toList(), List.of(), action.keys());
    }

    @Override
    public @Nullable ObjectAction unanswered(ObjectAction action) {
        return action.writes() ? action : null;
    }

    @Override
    public String describe(Map<String, Long> state) {
        return state.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    @Override
    public String describeAction(ObjectAction action) {
        if (action instanceof ObjectAction.CounterAdd add) return "add " + add.delta() + " to " + add.key();
        if (!(action instanceof ObjectAction.Transfer transfer)) return "read " + describe(observed(action));
        return (transfer.writes() ? "transfer of " : "rejected transfer of ") + transfer.amount() + " from "
                + transfer.from() + " to " + transfer.to();
    }
}
