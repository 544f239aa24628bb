package io.minos.checker.rule.weak;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.txn.Names;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.IsolationSearch;
import io.minos.checker.txn.isolation.TxnTable;
import io.minos.checker.verdict.CheckResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides whether the registers of another tool's history are sequentially consistent, all of them together. */
public final class SequentialRegisters implements Check {
    private final Check linearizable;
    private final Numbering numbers = new Numbering();
    private final TxnTable.Builder builder = new TxnTable.Builder(new InitialNames());
    private final TxnTable table;
    private final int operations;
    /** The search starts from missing keys, so the initial value and nil change places. */
    private @Nullable String initial;

    /** @param spans those of each register, with the actions of {@link Register} */
    public <A> SequentialRegisters(Check linearizable, Recording recording, Map<String, List<Span<A>>> spans) {
        this.linearizable = linearizable;
        Map<Long, A> actions = new HashMap<>();
        spans.values().forEach(object -> object.forEach(span -> actions.put(span.id(), span.action())));
        operations = actions.size();
        long quiet = recording.operations().stream()
                .filter(one -> one.ok() && !Accesses.reads(one))
                .mapToLong(Recorded::returned)
                .max()
                .orElse(-1);
        for (Recorded one : recording.operations()) {
            A action = actions.get(one.index());
            if (one.index() < 0) {
                initial = one.asked().text();
            } else if (action != null) {
                builder.begin(
                        one.index(),
                        numbers.ofProcess(one.process()),
                        one.invoked(),
                        one.returned(),
                        one.returned() == Recorded.NEVER ? Txns.Outcome.INFO : Txns.Outcome.OK);
                add(numbers.ofKey(Objects.requireNonNullElse(one.key(), name())), (Register.Action) action);
                if (one.finalPhase() && one.ok() && one.invoked() > quiet) builder.finalRead();
            }
        }
        table = builder.build();
    }

    private void add(int key, Register.Action action) {
        if (action instanceof Register.Action.Read read) {
            builder.read(key, number(read.seen().value()));
        } else if (!(action instanceof Register.Action.Cas cas)) {
            builder.write(key, number(action instanceof Register.Action.Write write ? write.value() : null));
        } else if (Boolean.FALSE.equals(cas.succeeded())) {
            builder.readOtherThan(key, number(cas.expect()));
        } else {
            builder.read(key, number(cas.expect()));
            builder.write(key, number(cas.value()));
        }
    }

    private int number(@Nullable String value) {
        return Objects.equals(value, initial) ? Txns.NIL : numbers.ofValue(Objects.requireNonNullElse(value, "nil"));
    }

    @Override
    public String name() {
        return linearizable.name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "All operations have one order that keeps each client's order.", history);
        ruling.fact("level", "sequential");
        if (operations == 0) ruling.doubt("no response shows anything of the state, so there was nothing to check");
        // A linearization is such an order, and is found much sooner.
        Decision decision = linearizable.check(history, budget.share(8)).proved()
                ? new Decision.Proved(List.of(), null)
                : IsolationSearch.decide(table, ConsistencyModel.STRONG_SESSION_SERIALIZABLE, LossWindows.NONE, budget);
        if (decision instanceof Decision.Refuted refuted) ruling.anomaly(refuted.anomaly());
        else if (decision instanceof Decision.Undecided undecided) ruling.unfinished(undecided.reason());
        else ruling.proved();
        return ruling.result(Quantity.of(operations, "operation") + ", sequential");
    }

    private final class InitialNames implements Names {
        @Override
        public String key(int key) {
            return numbers.key(key);
        }

        @Override
        public String value(int value) {
            return value == Txns.NIL ? Objects.requireNonNullElse(initial, "nil") : numbers.value(value);
        }

        @Override
        public String process(int process) {
            return numbers.process(process);
        }

        @Override
        public String read(int key, int value) {
            return "read " + key(key) + " as " + value(value);
        }

        @Override
        public String write(int key, int value) {
            return "wrote " + key(key) + "=" + value(value);
        }
    }
}
