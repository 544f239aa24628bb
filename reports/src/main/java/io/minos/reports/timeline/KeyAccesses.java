package io.minos.reports.timeline;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.imported.Recorded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What one operation did to which keys. The page filters by it, and finds the write that a read saw. Each access is
 * {@code [type, key, value, revision]}: a null value is a missing key, and revision 0 is not known.
 */
final class KeyAccesses {
    /** Saw the value, which must have been the current one. */
    private static final String READ = "r";
    /** Saw the value, which may be an old one or one element of many. */
    static final String SAW = "s";

    private static final String WRITE = "w";
    /** Wrote the value to something that is not a plain register: a list, a set, a queue or a key with a lease. */
    static final String ADD = "a";
    /** Names the key, and neither saw nor changed a value. */
    static final String NAMES = "k";

    static final String PREFIX = "p";
    /** Did something to the key that the page cannot interpret. */
    static final String OTHER = "x";

    private static final int ACCESSES_MAX = 1000;
    private static final int ELEMENTS_MAX = 8;
    private static final int TEXT_MAX = 200;

    private final List<List<?>> all = new ArrayList<>();
    private final long revision;

    private KeyAccesses(long revision) {
        this.revision = revision;
    }

    /** @param revision of the response's header */
    static List<List<?>> of(Action action, long revision) {
        KeyAccesses accesses = new KeyAccesses(revision);
        accesses.action(action);
        return accesses.all;
    }

    static List<List<?>> of(WatchStream.Message message) {
        KeyAccesses accesses = new KeyAccesses(0);
        for (WatchStream.WatchEvent event : message.events()) {
            Kv kv = event.kv();
            accesses.add(SAW, kv.key(), event.delete() ? null : kv.value(), kv.mod());
        }
        return accesses.all;
    }

    static List<List<?>> of(Recorded operation) {
        KeyAccesses accesses = new KeyAccesses(0);
        accesses.recorded(operation);
        return accesses.all;
    }

    /** Long texts keep their beginning and a hash, so that equal ones stay equal and different ones differ. */
    static String shortened(String text) {
        return text.length() <= TEXT_MAX
                ? text
                : text.substring(0, TEXT_MAX) + "… (" + text.length() + " characters, "
                        + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)) + ")";
    }

    private void action(Action action) {
        String reads = action.serializable() ? SAW : READ;
        if (action instanceof Action.Read read) {
            seen(reads, read.key(), read.seen());
        } else if (action instanceof Action.ReadAt read) {
            seen(SAW, read.key(), read.seen());
        } else if (action instanceof Action.Write write) {
            change(write.key(), write.prev(), write.value());
        } else if (action instanceof Action.Delete delete) {
            change(delete.key(), delete.prev(), null);
        } else if (action instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) {
            seen(READ, cas.key(), cas.seen());
        } else if (action instanceof Action.Cas cas) {
            add(READ, cas.key(), cas.expect(), 0);
            change(cas.key(), null, cas.value());
        } else if (action instanceof Action.Txn txn) {
            txn.micros().forEach(this::micro);
        } else if (action instanceof Action.Range range) {
            add(PREFIX, range.prefix(), null, 0);
        } else if (action instanceof Action.Watch watch) {
            add(PREFIX, watch.prefix(), null, 0);
        } else if (action instanceof LeaseAction.Put put) {
            add(ADD, put.key(), put.value(), revision);
        } else if (action instanceof ApiCall call) {
            new ApiAccesses(this, call, revision).addAll();
        } else if (action instanceof LockAction lock) {
            lock(lock);
        } else if (action instanceof ObjectAction.ListTxn txn) {
            lists(txn);
        } else if (action instanceof ObjectAction.PredicateTxn txn) {
            add(PREFIX, txn.group(), null, 0);
            txn.replay(
                    row -> add(ADD, row.key(), Long.toString(row.number()), 0),
                    (condition, rows) -> rows.forEach(row -> add(SAW, row.key(), Long.toString(row.number()), 0)));
        } else {
            Effects effects = action.effects();
            effects.keys().forEach(key -> add(effects.isWrite() ? OTHER : NAMES, key, null, 0));
        }
    }

    private void lists(ObjectAction.ListTxn txn) {
        Iterator<ObjectAction.Elements> lists =
                txn.lists() == null ? Collections.emptyIterator() : txn.lists().iterator();
        for (ObjectAction.ListOp op : txn.ops()) {
            if (op.isRead()) {
                read(
                        op.key(),
                        lists.hasNext()
                                ? new Datum.Items(lists.next().elements().stream()
                                        .map(Datum::of)
                                        .toList())
                                : null);
            } else {
                add(ADD, op.key(), op.append(), 0);
            }
        }
    }

    private void micro(Action.Micro micro) {
        if (micro instanceof Action.Micro.Read read) {
            seen(READ, read.key(), read.seen());
        } else {
            change(micro.key(), null, micro instanceof Action.Micro.Write write ? write.value() : null);
        }
    }

    private void lock(LockAction action) {
        if (action instanceof LockAction.Try attempt) {
            add(OTHER, attempt.key(), null, 0);
            add(PREFIX, attempt.lock(), null, 0);
        } else if (action instanceof LockAction.Release release) {
            add(ADD, release.key(), null, revision);
        } else if (action instanceof LockAction.GuardedRead read) {
            seen(READ, read.key(), read.seen());
        } else if (action instanceof LockAction.GuardedWrite write && Boolean.FALSE.equals(write.succeeded())) {
            add(NAMES, write.key(), null, 0);
        } else if (action instanceof LockAction.GuardedWrite write) {
            change(write.key(), write.prev(), write.value());
        }
    }

    private void seen(String type, String key, @Nullable Seen seen) {
        if (seen == null) {
            add(NAMES, key, null, 0);
        } else {
            add(type, key, seen.value(), seen.mod());
        }
    }

    private void change(String key, @Nullable Seen previous, @Nullable String value) {
        if (previous != null) seen(READ, key, previous);
        add(WRITE, key, value, revision);
    }

    /** The names are Jepsen's and Maelstrom's. An object without a name is called "object". */
    private void recorded(Recorded operation) {
        String key = operation.key() == null ? "object" : operation.key();
        Datum argument = operation.argument();
        List<Datum> items = argument instanceof Datum.Items list ? list.items() : List.of();
        switch (operation.f()) {
            case "read", "get", "final-read" -> read(key, operation.ok() ? operation.answer() : null);
            case "dequeue", "drain" -> elements(key, operation.ok() ? operation.answer() : Datum.NIL);
            case "write", "put" -> datum(argument instanceof Datum.Items ? OTHER : WRITE, key, argument);
            case "delete" -> datum(WRITE, key, Datum.NIL);
            case "add", "append", "enqueue", "broadcast" -> datum(ADD, key, argument);
            case "cas" -> {
                if (items.size() == 2) datum(READ, key, items.get(0));
                datum(items.size() == 2 ? WRITE : OTHER, key, items.size() == 2 ? items.get(1) : Datum.NIL);
            }
            case "txn" -> micros(operation.ok() ? operation.answer() : argument, operation.ok());
            default -> datum(OTHER, key, Datum.NIL);
        }
    }

    private void micros(Datum micros, boolean answered) {
        if (!(micros instanceof Datum.Items list)) return;
        for (Datum micro : list.items()) {
            if (!(micro instanceof Datum.Items parts) || parts.items().size() != 3) continue;
            String key = parts.items().get(1).toString();
            Datum value = parts.items().get(2);
            switch (parts.items().get(0).toString()) {
                case "r", "read" -> read(key, answered ? value : null);
                case "w", "write", "d" -> datum(WRITE, key, value);
                case "append" -> datum(ADD, key, value);
                default -> datum(OTHER, key, Datum.NIL);
            }
        }
    }

    private void read(String key, @Nullable Datum value) {
        if (value == null) {
            datum(NAMES, key, Datum.NIL);
        } else if (value instanceof Datum.Items) {
            elements(key, value);
        } else {
            datum(READ, key, value);
        }
    }

    /** Keeps the last few elements, the newest first. */
    private void elements(String key, Datum value) {
        List<Datum> elements =
                value instanceof Datum.Items list ? list.items() : value.equals(Datum.NIL) ? List.of() : List.of(value);
        datum(OTHER, key, Datum.NIL);
        for (int i = elements.size() - 1; i >= Math.max(0, elements.size() - ELEMENTS_MAX); i--) {
            datum(SAW, key, elements.get(i));
        }
    }

    private void datum(String type, String key, Datum value) {
        add(type, key, value.equals(Datum.NIL) ? null : value.toString(), 0);
    }

    void add(String type, String key, @Nullable String value, long modRevision) {
        if (all.size() < ACCESSES_MAX) {
            all.add(Arrays.asList(type, shortened(key), value == null ? null : shortened(value), modRevision));
        }
    }
}
