package io.minos.verifier.store;

import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One step's access to the store. All its changes of keys get the same revision, which is the next one. */
public final class Execution {
    /** An error with which the store refuses the request in this state. */
    public record Refusal(String error, Cell cell) {}

    /** How a step takes the conditions of its request. Only a deviation may be less than exact. */
    public enum Conditions {
        /** The state decides, and the response must agree. */
        EXACT,
        /** A success in the response counts, and otherwise the state decides. */
        REPEATED,
        /** The response decides, and without a response the conditions hold. */
        AS_ANSWERED,
        /** The conditions hold, whatever the response says. */
        FORCED;

        /** @param answered whether the response says that the conditions held; null without a response */
        public boolean succeeds(@Nullable Boolean answered, boolean hold) {
            return switch (this) {
                case EXACT -> answered == null ? hold : answered;
                case REPEATED -> hold || Boolean.TRUE.equals(answered);
                case AS_ANSWERED -> answered == null || answered;
                case FORCED -> true;
            };
        }
    }

    /** What outlasts a step, although it is no part of the store. */
    public interface Memory {
        /** Returns the mark that an earlier step has left, such as the progress of a watch. */
        <T> @Nullable T recall(Object name, Class<T> type);

        void remember(Object name, Object mark);

        /** Notes that a step depends on the present state of some keys. */
        void observed(KeySpan keys);

        /** Notes that a step depends on whether a lease exists. */
        void observedLease(long id);
    }

    private final SequentialStore store;
    private final StoreContract contract;
    private final Memory memory;
    private final int position;
    private final long operation;
    private final long nextRevision;
    private final List<Refusal> refusals = new ArrayList<>();
    private View view = View.PRESENT;
    private Conditions conditions = Conditions.EXACT;
    private Predicate<Cell> isWaived = cell -> false;
    private boolean mayRepeatEvents;
    private boolean isUnrecorded;
    private boolean hasWritten;

    public Execution(SequentialStore store, StoreContract contract, Memory memory, int position, long operation) {
        this.store = store;
        this.contract = contract;
        this.memory = memory;
        this.position = position;
        this.operation = operation;
        this.nextRevision = store.revision() + 1;
    }

    /** Lets the step read a state of the past. Its changes still apply to the present. */
    public Execution seeing(View past) {
        view = past;
        return this;
    }

    /** Lets the response be wrong about some cells. */
    public Execution waiving(Predicate<Cell> cells, Conditions taken) {
        isWaived = cells;
        conditions = taken;
        return this;
    }

    /** Lets the step have an effect that no response has shown, so that the revision of its writes is unknown. */
    public Execution unrecorded(Conditions taken) {
        isUnrecorded = true;
        return waiving(cell -> true, taken);
    }

    public Execution repeatingEvents() {
        mayRepeatEvents = true;
        return this;
    }

    public SequentialStore store() {
        return store;
    }

    public StoreContract contract() {
        return contract;
    }

    public Memory memory() {
        return memory;
    }

    public int position() {
        return position;
    }

    public Conditions conditions() {
        return conditions;
    }

    public boolean mayRepeatEvents() {
        return mayRepeatEvents;
    }

    /** Returns whether the step reads the present, and not what a member that lags would show. */
    public boolean isCurrent() {
        return view.isPresent();
    }

    /** Returns the revision of the state that the step reads, with its own changes so far. */
    public long revision() {
        return Math.min(view.revision(), store.revision());
    }

    /** Returns the revision of the state that the step read before its first change. */
    public long revisionBefore() {
        return Math.min(view.revision(), nextRevision - 1);
    }

    /** Returns a key as the step sees it, with the step's own changes. */
    public @Nullable KeyEntry get(String key) {
        KeyVersion last = store.version(key, View.PRESENT);
        if (last != null && last.position() == position) return last.entry();
        if (isCurrent()) memory.observed(KeySpan.of(key));
        return store.get(key, view);
    }

    /** Returns the keys of a span as the step sees them, in order. */
    public List<KeyEntry> range(KeySpan span) {
        if (isCurrent()) memory.observed(span);
        return store.range(span, view);
    }

    /** Returns the keys of a span as the step saw them before its first change. */
    public List<KeyEntry> rangeBefore(KeySpan span) {
        if (!isCurrent() || store.revision() < nextRevision) return range(span);
        return store.range(span, new View(nextRevision - 1, position));
    }

    public void put(String key, String value, long lease) {
        hasWritten = true;
        KeyEntry old = store.get(key, View.PRESENT);
        change(
                key,
                new KeyEntry(
                        key,
                        value,
                        old == null ? nextRevision : old.create(),
                        isUnrecorded ? 0 : nextRevision,
                        old == null ? 1 : old.version() + 1,
                        lease),
                old);
    }

    /** Deletes a key. To delete a key that is absent changes nothing, and makes no revision. */
    public void delete(String key) {
        hasWritten = true;
        KeyEntry old = store.get(key, View.PRESENT);
        if (old != null) change(key, null, old);
    }

    public SequentialStore.@Nullable LiveLease lease(long id) {
        memory.observedLease(id);
        return store.lease(id);
    }

    /** Grants or renews a lease, or ends the lease if the value is null. */
    public void setLease(long id, SequentialStore.@Nullable LiveLease lease) {
        if (lease == null && store.lease(id) == null) return;
        store.append(new SequentialStore.LeaseVersion(id, lease, position, operation));
    }

    public boolean hasWritten() {
        return hasWritten;
    }

    private void change(String key, @Nullable KeyEntry entry, @Nullable KeyEntry old) {
        if (store.revision() < nextRevision) store.advanceTo(nextRevision);
        store.append(new KeyVersion(key, entry, old, nextRevision, position, operation));
    }

    /** Notes a cause for refusing the request. Where several apply, etcd's versions differ in which one they name. */
    public void refuseIf(boolean applies, String error, Cell cell) {
        if (applies) refusals.add(new Refusal(error, cell));
    }

    public List<Refusal> refusals() {
        return refusals;
    }

    /** Compares a claim of the response with the state. @throws Mismatch if the claim is wrong, and not waived */
    public void require(boolean holds, Cell cell, Supplier<String> reason) {
        require(holds, cell, Mismatch.Field.OTHER, reason);
    }

    public void require(boolean holds, Cell cell, Mismatch.Field field, Supplier<String> reason) {
        if (!holds) refute(new Mismatch(cell, field, reason));
    }

    /** Throws the mismatch unless its cell is waived. */
    public void refute(Mismatch mismatch) {
        if (!isWaived.test(mismatch.cell())) throw mismatch;
    }

    /** Requires that a response shows a key as the store holds it. Null stands for a key that is absent. */
    public void requireEntry(String key, @Nullable KeyEntry shown, @Nullable KeyEntry held) {
        Mismatch.Field wrong = contract.difference(shown, held);
        if (wrong == null || isWaived.test(new Cell.OfKey(key))) return;
        throw new Mismatch(
                new Cell.OfKey(key),
                wrong,
                () -> "it shows " + key + " as " + (shown == null ? "absent" : shown)
                        + ", but the key is "
                        + (held == null
                                ? "absent"
                                : wrong == Mismatch.Field.MOD && !contract.revisions()
                                        ? "of revision " + contract.mod(held)
                                        : held));
    }
}
