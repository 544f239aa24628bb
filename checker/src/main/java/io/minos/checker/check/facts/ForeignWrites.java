package io.minos.checker.check.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Says which keys and which revisions may belong to writers that the history does not record: other users of a shared
 * cluster, a JUnit test, requests of an unknown kind, padding, and a fault that fills the store.
 */
public final class ForeignWrites {
    /** The field of the run event that is true if others write to the store too, and may compact it. */
    public static final String SHARED = "sharedWithOthers";

    /** From the injection of a fault that fills the store until its keys must be gone, as indices of the history. */
    private record Period(long from, long to) {}

    private final boolean ofTest;
    private final boolean always;
    /** Whether other writers use keys that the history does not name. */
    private final boolean hasOwnKeys;

    private final Set<String> paddedKeys = new HashSet<>();
    private final List<Period> periods = new ArrayList<>();
    /** The first path segments of the keys that the history writes, or the whole keys if a test may write beside them. */
    private final Set<String> ownAreas = new HashSet<>();

    public static ForeignWrites of(History history) {
        return history.derived(ForeignWrites.class, ForeignWrites::new);
    }

    private ForeignWrites(History history) {
        ofTest = RunOrigin.of(history) == RunOrigin.TEST;
        always = ofTest
                || isShared(history.run())
                || !history.operations(Action.Other.class).isEmpty();
        Set<String> active = new HashSet<>();
        long from = -1;
        for (Event note : history.notes()) {
            if (note.value() == null) continue;
            String id = note.value().path("id").asText();
            if (note.f().equals(F.FAULT_INJECT)) {
                active.add(id);
                if (from < 0 && writesItself(note)) from = note.index();
            } else if (EventIndex.of(history).endsFault(note) && active.remove(id) && active.isEmpty() && from >= 0) {
                // Another fault may have held back one of the writes, so the period lasts until no fault is in force.
                periods.add(new Period(from, untilDisarmed(note.index(), history)));
                from = -1;
            }
        }
        if (from >= 0) periods.add(new Period(from, Operation.NEVER));
        hasOwnKeys = always || !periods.isEmpty();
        for (Padding padding : Padding.of(history)) {
            paddedKeys.add(padding.key());
            if (!padding.isCounted()) periods.add(new Period(padding.from(), Operation.NEVER));
        }
        if (hasOwnKeys) {
            Changes.of(history).forEach(change -> ownAreas.add(ofTest ? change.key() : area(change.key())));
        }
    }

    /** If the heal left an alarm, the keys are deleted later, just before that alarm is disarmed. */
    private static long untilDisarmed(long healed, History history) {
        long nextFill = history.notes(F.FAULT_INJECT).stream()
                .filter(ForeignWrites::writesItself)
                .mapToLong(Event::index)
                .filter(index -> index > healed)
                .min()
                .orElse(Operation.NEVER);
        return history.operations(Action.Administration.Disarm.class, Action.Administration.Defragment.class).stream()
                .mapToLong(Operation::index)
                .filter(index -> index > healed && index < nextFill)
                .max()
                .orElse(healed);
    }

    /** Returns the key up to and including its first slash, or nothing if it has none. */
    public static String area(String key) {
        return key.substring(0, key.indexOf('/') + 1);
    }

    /** Other writers keep to keys of their own, so a key beside those that the history writes is not theirs. */
    public boolean mayOwn(String key) {
        return paddedKeys.contains(key) || (hasOwnKeys && !ownAreas.contains(ofTest ? key : area(key)));
    }

    public boolean areAlwaysPossible() {
        return always;
    }

    /** Returns whether another writer may have made a revision between two events of the history. */
    public boolean mayHaveWritten(long after, long before) {
        return always || periods.stream().anyMatch(period -> period.from() < before && after < period.to());
    }

    /** Returns whether somebody writes behind the history's back from this note on: a fault, or other users of the store. */
    public static boolean writesItself(Event note) {
        JsonNode value = note.value();
        if (value == null) return false;
        return note.f().equals(F.RUN)
                ? isShared(value)
                : note.f().equals(Padding.BEGINS)
                        || note.f().equals(Padding.ENDS)
                        || (note.f().equals(F.FAULT_INJECT)
                                && FaultFacts.read(value).has(FaultTrait.FILLS_DISK));
    }

    /** @param run what the run event says */
    public static boolean isShared(JsonNode run) {
        return run.path(SHARED).asBoolean();
    }
}
