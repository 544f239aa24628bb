package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the operations of the workloads into the statements of one transaction. */
record SqlRequests(SqlRows rows) {
    /** The operations on several keys, which the isolation level governs. */
    static final Set<String> TRANSACTIONS = Set.of(F.TXN, F.LIST_TXN, F.PREDICATE_TXN, F.TRANSFER, F.BALANCES);

    static final Set<String> OTHERS = Set.of(
            F.READ,
            F.WRITE,
            F.CAS,
            F.DELETE,
            F.ADD,
            F.MEMBERS,
            F.RANGE,
            F.FINAL_READ,
            F.COUNTER_ADD,
            F.COUNTER_READ,
            F.OPEN_ACCOUNTS);

    Action respond(Action request) throws SQLException, InterruptedException {
        if (request instanceof Action.Read read) {
            return new Action.Read(read.key(), read.serializable(), seen(read.key()));
        } else if (request instanceof Action.Write write) {
            rows.write(write.key(), write.value());
        } else if (request instanceof Action.Cas cas) {
            return new Action.Cas(
                    cas.key(),
                    cas.expect(),
                    cas.value(),
                    rows.compareAndSet(cas.key(), cas.expect(), cas.value()),
                    null);
        } else if (request instanceof Action.Delete delete) {
            return new Action.Delete(delete.key(), rows.delete(delete.key()) ? 1L : 0L, null);
        } else if (request instanceof Action.Range range) {
            List<Kv> found = rows.list(range.prefix());
            return new Action.Range(range.prefix(), range.serializable(), found, found.size());
        } else if (request instanceof Action.Txn txn) {
            return registers(txn);
        } else if (request instanceof ObjectAction.ListTxn txn) {
            return lists(txn);
        } else if (request instanceof ObjectAction.PredicateTxn txn) {
            return predicates(txn);
        } else if (request instanceof ObjectAction.CounterAdd add) {
            rows.add(add.key(), add.delta());
        } else if (request instanceof ObjectAction.CounterRead read) {
            return new ObjectAction.CounterRead(read.key(), number(read.key()));
        } else if (request instanceof ObjectAction.OpenAccounts open) {
            for (String account : open.keys()) {
                rows.writeNumber(account, open.balance());
            }
        } else if (request instanceof ObjectAction.Transfer transfer) {
            return new ObjectAction.Transfer(transfer.from(), transfer.to(), transfer.amount(), transfer(transfer));
        } else if (request instanceof ObjectAction.Balances read) {
            return balances(read);
        } else {
            throw new SQLException("Minos has no statements for " + request.f(), "0A000");
        }
        return request;
    }

    /**
     * A deletion keeps its row. The checks take every deletion for a write, and a DELETE that finds no row conflicts
     * with no concurrent INSERT.
     */
    private Action registers(Action.Txn txn) throws SQLException, InterruptedException {
        List<Action.Micro> performed = new ArrayList<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Read) {
                performed.add(new Action.Micro.Read(micro.key(), seen(micro.key())));
            } else {
                rows.write(micro.key(), micro instanceof Action.Micro.Write write ? write.value() : null);
                performed.add(micro);
            }
            rows.think();
        }
        return txn.response(true, performed);
    }

    private Action lists(ObjectAction.ListTxn txn) throws SQLException, InterruptedException {
        List<ObjectAction.Elements> lists = new ArrayList<>();
        for (ObjectAction.ListOp op : txn.ops()) {
            if (op.append() == null) {
                String list = rows.read(op.key());
                lists.add(new ObjectAction.Elements(list == null ? List.of() : List.of(list.split(" ", -1))));
            } else {
                rows.append(op.key(), op.append());
            }
            rows.think();
        }
        return new ObjectAction.ListTxn(txn.ops(), lists);
    }

    /** The rows of a group share their secondary key, so that a select needs no scan of whole tables. */
    private Action predicates(ObjectAction.PredicateTxn txn) throws SQLException, InterruptedException {
        List<ObjectAction.Rows> results = new ArrayList<>();
        for (ObjectAction.RowOp op : txn.ops()) {
            if (op.insert() != null) {
                rows.change(
                        "INSERT INTO {table} (k, sk, n, w) VALUES (:key, :text, :number, 1)",
                        new SqlRows.Parameters(
                                op.insert().key(), txn.group(), op.insert().number()));
            } else {
                List<Kv> found = rows.selectFromAll(
                        "sk = :key AND n BETWEEN :number AND :max",
                        new SqlRows.Parameters(
                                txn.group(),
                                null,
                                op.select().min(),
                                null,
                                op.select().max()));
                results.add(new ObjectAction.Rows(found.stream()
                        .map(kv -> new ObjectAction.Row(kv.key(), Long.parseLong(kv.value())))
                        .toList()));
            }
            rows.think();
        }
        return new ObjectAction.PredicateTxn(txn.group(), txn.ops(), results);
    }

    /** The client computes the new balances, so that only isolation prevents a lost update. */
    private boolean transfer(ObjectAction.Transfer transfer) throws SQLException, InterruptedException {
        long from = number(transfer.from());
        if (from < transfer.amount()) {
            return false;
        }
        long to = transfer.to().equals(transfer.from()) ? from - transfer.amount() : number(transfer.to());
        rows.think();
        rows.writeNumber(transfer.from(), from - transfer.amount());
        rows.writeNumber(transfer.to(), to + transfer.amount());
        return true;
    }

    private Action balances(ObjectAction.Balances read) throws SQLException, InterruptedException {
        List<ObjectAction.Balance> balances = new ArrayList<>();
        for (String account : read.keys()) {
            // A replica may not have an account yet, which is no balance of 0.
            Optional.ofNullable(rows.read(account))
                    .ifPresent(value -> balances.add(new ObjectAction.Balance(account, sum(value))));
            rows.think();
        }
        return new ObjectAction.Balances(read.keys(), balances);
    }

    private Seen seen(String key) throws SQLException {
        String value = rows.read(key);
        return value == null ? Seen.MISSING : new Seen(new Kv(key, value));
    }

    private long number(String key) throws SQLException {
        return sum(Objects.requireNonNullElse(rows.read(key), "0"));
    }

    /** A key with several rows has their sum, which the checks then cannot explain. */
    private static long sum(String values) {
        return Stream.of(values.split(" ")).mapToLong(Long::parseLong).sum();
    }
}
