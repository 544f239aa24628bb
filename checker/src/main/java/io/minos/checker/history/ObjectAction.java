package io.minos.checker.history;

import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operation on lists, rows, a counter or accounts that the store implements itself. Their keys are judged by
 * the check of their workload alone. A store with {@linkplain Action.Txn guarded transactions} gets those instead.
 */
public sealed interface ObjectAction extends Action {
    /** Returns the keys that it reads or changes. */
    List<String> keys();

    /** Returns whether its response shows the state of a key. */
    default boolean reads() {
        return effects().reads();
    }

    /** Returns whether it changes a key if it takes effect. */
    default boolean writes() {
        return effects().isWrite();
    }

    /**
     * A transaction of appends to lists and reads of whole lists, as in Elle.
     *
     * @param lists one for each read, in order
     */
    @Name(F.LIST_TXN)
    record ListTxn(
            List<ListOp> ops,
            @Answer(required = true) @Nullable List<Elements> lists) implements ObjectAction {
        public ListTxn {
            ops = List.copyOf(ops);
            lists = lists == null ? null : List.copyOf(lists);
        }

        public ListTxn(List<ListOp> ops) {
            this(ops, null);
        }

        @Override
        public List<String> keys() {
            return ops.stream().map(ListOp::key).distinct().toList();
        }

        @Override
        public Effects effects() {
            List<Effects.Write> appends = ops.stream()
                    .filter(op -> !op.isRead())
                    .map(op -> new Effects.Write(op.key(), op.append()))
                    .toList();
            return new Effects(
                    Subject.OBJECTS,
                    keys(),
                    appends,
                    appends.isEmpty() ? Change.READ_ONLY : Change.CERTAIN,
                    appends.size() < ops.size(),
                    List.of(),
                    false);
        }

        @Override
        public String says() {
            Iterator<Elements> read = lists == null ? Collections.emptyIterator() : lists.iterator();
            List<String> parts = new ArrayList<>();
            for (ListOp op : ops) {
                parts.add(op + (op.isRead() && read.hasNext() ? " → " + read.next() : ""));
            }
            return "txn [" + String.join(", ", parts) + "]";
        }
    }

    /** @param append the element to append; null for a read */
    record ListOp(String key, @Nullable String append) {
        public boolean isRead() {
            return append == null;
        }

        @Override
        public String toString() {
            return append == null ? "read " + key : "append " + append + " to " + key;
        }
    }

    /** The elements of a list; a list that does not exist has none. */
    record Elements(List<String> elements) {
        public Elements {
            elements = List.copyOf(elements);
        }

        @Override
        public String toString() {
            return "[" + String.join(" ", elements) + "]";
        }
    }

    /**
     * A transaction that inserts new rows and selects rows by their number.
     *
     * @param group the prefix of the keys of all rows that it inserts or selects
     * @param results one for each select, in order
     */
    @Name(F.PREDICATE_TXN)
    record PredicateTxn(
            String group,
            List<RowOp> ops,
            @Answer(required = true) @Nullable List<Rows> results) implements ObjectAction {
        public PredicateTxn {
            ops = List.copyOf(ops);
            results = results == null ? null : List.copyOf(results);
        }

        public PredicateTxn(String group, List<RowOp> ops) {
            this(group, ops, null);
        }

        public List<Row> inserts() {
            return ops.stream().map(RowOp::insert).filter(Objects::nonNull).toList();
        }

        /** Passes on the inserts, and the selects that have a result, in their order. */
        public void replay(Consumer<Row> inserted, BiConsumer<Between, List<Row>> selected) {
            Iterator<Rows> found = results == null ? Collections.emptyIterator() : results.iterator();
            for (RowOp op : ops) {
                if (op.insert() != null) {
                    inserted.accept(op.insert());
                } else if (found.hasNext()) {
                    selected.accept(op.select(), found.next().rows());
                }
            }
        }

        @Override
        public List<String> keys() {
            return Stream.concat(Stream.of(group), inserts().stream().map(Row::key))
                    .toList();
        }

        @Override
        public Effects effects() {
            List<Effects.Write> writes = inserts().stream()
                    .map(row -> new Effects.Write(row.key(), Long.toString(row.number())))
                    .toList();
            return new Effects(
                    Subject.OBJECTS,
                    keys(),
                    writes,
                    writes.isEmpty() ? Change.READ_ONLY : Change.CERTAIN,
                    writes.size() < ops.size(),
                    List.of(),
                    false);
        }

        @Override
        public String says() {
            Iterator<Rows> found = results == null ? Collections.emptyIterator() : results.iterator();
            List<String> parts = new ArrayList<>();
            for (RowOp op : ops) {
                parts.add(
                        op.insert() != null
                                ? "insert " + withinGroup(op.insert())
                                : "select " + op.select()
                                        + (!found.hasNext()
                                                ? ""
                                                : found.next().rows().stream()
                                                        .map(this::withinGroup)
                                                        .collect(Collectors.joining(" ", " → {", "}"))));
            }
            return "txn on " + group + " [" + String.join(", ", parts) + "]";
        }

        private String withinGroup(Row row) {
            return row.toString().substring(row.key().startsWith(group) ? group.length() : 0);
        }
    }

    /** A statement, which is either an insert or a select. */
    record RowOp(@Flag @Nullable Row insert, @Flag @Nullable Between select) {
        public RowOp {
            if ((insert == null) == (select == null)) {
                throw new IllegalArgumentException("a statement must have either \"insert\" or \"select\"");
            }
        }
    }

    record Row(String key, long number) {
        @Override
        public String toString() {
            return key + "=" + number;
        }
    }

    /** The condition that a row's number lies between two bounds, which are included. */
    record Between(long min, long max) {
        public boolean matches(Row row) {
            return min <= row.number() && row.number() <= max;
        }

        @Override
        public String toString() {
            return min + ".." + max;
        }
    }

    /** The result of a select, in any order. */
    record Rows(List<Row> rows) {
        public Rows {
            rows = List.copyOf(rows);
        }
    }

    /** A counter that does not exist is 0. */
    @Name(F.COUNTER_ADD)
    record CounterAdd(String key, long delta) implements ObjectAction {
        @Override
        public List<String> keys() {
            return List.of(key);
        }

        @Override
        public Effects effects() {
            return Effects.onObjects(keys(), Change.CERTAIN);
        }

        @Override
        public String says() {
            return "add " + delta + " to " + key;
        }
    }

    @Name(F.COUNTER_READ)
    record CounterRead(
            String key, @Answer(required = true) @Nullable Long value) implements ObjectAction {
        public CounterRead(String key) {
            this(key, null);
        }

        @Override
        public List<String> keys() {
            return List.of(key);
        }

        @Override
        public Effects effects() {
            return Effects.onObjects(keys(), Change.READ_ONLY);
        }

        @Override
        public String says() {
            return "read counter " + key + (value == null ? "" : " → " + value);
        }
    }

    /** Creates the accounts of one bank, each with the same balance. They are used only after it has succeeded. */
    @Name(F.OPEN_ACCOUNTS)
    record OpenAccounts(@Name("accounts") List<String> keys, long balance) implements ObjectAction {
        public OpenAccounts {
            keys = List.copyOf(keys);
        }

        @Override
        public Effects effects() {
            return Effects.onObjects(keys, Change.CERTAIN);
        }

        @Override
        public String says() {
            return "open " + String.join(", ", keys) + " with " + balance + " each";
        }
    }

    /** @param succeeded false if {@code from} holds less than the amount */
    @Name(F.TRANSFER)
    record Transfer(
            String from,
            String to,
            long amount,
            @Answer(required = true) @Nullable Boolean succeeded) implements ObjectAction {
        public Transfer(String from, String to, long amount) {
            this(from, to, amount, null);
        }

        @Override
        public List<String> keys() {
            return List.of(from, to);
        }

        @Override
        public Effects effects() {
            return Effects.onObjects(keys(), Change.of(succeeded));
        }

        @Override
        public String says() {
            return "transfer " + amount + " from " + from + " to " + to + (writes() ? "" : " → insufficient funds");
        }
    }

    /** Reads all accounts of one bank in one transaction. */
    @Name(F.BALANCES)
    record Balances(
            @Name("accounts") List<String> keys,
            @Answer(required = true) @Nullable List<Balance> balances) implements ObjectAction {
        public Balances {
            keys = List.copyOf(keys);
            balances = balances == null ? null : List.copyOf(balances);
        }

        public Balances(List<String> keys) {
            this(keys, null);
        }

        @Override
        public Effects effects() {
            return Effects.onObjects(keys, Change.READ_ONLY);
        }

        @Override
        public String says() {
            return "read balances " + (balances == null ? "of " + String.join(", ", keys) : "→ " + balances);
        }
    }

    record Balance(String account, long balance) {
        @Override
        public String toString() {
            return account + "=" + balance;
        }
    }
}
