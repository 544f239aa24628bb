package io.minos.checker.rule.response;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.OmittedFields;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.check.facts.Told;
import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.revision.KeyState;
import io.minos.checker.rule.revision.KeyVersions;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Impossible;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the body of each response by itself: its keys, counts and flags, and that its values were written. */
final class ResponseContents {
    private final History history;
    private final Ruling ruling;
    private final boolean recordsEveryField;
    /** Whether the store reports create revisions, mod revisions and versions. */
    private final boolean hasVersions;

    private final OmittedFields omitted;
    private final boolean hasRevisions;
    /** If not, {@link UnversionedWatches} judges the events. */
    private final boolean streamsHaveRevisions;
    /** If so, a value that was never written is not left to another check, whose violation a fault could excuse. */
    private final boolean allowsExcuses;
    /** Whether the isolation level forbids that two reads of a key in one transaction differ. */
    private final boolean readsRepeat;
    /** Whether the isolation level lets a transaction read what another has not committed. */
    private final boolean readsDirty;

    ResponseContents(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        recordsEveryField = RunOrigin.of(history).recordsEveryField();
        boolean[] found = {false};
        for (Iterator<Operation> all = history.operations().iterator(); all.hasNext() && !found[0]; ) {
            Changes.shown(all.next(), kv -> found[0] |= kv.create() > 0 && kv.mod() > 0 && kv.version() > 0);
        }
        hasVersions = found[0];
        omitted = OmittedFields.of(history);
        streamsHaveRevisions = Told.hasRevisions(history);
        hasRevisions = Told.revisesEveryWrite(history);
        allowsExcuses = Guarantees.of(history).allowsExcuses();
        ConsistencyModel level = Guarantees.of(history).isolation();
        // A fault may undo a write between two reads, unless both read one snapshot.
        readsRepeat = Guarantees.of(history).durable()
                ? level.contains(ConsistencyModel.READ_ATOMIC)
                        || level.contains(ConsistencyModel.CONSISTENT_VIEW)
                        || level.contains(ConsistencyModel.REPEATABLE_READ)
                : level.contains(ConsistencyModel.PREFIX) || level.contains(ConsistencyModel.REPEATABLE_READ);
        readsDirty = !level.contains(ConsistencyModel.READ_COMMITTED);
    }

    /** @param operation one that was answered */
    void check(Operation operation) {
        Action action = operation.action();
        if (action instanceof Action.Read read) {
            seen(operation, read.key(), read.seen());
        } else if (action instanceof Action.ReadAt read) {
            seen(operation, read.key(), read.seen());
            boolean future = operation.revision() > 0 && read.revision() > operation.revision();
            if (future) malformed(operation, "future-read", "shows a revision that the store has not reached");
        } else if (action instanceof Action.Write write) {
            seen(operation, write.key(), write.prev());
        } else if (action instanceof Action.Delete delete) {
            deleted(operation, delete.deleted(), delete.prev());
            seen(operation, delete.key(), delete.prev());
        } else if (action instanceof Action.Cas cas) {
            cas(operation, cas);
        } else if (action instanceof Action.Txn txn) {
            txn(operation, txn);
            guards(operation, txn);
        } else if (action instanceof ObjectAction object) {
            object(operation, object);
        } else if (action instanceof Action.Range range && range.kvs() != null) {
            range(operation, range, range.kvs());
        } else if (action instanceof Action.Compact compact
                && operation.revision() > 0
                && compact.revision() > operation.revision()) {
            malformed(
                    operation,
                    "future-read",
                    "acknowledges the compaction of a revision that the store has not reached");
        } else if (action instanceof LockAction lock) {
            lock(operation, lock);
        } else if (action instanceof Action.Administration.MemberList list && list.members() != null) {
            distinct(operation, list.members().stream().map(Action.Member::id).toList());
        } else if (action instanceof Action.Administration.Leases list && list.ids() != null) {
            distinct(operation, list.ids());
        } else if (action instanceof Action.Administration.Alarms list && list.alarms() != null) {
            distinct(operation, list.alarms());
        }
    }

    private void deleted(Operation operation, @Nullable Long deleted, @Nullable Seen prev) {
        if (deleted == null) return;
        if (deleted < 0 || deleted > 1) {
            malformed(
                    operation, "wrong-count", "reports " + deleted + " deleted keys for a request that names one key");
        } else if (prev != null && prev.missing() != (deleted == 0)) {
            malformed(
                    operation,
                    "wrong-count",
                    "reports " + Quantity.of(deleted, "deleted key") + ", and the previous value " + prev);
        }
    }

    private void cas(Operation operation, Action.Cas cas) {
        if (allowsExcuses
                && cas.expect() != null
                && !Boolean.FALSE.equals(cas.succeeded())
                && !mayBeWritten(new Kv(cas.key(), cas.expect(), 0, 0, 0, 0), operation.completed())) {
            malformed(
                    operation,
                    "unwritten",
                    "reports a successful comparison with " + cas.expect() + ", which no request can have written");
        }
        Seen seen = cas.seen();
        if (seen == null) return;
        boolean equal = Objects.equals(seen.value(), cas.expect());
        if (Boolean.FALSE.equals(cas.succeeded())) {
            if (equal) {
                malformed(
                        operation,
                        "wrong-comparison",
                        "reports a failed comparison although the key had the expected value");
            }
            seen(operation, cas.key(), seen);
        } else if (!equal && !seen.missing() && !cas.value().equals(seen.value())) {
            malformed(operation, "wrong-comparison", "reports a successful comparison although the key was " + seen);
        }
    }

    /** Each read of a transaction sees its own earlier writes and, where the level says so, what it has read before. */
    private void txn(Operation operation, Action.Txn txn) {
        Map<String, Seen> own = new HashMap<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Write write) {
                own.put(write.key(), new Seen(new Kv(write.key(), write.value(), 0, operation.revision(), 0, 0)));
            } else if (micro instanceof Action.Micro.Delete) {
                own.put(micro.key(), Seen.MISSING);
            } else if (micro instanceof Action.Micro.Read read && read.seen() != null) {
                Seen seen = read.seen();
                Seen before = readsRepeat ? own.putIfAbsent(read.key(), seen) : own.get(read.key());
                if (before == null || (readsDirty && isOfAnother(operation, read.key(), seen))) {
                    txnRead(operation, seen.kv());
                } else if (!Objects.equals(before.value(), seen.value())
                        || seen.mod() != 0 && before.mod() != 0 && seen.mod() != before.mod()) {
                    malformed(
                            operation,
                            "internal",
                            "reads " + read.key() + " as " + seen + " after its own earlier part left it " + before);
                }
            }
        }
    }

    private boolean isOfAnother(Operation txn, String key, Seen seen) {
        return WrittenValues.of(history).requests(key, seen.value()).stream()
                .anyMatch(writer -> writer.index() != txn.index() && writer.index() < txn.completed());
    }

    /** A guarded transaction reads the keys that it compares, so its response shows whether the guards held. */
    private void guards(Operation operation, Action.Txn txn) {
        if (txn.guards().isEmpty()) return;
        Map<String, Seen> before = new HashMap<>();
        for (Action.Micro micro : txn.micros()) {
            if (!(micro instanceof Action.Micro.Read read)) break;
            before.putIfAbsent(read.key(), read.seen());
        }
        if (txn.guards().stream().anyMatch(guard -> before.get(guard.key()) == null)) return;
        Optional<Action.Guard> broken = txn.guards().stream()
                .filter(guard -> !guard.holds(before.get(guard.key())))
                .findFirst();
        if (txn.succeeded() == null) {
            malformed(operation, "incomplete", "does not say whether its guards held");
        } else if (txn.succeeded() == broken.isPresent()) {
            malformed(
                    operation,
                    "wrong-comparison",
                    broken.map(guard -> "reports that " + guard + " although it was " + before.get(guard.key()))
                            .orElse("reports a conflict although no key had changed"));
        }
    }

    private void object(Operation operation, ObjectAction action) {
        if (action instanceof ObjectAction.ListTxn txn && txn.lists() != null) {
            long reads = txn.ops().stream().filter(ObjectAction.ListOp::isRead).count();
            if (reads != txn.lists().size()) {
                malformed(
                        operation,
                        "wrong-count",
                        "has " + Quantity.of(txn.lists().size(), "list") + " for " + Quantity.of(reads, "read"));
            } else if (allowsExcuses) {
                appended(operation, txn, txn.lists().iterator());
            }
        } else if (action instanceof ObjectAction.PredicateTxn txn && txn.results() != null) {
            int selects = txn.ops().size() - txn.inserts().size();
            if (selects != txn.results().size()) {
                malformed(
                        operation,
                        "wrong-count",
                        "has " + Quantity.of(txn.results().size(), "result") + " for "
                                + Quantity.of(selects, "select"));
            }
            txn.replay(row -> {}, (condition, rows) -> selected(operation, txn.group(), condition, rows));
        } else if (action instanceof ObjectAction.Balances read && read.balances() != null) {
            List<String> accounts =
                    read.balances().stream().map(ObjectAction.Balance::account).toList();
            accounts.stream()
                    .filter(account -> !read.keys().contains(account))
                    .findFirst()
                    .ifPresent(account ->
                            malformed(operation, "other-key", "shows " + account + ", which it did not ask for"));
            distinct(operation, accounts);
        }
    }

    private void selected(Operation txn, String group, ObjectAction.Between condition, List<ObjectAction.Row> rows) {
        distinct(txn, rows.stream().map(ObjectAction.Row::key).toList());
        for (ObjectAction.Row row : rows) {
            if (!row.key().startsWith(group) || !condition.matches(row)) {
                malformed(txn, "other-key", "shows " + row + " for a select of " + condition + " in " + group);
            } else if (allowsExcuses
                    && WrittenValues.of(history).requests(row.key(), Long.toString(row.number())).stream()
                            .noneMatch(insert -> readsDirty || !insert.failed())) {
                malformed(txn, "unwritten", "shows " + row + ", which no request can have inserted");
            } else if (allowsExcuses) {
                sentBefore(txn, row.key(), Long.toString(row.number()));
            }
        }
    }

    private void appended(Operation operation, ObjectAction.ListTxn txn, Iterator<ObjectAction.Elements> lists) {
        WrittenValues values = WrittenValues.of(history);
        for (ObjectAction.ListOp op : txn.ops()) {
            if (op.isRead()) {
                List<String> elements = lists.next().elements();
                elements.forEach(element -> sentBefore(operation, op.key(), element));
                elements.stream()
                        .filter(element -> values.requests(op.key(), element).stream()
                                .noneMatch(append -> readsDirty || !append.failed()))
                        .findFirst()
                        .ifPresent(element -> malformed(
                                operation,
                                "unwritten",
                                "shows " + element + " in " + op.key() + ", which "
                                        + (values.wasAppended(op.key(), element) ? "only a failed" : "no")
                                        + " request had appended"));
            }
        }
    }

    private void sentBefore(Operation read, String key, String value) {
        List<Operation> writes = WrittenValues.of(history).requests(key, value);
        if (!writes.isEmpty() && writes.get(0).index() > read.completed()) {
            ruling.anomaly(
                    "future-read",
                    "The response to #" + read.index() + " shows " + value + " in " + key + " before #"
                            + writes.get(0).index() + " sent it.",
                    key,
                    read,
                    writes.get(0));
        }
    }

    private void txnRead(Operation operation, @Nullable Kv kv) {
        if (kv == null) return;
        if (kv.mod() < 0 || kv.mod() == 0 && hasVersions && recordsEveryField) {
            malformed(operation, "incomplete", "shows " + kv.key() + " with mod revision " + kv.mod());
        }
        if (!readsDirty || !isOfAnother(operation, kv.key(), new Seen(kv))) {
            written(operation, operation.completed(), kv);
        }
    }

    private void range(Operation operation, Action.Range range, List<Kv> kvs) {
        if (range.count() != kvs.size() && (range.count() != 0 || recordsEveryField || hasVersions)) {
            malformed(
                    operation,
                    "wrong-count",
                    "has a count of " + range.count() + " and " + Quantity.of(kvs.size(), "key"));
        }
        boolean sorted = true;
        for (int i = 0; i < kvs.size(); i++) {
            Kv kv = kvs.get(i);
            if (!kv.key().startsWith(range.prefix())) {
                malformed(operation, "other-key", "shows " + kv.key() + ", which is outside the range");
            }
            fields(operation, operation.completed(), kv);
            sorted &= i == 0 || precedes(kvs.get(i - 1).key(), kv.key());
        }
        if (!sorted && distinct(operation, kvs.stream().map(Kv::key).toList()) && hasVersions) {
            malformed(operation, "unsorted", "does not list its keys in ascending order");
        }
    }

    /** Keys are ordered by their UTF-8 bytes, which is the order of code points and not always that of Java's strings. */
    private static boolean precedes(String one, String other) {
        return one.compareTo(other) < 0
                || Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray()) < 0;
    }

    private boolean distinct(Operation operation, List<?> elements) {
        Set<Object> seen = new HashSet<>();
        for (Object element : elements) {
            if (!seen.add(element)) {
                malformed(operation, "duplicate", "lists " + element + " twice");
                return false;
            }
        }
        return true;
    }

    private void lock(Operation operation, LockAction action) {
        if (action instanceof LockAction.Release release) {
            deleted(operation, release.deleted(), null);
        } else if (action instanceof LockAction.GuardedRead read) {
            seen(operation, read.key(), read.seen());
        } else if (action instanceof LockAction.GuardedWrite write) {
            seen(operation, write.key(), write.prev());
            boolean refused = Boolean.FALSE.equals(write.succeeded());
            if (refused && !write.fenced()) {
                malformed(operation, "wrong-comparison", "reports a failed comparison for a write without one");
            }
        } else if (action instanceof LockAction.Try attempt && attempt.owner() != null) {
            Kv owner = attempt.owner().kv();
            // Without revisions, the owner is the contender itself or is not named.
            if (operation.revision() == 0
                    && (owner == null ? !attempt.entered() : owner.create() == 0 && attempt.owns())) return;
            if (owner == null || !owner.key().startsWith(attempt.lock()) || owner.create() > attempt.create()) {
                malformed(operation, "wrong-owner", "names " + attempt.owner() + " as the oldest key of the lock");
            } else {
                fields(operation, operation.completed(), owner);
            }
            if (attempt.entered() && operation.revision() > 0 && attempt.create() != operation.revision()) {
                malformed(
                        operation,
                        "wrong-create",
                        "reports create revision " + attempt.create() + " for the key that it created");
            }
        }
    }

    void check(WatchStream stream) {
        Operation watch = stream.request();
        boolean created = !recordsEveryField && stream.responses().stream().noneMatch(WatchStream.Response::created);
        boolean canceled = false;
        for (WatchStream.Response response : stream.responses()) {
            boolean hasEvents = !response.events().isEmpty();
            boolean isProgress = !hasEvents && !response.created() && !response.canceled();
            if (response.created() && created) {
                malformed(watch, response.index(), "watch-flags", "creates a watch that exists");
            }
            created |= response.created();
            if (hasEvents && !created) {
                malformed(watch, response.index(), "watch-flags", "has events before the watch was created");
            }
            if (hasEvents && canceled) {
                malformed(watch, response.index(), "watch-flags", "has events after the watch was canceled");
            }
            canceled |= response.canceled();
            if (response.progress() ? !isProgress : isProgress && recordsEveryField) {
                malformed(watch, response.index(), "watch-flags", "has flags that contradict each other or its events");
            }
            if (response.compactRevision() != 0 && !response.canceled()) {
                malformed(watch, response.index(), "watch-flags", "reports a compaction and does not cancel the watch");
            }
            if (streamsHaveRevisions) {
                response.events().forEach(event -> event(watch, response, event));
            } else if (allowsExcuses) {
                response.events().stream()
                        .filter(event -> !event.delete())
                        .forEach(event -> written(watch, response.index(), event.kv()));
            }
        }
    }

    private void event(Operation watch, WatchStream.Response response, WatchStream.WatchEvent event) {
        Kv kv = omitted.removedFrom(event).kv();
        long line = response.index();
        if (event.revision() <= 0
                || event.revision() > response.revision() && (response.revision() != 0 || recordsEveryField)) {
            malformed(
                    watch,
                    line,
                    "newer-than-header",
                    "has revision " + response.revision() + " in its header, and the event " + event);
        }
        if (!event.delete()) {
            fields(watch, line, kv);
        } else if (!kv.value().isEmpty() || kv.create() != 0 || kv.version() != 0 || kv.lease() != 0) {
            malformed(
                    watch,
                    line,
                    "incomplete",
                    "has a deletion of " + kv.key() + " that still holds " + KeyState.describe(kv));
        }
        Kv prev = event.prev();
        if (prev == null) return;
        if (!prev.key().equals(kv.key())) {
            malformed(watch, line, "other-key", "has the previous value of " + prev.key() + " in " + event);
        }
        fields(watch, line, prev);
    }

    private void seen(Operation operation, String key, @Nullable Seen seen) {
        Kv kv = seen == null ? null : seen.kv();
        if (kv == null) return;
        if (!kv.key().equals(key)) malformed(operation, "other-key", "shows " + kv.key() + " in place of " + key);
        fields(operation, operation.completed(), kv);
    }

    /** The other checks take 0 for a field that the store does not report, so a store that reports it may not send 0. */
    private void fields(Operation operation, long line, Kv kv) {
        long least = Math.min(kv.mod(), Math.min(kv.create(), kv.version()));
        if (least < 0 || least == 0 && hasVersions && (recordsEveryField || kv.create() != 0 || kv.version() != 0)) {
            malformed(
                    operation,
                    line,
                    "incomplete",
                    "shows " + kv.key() + " with create revision " + kv.create() + ", mod revision " + kv.mod()
                            + " and version " + kv.version());
        }
        written(operation, line, kv);
    }

    /**
     * A value with a mod revision is left to {@link KeyVersions}, which demands more of it, unless a fault could excuse
     * that check. The values in a key space of calls are known only to the model.
     */
    private void written(Operation operation, long line, Kv kv) {
        boolean ofCalls = operation.action() instanceof Action.Watch watch && watch.binary();
        if (kv.mod() > 0 && hasRevisions && (!allowsExcuses || ofCalls)) return;
        if (mayBeWritten(kv, line)) {
            attached(operation, line, kv);
            return;
        }
        Optional<Operation> failed = WrittenValues.of(history).failedWrite(kv);
        List<Operation> involved =
                Stream.concat(failed.stream(), Stream.of(operation)).toList();
        String why = failed.map(write -> "which only #" + write.index() + " wrote, and that failed")
                .orElse("which no request had written");
        ruling.anomaly(
                "unwritten",
                "The response to #" + operation.index() + " shows " + kv + ", " + why + ".",
                kv.key(),
                involved.stream().map(Operation::index).toList(),
                involved.stream().map(one -> one.describe() + ".").toList(),
                new Impossible(operation.index(), null, null));
    }

    private void attached(Operation operation, long line, Kv kv) {
        if (kv.lease() == 0 || kv.mod() == 0 || !hasRevisions) return;
        List<Operation> writers = WrittenValues.of(history).requests(kv.key(), kv.value());
        if (!writers.isEmpty() && writers.stream().noneMatch(writer -> Changes.lease(writer) == kv.lease())) {
            malformed(
                    operation,
                    line,
                    "unwritten",
                    "shows " + kv.key() + " with lease " + kv.lease() + ", to which no request had attached it");
        }
    }

    private boolean mayBeWritten(Kv kv, long line) {
        return WrittenValues.of(history).mayBeWrittenBy(kv, line)
                || ForeignWrites.of(history).mayOwn(kv.key());
    }

    private void malformed(Operation operation, String kind, String what) {
        malformed(operation, operation.completed(), kind, what);
    }

    private void malformed(Operation operation, long line, String kind, String what) {
        boolean ofWatch = line != operation.completed();
        String subject = (ofWatch ? "Response #" + line + " of watch #" : "The response to #") + operation.index();
        String key = operation.action() instanceof Action.OfKey one ? one.key() : null;
        ruling.anomaly(
                kind,
                subject + " " + what + ".",
                key,
                List.of(operation.index()),
                List.of(operation.describe() + "."),
                new Impossible(operation.index(), ofWatch ? line : null, null));
    }
}
