package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.Mismatch.Field;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One response of a watch. It claims that its events are the next changes of the watched keys. With revisions, the
 * changes of all keys have one order. A store without revisions, or one that may skip events, orders each key by itself.
 *
 * @param revision of the response's header
 * @param compactRevision the compaction for which the watch was canceled; 0 if there is none
 */
public record WatchDelivery(
        Watch watch, long revision, List<Event> events, Ending ending, long compactRevision, Previous previous)
        implements Instruction {

    /**
     * What a watch asks for.
     *
     * @param opened the index of its request, which identifies the watch
     * @param first the first revision that it must deliver; 0 if that is not known yet
     * @param established the index after which it must deliver every change that is requested
     */
    public record Watch(
            long opened,
            long openedNanos,
            KeySpan keys,
            long first,
            long established,
            boolean noPut,
            boolean noDelete) {}

    /**
     * @param entry of a deletion, only the key and the revision count
     * @param creates whether the event claims to create its key; null if only its entry says that
     */
    public record Event(
            boolean isDeletion,
            KeyEntry entry,
            @Nullable KeyEntry previous,
            @Nullable Boolean creates) {
        @Override
        public String toString() {
            return isDeletion ? "a deletion of " + entry.key() : "a put of " + entry + " into " + entry.key();
        }
    }

    /** How far a response claims that the watch is complete. */
    public enum Ending {
        WITHIN_REVISION,
        AFTER_LAST_EVENT,
        AFTER_HEADER
    }

    /** Whether the events have the previous values of their keys. */
    public enum Previous {
        FORBIDDEN,
        OPTIONAL,
        REQUIRED
    }

    /** @param next the index of the first change in the log that the watch has not passed */
    private record Cursor(int next, long lastRevision) {}

    private record KeyOfWatch(long opened, String key) {}

    /** The numbers of a key's changes after which the watch may stand. Equal deletions can make several possible. */
    private record KeyCursor(NavigableSet<Integer> passed) {}

    @Override
    public KeySpan keys() {
        return watch.keys;
    }

    @Override
    public void perform(Execution execution) {
        StoreContract contract = execution.contract();
        execution.require(
                !contract.revisions() || revision <= execution.revision(),
                Cell.REVISION,
                () -> "it has the revision " + revision + ", which the store has not reached");
        List<Event> watched = events.stream()
                .filter(event -> contract.isWatched().test(event.entry.key()))
                .toList();
        if (contract.revisions() && !contract.skipsEvents()) followLog(execution, watched);
        else watched.forEach(event -> followKey(execution, event));
    }

    private void followLog(Execution execution, List<Event> watched) {
        if (watch.first == 0) return;
        List<KeyVersion> log = execution.store().log();
        Cursor cursor = execution.memory().recall(watch.opened, Cursor.class);
        int next = cursor != null ? cursor.next : SequentialStore.countWhile(log, one -> one.revision() < watch.first);
        long last = cursor != null ? cursor.lastRevision : 0;
        for (Event event : watched) {
            Field gap = last == 0 ? Field.FIRST_EVENT : Field.NEXT_EVENT;
            last = event.entry.mod();
            execution.require(
                    last <= revision, Cell.REVISION, () -> "it delivers " + event + " beyond its own revision");
            next = skipUnwanted(execution, log, next, last);
            KeyVersion due = next < log.size() ? log.get(next++) : null;
            boolean isWanted = due != null && wants(execution, due);
            if (isWanted && isSameChange(execution, event, due)) {
                requirePrevious(execution, event, due);
                continue;
            }
            boolean isPassed = isWanted && due.revision() < last;
            Field field = isPassed
                    ? gap
                    : !isWanted || due.key().equals(event.entry.key())
                            ? Field.OTHER
                            : watched.stream().anyMatch(other -> isSameChange(execution, other, due))
                                    ? Field.EVENT_ORDER
                                    : gap;
            execution.refute(new Mismatch(
                            new Cell.OfKey(isPassed ? due.key() : event.entry.key()),
                            field,
                            () -> "it delivers " + event + ", but the next change is "
                                    + (due == null ? "yet to come" : due))
                    .inPlaceOf(isWanted && due.revision() <= last ? due : null));
        }
        long complete = ending == Ending.AFTER_HEADER ? revision : ending == Ending.AFTER_LAST_EVENT ? last : 0;
        next = skipUnwanted(execution, log, next, complete);
        KeyVersion missed = next < log.size() && log.get(next).revision() <= complete ? log.get(next) : null;
        if (missed != null) {
            execution.refute(
                    new Mismatch(new Cell.OfKey(missed.key()), Field.NEXT_EVENT, () -> "it passes over " + missed)
                            .inPlaceOf(missed));
        }
        if (compactRevision != 0) requireCompaction(execution, Math.max(watch.first, last + 1));
        execution.memory().remember(watch.opened, new Cursor(next, last));
    }

    private int skipUnwanted(Execution execution, List<KeyVersion> log, int from, long throughRevision) {
        int next = from;
        while (next < log.size() && log.get(next).revision() <= throughRevision && !wants(execution, log.get(next))) {
            next++;
        }
        return next;
    }

    private boolean wants(Execution execution, KeyVersion change) {
        return !(change.entry() == null ? watch.noDelete : watch.noPut)
                && watch.keys.contains(change.key())
                && (!execution.contract().revisions() || change.revision() >= watch.first)
                && execution.contract().isWatched().test(change.key());
    }

    private static boolean matches(Execution execution, Event event, KeyVersion change) {
        return isSameChange(execution, event, change) && hasRightPrevious(execution, event, change);
    }

    private static boolean isSameChange(Execution execution, Event event, KeyVersion change) {
        StoreContract contract = execution.contract();
        return !event.isDeletion
                ? contract.agrees(event.entry, change.entry())
                : change.entry() == null
                        && event.entry.key().equals(change.key())
                        && contract.agrees(event.entry.mod(), change.revision());
    }

    private static boolean hasRightPrevious(Execution execution, Event event, KeyVersion change) {
        StoreContract contract = execution.contract();
        return event.previous == null
                || contract.agrees(event.previous, change.previous())
                || contract.isLosable().test(change.key());
    }

    /** etcd reads the previous value when it sends the event, so a compaction may have removed that value. */
    private void requirePrevious(Execution execution, Event event, KeyVersion change) {
        var key = new Cell.OfKey(change.key());
        String before = ", but the key was ";
        execution.require(
                hasRightPrevious(execution, event, change),
                key,
                Field.PREVIOUS,
                () -> "it delivers " + event + " with the previous value " + event.previous + before
                        + Objects.toString(change.previous(), "absent"));
        execution.require(
                event.creates == null || event.creates == (change.previous() == null),
                key,
                Field.CREATE,
                () -> "it delivers " + event + (change.previous() == null ? " not as" : " as")
                        + " the creation of its key" + before + Objects.toString(change.previous(), "absent"));
        execution.require(
                event.previous == null || previous != Previous.FORBIDDEN,
                key,
                () -> "it delivers " + event + " with a previous value, which the watch did not ask for");
        boolean isDue = previous == Previous.REQUIRED
                && change.previous() != null
                && !execution.contract().othersCompact();
        execution.require(
                event.previous != null || !isDue || execution.store().compactRevision() >= change.revision(),
                Cell.COMPACTION,
                Field.PREVIOUS,
                () -> "it delivers " + event + " without its previous value");
    }

    private void requireCompaction(Execution execution, long nextRevision) {
        boolean wasCompacted = execution.contract().othersCompact()
                ? compactRevision <= execution.revision()
                : execution.store().wasCompactedAt(compactRevision);
        execution.require(
                wasCompacted && nextRevision < compactRevision,
                execution.contract().othersCompact() ? Cell.REVISION : Cell.COMPACTION,
                () -> "no compaction at revision " + compactRevision + " has removed the next events of the watch");
    }

    private void followKey(Execution execution, Event event) {
        var name = new KeyOfWatch(watch.opened, event.entry.key());
        List<KeyVersion> changes = execution.store().versions(name.key);
        KeyCursor cursor = execution.memory().recall(name, KeyCursor.class);
        NavigableSet<Integer> before = cursor != null ? cursor.passed : possibleStarts(changes);
        NavigableSet<Integer> after = new TreeSet<>();
        boolean maySkip = execution.contract().skipsEvents()
                || execution.contract().isLosable().test(name.key);
        for (int passed : before) {
            for (int i = passed; i < changes.size(); i++) {
                KeyVersion change = changes.get(i);
                boolean isWanted = wants(execution, change);
                boolean isThisOne = isWanted && matches(execution, event, change);
                if (isThisOne) after.add(i + 1);
                if (maySkip ? isThisOne : isWanted) break;
            }
            if (repeats(execution, event, changes.subList(0, passed))) after.add(passed);
            if (maySkip) break;
        }
        execution.require(
                !after.isEmpty(),
                new Cell.OfKey(name.key),
                () -> "it delivers " + event + ", which is not the next change of that key");
        execution.memory().remember(name, new KeyCursor(after.isEmpty() ? before : after));
    }

    /** A watch may begin anywhere before the first change that was requested after the watch was established. */
    private NavigableSet<Integer> possibleStarts(List<KeyVersion> changes) {
        NavigableSet<Integer> starts = new TreeSet<>(List.of(0));
        for (int i = 0; i < changes.size() && changes.get(i).operation() < watch.established; i++) starts.add(i + 1);
        return starts;
    }

    /** Returns whether the event may come although its key has no further change. */
    private static boolean repeats(Execution execution, Event event, List<KeyVersion> passed) {
        boolean isAbsent = passed.isEmpty() || passed.get(passed.size() - 1).entry() == null;
        StoreContract contract = execution.contract();
        return (event.isDeletion
                        && isAbsent
                        && (contract.behindAdapter() || contract.isLosable().test(event.entry.key())))
                || (execution.mayRepeatEvents() && passed.stream().anyMatch(one -> matches(execution, event, one)));
    }
}
