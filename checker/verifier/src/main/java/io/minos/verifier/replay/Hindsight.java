package io.minos.verifier.replay;

import io.minos.verifier.history.Rejection;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.SequentialStore.LeaseVersion;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a replay remembers of its earlier steps. Damage is done within a fault's window, but may show much later. So a
 * certificate may name a loss or a repetition late, as long as no step that began after the window has depended on what
 * the loss or repetition changes.
 */
final class Hindsight implements Execution.Memory {
    private final SequentialStore store;
    private final LongSupplier beganNanos;
    private final boolean tracksTimes;
    private final Map<Object, Object> marks = new HashMap<>();
    private final Map<Integer, Boolean> subtracted = new HashMap<>();
    private final List<Long> stepNanos = new ArrayList<>();
    /** When a version was last read. The name of a key or a lease stands for its absence before its first version. */
    private final Map<Object, Long> readNanos = new HashMap<>();

    Hindsight(SequentialStore store, LongSupplier beganNanos, boolean tracksTimes) {
        this.store = store;
        this.beganNanos = beganNanos;
        this.tracksTimes = tracksTimes;
    }

    @Override
    public <T> @Nullable T recall(Object name, Class<T> type) {
        return type.cast(marks.get(name));
    }

    @Override
    public void remember(Object name, Object mark) {
        store.journal().set(marks, name, mark);
    }

    @Override
    public void observed(KeySpan keys) {
        if (!tracksTimes) return;
        for (String key : store.keys(keys)) {
            markRead(orAbsence(store.version(key, View.PRESENT), key), beganNanos.getAsLong());
        }
    }

    @Override
    public void observedLease(long id) {
        if (tracksTimes) markRead(Objects.requireNonNullElse(store.leaseVersion(id, 0), id), beganNanos.getAsLong());
    }

    private void markRead(Object version, long nanos) {
        if (nanos > lastReadNanos(version)) store.journal().set(readNanos, version, nanos);
    }

    void stepTaken() {
        if (tracksTimes) store.journal().append(stepNanos, beganNanos.getAsLong());
    }

    private static Object orAbsence(@Nullable KeyVersion version, String key) {
        return version == null ? key : version;
    }

    private long lastReadNanos(Object version) {
        return readNanos.getOrDefault(version, Long.MIN_VALUE);
    }

    private boolean wasMadeBy(KeyVersion version, long nanos) {
        return stepNanos.get(version.position() - 1) <= nanos;
    }

    private List<KeyVersion> changesOf(int step) {
        List<KeyVersion> log = store.log();
        return log.subList(
                SequentialStore.countWhile(log, one -> one.position() < step),
                SequentialStore.countWhile(log, one -> one.position() <= step));
    }

    /**
     * Requires that the changes of a step can have happened by a time, since no later step has used what they replace.
     */
    void requireUnnoticed(int step, long byNanos) {
        for (KeyVersion made : changesOf(step)) {
            KeyVersion replaced = store.beneath(made);
            long lastRead = lastReadNanos(orAbsence(replaced, made.key()));
            boolean isUnnoticed = lastRead <= byNanos || Objects.equals(value(made), value(replaced));
            Mismatch.unless(
                    isUnnoticed && (replaced == null || wasMadeBy(replaced, byNanos)),
                    new Cell.OfKey(made.key()),
                    () -> made.key() + " was used after the fault's window");
            markRead(made, lastRead);
        }
    }

    /** Notes that the step at a position takes back the addition of an earlier step. Neither can be lost again. */
    void markSubtracted(long operation, int step, int position) {
        List<KeyVersion> changes = changesOf(step);
        if (changes.isEmpty() || changes.get(0).operation() != operation || subtracted.containsKey(step)) {
            throw new Rejection("step " + step + " has no addition of that operation that could be lost");
        }
        store.journal().set(subtracted, step, true);
        store.journal().set(subtracted, position, true);
    }

    /** Undoes all changes of an earlier step, as if that had happened by a time. */
    void lose(long operation, int step, int position, long byNanos) {
        List<KeyVersion> changes = changesOf(step);
        LeaseVersion ofLease = store.leaseChangeOf(step);
        if (changes.isEmpty()
                ? ofLease == null || ofLease.operation() != operation
                : changes.get(0).operation() != operation || store.isLost(changes.get(0), View.PRESENT)) {
            throw new Rejection("step " + step + " has no write of that operation that could be lost");
        }
        if (ofLease != null) lose(ofLease, byNanos);
        for (KeyVersion change : changes) {
            KeyVersion beneath = store.beneath(change);
            boolean isUnnoticed = lastReadNanos(change) <= byNanos || Objects.equals(value(change), value(beneath));
            Mismatch.unless(
                    wasMadeBy(change, byNanos) && isUnnoticed,
                    new Cell.OfKey(change.key()),
                    () -> change + " has outlasted the fault's window");
            markRead(orAbsence(beneath, change.key()), lastReadNanos(change));
            store.lose(change, position);
        }
    }

    /** Each change of a lease builds on the one before it, so the later ones must be lost first. */
    private void lose(LeaseVersion change, long byNanos) {
        LeaseVersion beneath = store.leaseVersion(change.id(), 1);
        boolean isRenewal = change.lease() != null && beneath != null && beneath.lease() != null;
        Mismatch.unless(
                change.equals(store.leaseVersion(change.id(), 0))
                        && stepNanos.get(change.position() - 1) <= byNanos
                        && (isRenewal || lastReadNanos(change) <= byNanos),
                new Cell.OfLease(change.id()),
                () -> "that change of lease " + change.id() + " has outlasted the fault's window");
        markRead(Objects.requireNonNullElse(beneath, change.id()), lastReadNanos(change));
        store.loseLeaseChange(change.id());
    }

    private static @Nullable String value(@Nullable KeyVersion version) {
        KeyEntry entry = version == null ? null : version.entry();
        return entry == null ? null : entry.value();
    }
}
