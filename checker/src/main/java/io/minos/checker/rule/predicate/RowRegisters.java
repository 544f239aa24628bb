package io.minos.checker.rule.predicate;

import io.minos.checker.history.ObjectAction.Between;
import io.minos.checker.history.ObjectAction.PredicateTxn;
import io.minos.checker.history.ObjectAction.Row;
import io.minos.checker.history.Operation;
import io.minos.checker.history.txn.Names;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.TxnsBuilder;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.rule.txn.TxnReduction;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reduces inserts and selects to transactions on registers. A row is written once, so a select reads each row that ever
 * meets its condition, as present or as missing, and depends on no other row. Every anti-dependency then comes from a
 * row that a select missed, and so is one on a predicate, in Adya's terms.
 */
final class RowRegisters implements Names, TxnReduction {
    private static final String INTERNAL = "internal";

    record Insert(Row row, Operation operation) {}

    private final Numbering numbers = new Numbering();
    private final Map<Long, Performed> transactions = new LinkedHashMap<>();
    /** The inserts by key. One that failed is here only if its row has no other. */
    private final NavigableMap<String, Insert> inserts = new TreeMap<>();

    private final Set<String> insertedTwice = new TreeSet<>();

    RowRegisters(List<Performed> performed) {
        for (Performed one : performed) {
            transactions.put(one.operation().index(), one);
            for (Row row : ((PredicateTxn) one.action()).inserts()) {
                Insert earlier = inserts.get(row.key());
                if (earlier == null || earlier.operation().failed()) {
                    inserts.put(row.key(), new Insert(row, one.operation()));
                } else if (!one.operation().failed()) {
                    insertedTwice.add(row.key());
                }
            }
        }
    }

    /** Returns the keys of the rows for which the reduction is not exact. No select is taken to miss them. */
    Set<String> insertedTwice() {
        return insertedTwice;
    }

    /** Returns the inserts of the rows that a select returns if they exist. */
    List<Insert> matching(String group, Between condition) {
        return inserts.subMap(group, group + Character.MAX_VALUE).values().stream()
                .filter(one -> condition.matches(one.row())
                        && !insertedTwice.contains(one.row().key()))
                .toList();
    }

    Txns txns() {
        var builder = new TxnsBuilder();
        for (Performed one : transactions.values()) {
            Operation operation = one.operation();
            builder.begin(
                    operation.index(),
                    numbers.ofProcess(operation.process()),
                    operation.index(),
                    operation.completed(),
                    operation.ok() ? Txns.Outcome.OK : operation.failed() ? Txns.Outcome.FAIL : Txns.Outcome.INFO,
                    0);
            var txn = (PredicateTxn) one.action();
            txn.replay(row -> builder.write(numbers.ofKey(row.key()), valueOf(row)), (condition, rows) -> {
                Set<String> found = rows.stream().map(Row::key).collect(Collectors.toSet());
                // A select visits its rows in any order, and this order demands the least of a monotonic view.
                matching(txn.group(), condition).stream()
                        .filter(insert -> !insert.operation().failed()
                                && !found.contains(insert.row().key()))
                        .forEach(missed ->
                                builder.read(numbers.ofKey(missed.row().key()), Txns.NIL, 0));
                rows.forEach(row -> builder.read(numbers.ofKey(row.key()), valueOf(row), 0));
            });
        }
        return builder.build(this);
    }

    private int valueOf(Row row) {
        return numbers.ofValue(Long.toString(row.number()));
    }

    /** Adya's PL-2.99 allows cycles through anti-dependencies on predicates, which leaves the levels it contains. */
    @Override
    public ConsistencyModel level(ConsistencyModel guaranteed) {
        return guaranteed == ConsistencyModel.REPEATABLE_READ ? ConsistencyModel.MONOTONIC_ATOMIC_VIEW : guaranteed;
    }

    @Override
    public String kind(String reduced) {
        return switch (reduced) {
            case INTERNAL -> PredicateCheck.PHANTOM;
            case "G2-item" -> "G2";
            case "G2-item-process" -> "G2-process";
            case "G2-item-realtime" -> "G2-realtime";
            default -> reduced;
        };
    }

    @Override
    public Anomaly anomaly(Anomaly reduced) {
        if (reduced.kind().equals(INTERNAL)) {
            return Optional.ofNullable(reduced.key())
                    .map(inserts::get)
                    .flatMap(insert -> reduced.operations().stream()
                            .flatMap(id -> inconsistency(transactions.get(id), insert).stream())
                            .findFirst())
                    .orElse(reduced);
        }
        return kind(reduced.kind()).equals(reduced.kind())
                ? reduced
                : new Anomaly(
                                kind(reduced.kind()),
                                reduced.summary(),
                                reduced.key(),
                                reduced.operations(),
                                reduced.steps())
                        .around(reduced.cycle())
                        .with(reduced.impossible());
    }

    /** Returns the phantom if two selects of the transaction disagree on a row that another transaction inserted. */
    private static Optional<Anomaly> inconsistency(Performed reader, Insert insert) {
        Map<Boolean, String> selects = new LinkedHashMap<>();
        ((PredicateTxn) reader.action()).replay(row -> {}, (condition, rows) -> {
            if (condition.matches(insert.row())) {
                boolean found = rows.contains(insert.row());
                selects.putIfAbsent(
                        found,
                        "selected " + condition + (found ? " and found " : " and missed ")
                                + (selects.isEmpty() ? insert.row() : "that row"));
            }
        });
        long id = reader.operation().index();
        if (selects.size() < 2 || id == insert.operation().index()) {
            return Optional.empty();
        }
        List<Operation> both = Stream.of(reader.operation(), insert.operation())
                .sorted(Comparator.comparingLong(Operation::index))
                .toList();
        return Optional.of(new Anomaly(
                        PredicateCheck.PHANTOM,
                        "One transaction " + String.join(", and then ", selects.values()) + ".",
                        insert.row().key(),
                        both.stream().map(Operation::index).toList(),
                        both.stream().map(one -> one.describe() + ".").toList())
                .with(new Impossible(id, null, null)));
    }

    @Override
    public String key(int key) {
        return numbers.key(key);
    }

    @Override
    public String value(int value) {
        return numbers.value(value);
    }

    @Override
    public String process(int process) {
        return numbers.process(process);
    }

    @Override
    public String read(int key, int value) {
        return value == Txns.NIL
                ? "missed " + inserts.get(key(key)).row() + " in a select"
                : "selected " + key(key) + "=" + value(value);
    }

    @Override
    public String write(int key, int value) {
        return "inserted " + key(key) + "=" + value(value);
    }

    @Override
    public Optional<String> transaction(long id) {
        return Optional.of(transactions.get(id).operation().action().says());
    }
}
