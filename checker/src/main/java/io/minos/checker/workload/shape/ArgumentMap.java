package io.minos.checker.workload.shape;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the keys and the values in a request or a response. Any other action stays as it is.
 *
 * @param written takes a key and the value that is written to it
 * @param seen takes a key and a value that is expected or was read
 */
public record ArgumentMap(UnaryOperator<String> keys, BinaryOperator<String> written, BinaryOperator<String> seen) {
    public static ArgumentMap ofValues(BinaryOperator<String> values) {
        return new ArgumentMap(key -> key, values, values);
    }

    public Action apply(Action action) {
        if (action instanceof Action.Read read) {
            return new Action.Read(key(read.key()), read.serializable(), state(read.seen()));
        } else if (action instanceof Action.Write write) {
            return new Action.Write(key(write.key()), written.apply(write.key(), write.value()), state(write.prev()));
        } else if (action instanceof Action.Cas cas) {
            return new Action.Cas(
                    key(cas.key()),
                    expected(cas.key(), cas.expect()),
                    written.apply(cas.key(), cas.value()),
                    cas.succeeded(),
                    state(cas.seen()));
        } else if (action instanceof Action.Delete delete) {
            return new Action.Delete(key(delete.key()), delete.deleted(), state(delete.prev()));
        } else if (action instanceof Action.Txn txn) {
            return new Action.Txn(
                    each(txn.micros(), this::micro),
                    each(
                            txn.guards(),
                            guard -> new Action.Guard(
                                    key(guard.key()), expected(guard.key(), guard.value()), guard.mod())),
                    txn.purpose(),
                    txn.succeeded());
        } else if (action instanceof Action.Range range && range.kvs() != null) {
            return new Action.Range(range.prefix(), range.serializable(), each(range.kvs(), this::kv), range.count());
        } else if (action instanceof Action.ReadAt read) {
            return new Action.ReadAt(key(read.key()), read.revision(), read.serializable(), state(read.seen()));
        } else if (action instanceof LeaseAction.Put put) {
            return new LeaseAction.Put(put.lease(), key(put.key()), written.apply(put.key(), put.value()));
        }
        return ofObjects(action);
    }

    private Action ofObjects(Action action) {
        if (action instanceof ObjectAction.ListTxn txn) {
            return new ObjectAction.ListTxn(
                    each(txn.ops(), op -> new ObjectAction.ListOp(key(op.key()), op.append())), txn.lists());
        } else if (action instanceof ObjectAction.CounterAdd add) {
            return new ObjectAction.CounterAdd(key(add.key()), add.delta());
        } else if (action instanceof ObjectAction.CounterRead read) {
            return new ObjectAction.CounterRead(key(read.key()), read.value());
        } else if (action instanceof ObjectAction.OpenAccounts bank) {
            return new ObjectAction.OpenAccounts(each(bank.keys(), keys), bank.balance());
        } else if (action instanceof ObjectAction.Transfer move) {
            return new ObjectAction.Transfer(key(move.from()), key(move.to()), move.amount(), move.succeeded());
        } else if (action instanceof ObjectAction.Balances read) {
            return new ObjectAction.Balances(
                    each(read.keys(), keys),
                    read.balances() == null
                            ? null
                            : each(
                                    read.balances(),
                                    one -> new ObjectAction.Balance(key(one.account()), one.balance())));
        } else if (action instanceof CustomAction custom && MessageValues.arePartOf(custom)) {
            return MessageValues.map(custom, written, seen);
        }
        return action;
    }

    /** The empty value of a deletion is no value. */
    public WatchStream.Message apply(WatchStream.Message response) {
        return new WatchStream.Message(
                response.watch(),
                response.revision(),
                response.created(),
                response.canceled(),
                response.compactRevision(),
                response.cancelReason(),
                response.progress(),
                each(
                        response.events(),
                        event -> new WatchStream.WatchEvent(
                                event.delete(),
                                event.delete() ? event.kv() : kv(event.kv()),
                                event.prev() == null ? null : kv(event.prev()))),
                response.watchId(),
                response.fragment());
    }

    private Action.Micro micro(Action.Micro micro) {
        if (micro instanceof Action.Micro.Write write) {
            return new Action.Micro.Write(key(write.key()), written.apply(write.key(), write.value()));
        }
        return micro instanceof Action.Micro.Read read
                ? new Action.Micro.Read(key(read.key()), state(read.seen()))
                : new Action.Micro.Delete(key(micro.key()));
    }

    private String key(String key) {
        return keys.apply(key);
    }

    private @Nullable String expected(String key, @Nullable String value) {
        return value == null ? null : seen.apply(key, value);
    }

    private @Nullable Seen state(@Nullable Seen state) {
        return state == null || state.kv() == null ? state : new Seen(kv(state.kv()));
    }

    private Kv kv(Kv kv) {
        return new Kv(key(kv.key()), seen.apply(kv.key(), kv.value()), kv.create(), kv.mod(), kv.version(), kv.lease());
    }

    private static <T> List<T> each(List<T> items, UnaryOperator<T> change) {
        return items.stream().map(change).toList();
    }
}
