package io.minos.checker.internal.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What an operation asks a store to change, and what its answer shows; the same reading of a history for every check. */
public final class Changes {
    private Changes() {}

    /** @param value null: the key is deleted */
    public record Change(Operation operation, String key, @Nullable String value) {}

    /** Of all operations that {@linkplain #mayMakeRevision may make a revision}, in order of invocation, each as {@link #of(Operation)}. */
    private record All(List<Operation> operations, List<Change> changes) {
        private static All made(History history) {
            All all = new All(new ArrayList<>(), new ArrayList<>());
            for (Operation operation : history.operations()) {
                List<Change> changes = of(operation);
                if (!changes.isEmpty() || (operation.action() instanceof ApiCall || operation.action() instanceof ElectionAction)
                        && mayMakeRevision(operation)) all.operations.add(operation);
                all.changes.addAll(changes);
            }
            return all;
        }
    }

    /** What all operations of a history change if they take effect, in order of invocation; worked out once. */
    public static List<Change> of(History history) {
        return history.derived(All.class, All::made).changes();
    }

    /** Those that {@linkplain #mayMakeRevision may make a revision}, in order of invocation; worked out once. */
    public static List<Operation> operations(History history) {
        return history.derived(All.class, All::made).operations();
    }

    /** What the operation changes if it takes effect, the last change of each key only. Empty for what certainly changed nothing. */
    public static List<Change> of(Operation operation) {
        if (operation.failed() || Boolean.FALSE.equals(changed(operation))) return List.of();
        return requested(operation);
    }

    /** Returns the changes that the request asks for, whatever became of it. */
    public static List<Change> requested(Operation operation) {
        Action action = operation.action();
        if (action instanceof Action.Write write) return List.of(new Change(operation, write.key(), write.value()));
        if (action instanceof Action.Delete delete) return List.of(new Change(operation, delete.key(), null));
        if (action instanceof Action.Cas cas) return List.of(new Change(operation, cas.key(), cas.value()));
        if (action instanceof LeaseAction.Put put) return List.of(new Change(operation, put.key(), put.value()));
        if (action instanceof LockAction.Try attempt) return List.of(new Change(operation, attempt.key(), ""));
        if (action instanceof LockAction.Release release) return List.of(new Change(operation, release.key(), null));
        if (action instanceof LockAction.GuardedWrite write) return List.of(new Change(operation, write.key(), write.value()));
        return action instanceof Action.Txn txn ? of(operation, txn) : List.of();
    }

    private static List<Change> of(Operation operation, Action.Txn txn) {
        List<Change> changes = new ArrayList<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Read) continue;
            changes.removeIf(change -> change.key().equals(micro.key()));
            changes.add(new Change(operation, micro.key(), micro instanceof Action.Micro.Write write ? write.value() : null));
        }
        return changes;
    }

    /** Whether the operation changed anything, if it took effect; null: its answer does not say, or there is none. */
    private static @Nullable Boolean changed(Operation operation) {
        Action action = operation.action();
        if (action instanceof Action.Write || action instanceof LeaseAction.Put || action instanceof Action.Txn txn && writesForCertain(txn)) return true;
        if (action instanceof ApiCall call) return call.madeRevision();
        if (action instanceof ElectionAction.Campaign || action instanceof ElectionAction.Proclaim) return true;
        if (action instanceof Action.Cas cas) return cas.succeeded();
        if (action instanceof LockAction.GuardedWrite write) return write.succeeded();
        if (action instanceof LockAction.Try attempt) return operation.ok() ? (Boolean) attempt.entered() : null;
        Long deleted = action instanceof Action.Delete delete ? delete.deleted() : action instanceof LockAction.Release release ? release.deleted() : null;
        return deleted == null ? null : (Boolean) (deleted > 0);
    }

    /** Whether an answered operation certainly made a revision of its own. */
    public static boolean madeRevision(Operation operation) {
        return operation.ok() && Boolean.TRUE.equals(changed(operation));
    }

    /** A delete may find nothing. */
    private static boolean writesForCertain(Action.Txn txn) {
        for (Action.Micro micro : txn.micros()) if (micro instanceof Action.Micro.Write) return true;
        return false;
    }

    /** Whether an operation may have made a revision of its own. */
    public static boolean mayMakeRevision(Operation operation) {
        if (operation.action() instanceof ElectionAction call) return !operation.failed() && !call.readOnly();
        return operation.action() instanceof ApiCall call ? !operation.failed() && call.mayMakeRevision() : !of(operation).isEmpty();
    }

    /** Whether the operation hangs its key on a lease, if it takes effect. */
    public static boolean leases(Operation operation) {
        return operation.action() instanceof LeaseAction.Put || operation.action() instanceof LockAction.Try;
    }

    /** Returns the lease that the operation attaches its key to, or 0. */
    public static long lease(Operation operation) {
        if (operation.action() instanceof LeaseAction.Put put) return put.lease();
        return operation.action() instanceof LockAction.Try attempt ? attempt.lease() : 0;
    }

    /** Every key the answer shows as it was. */
    public static void shown(Operation operation, Consumer<Kv> consumer) {
        if (!operation.ok()) return;
        Action action = operation.action();
        if (action instanceof Action.Read read) show(read.seen(), consumer);
        else if (action instanceof Action.ReadAt read) show(read.seen(), consumer);
        else if (action instanceof Action.Write write) show(write.prev(), consumer);
        else if (action instanceof Action.Delete delete) show(delete.prev(), consumer);
        else if (action instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) show(cas.seen(), consumer);
        else if (action instanceof LockAction.Try attempt) show(attempt.owner(), consumer);
        else if (action instanceof LockAction.GuardedRead read) show(read.seen(), consumer);
        else if (action instanceof LockAction.GuardedWrite write) show(write.prev(), consumer);
        else if (action instanceof Action.Range range && range.kvs() != null) {
            for (Kv kv : range.kvs()) consumer.accept(kv);
        } else if (action instanceof Action.Txn txn) {
            for (Action.Micro micro : txn.micros()) if (micro instanceof Action.Micro.Read read) show(read.seen(), consumer);
        }
    }

    private static void show(@Nullable Seen seen, Consumer<Kv> consumer) {
        if (seen != null && seen.kv() != null) consumer.accept(seen.kv());
    }
}
