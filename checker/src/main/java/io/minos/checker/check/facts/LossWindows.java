package io.minos.checker.check.facts;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import java.util.List;

/**
 * The periods in which a store may undo writes. Each fault that may lose writes, or is outside the guarantees, has one,
 * from its injection until the store had to settle after its heal.
 *
 * @param all in the order of injection
 */
public record LossWindows(List<Window> all) {
    public static final LossWindows NONE = new LossWindows(List.of());

    /**
     * @param from the index of the first event in the window
     * @param to the index of the last event in the window
     * @param sparesAcknowledged whether only indeterminate writes may be undone
     */
    public record Window(long from, long to, boolean sparesAcknowledged) {
        public Window(long from, long to) {
            this(from, to, false);
        }

        public boolean mayUndo(boolean isAcknowledged, long invoked, long completed) {
            return isAcknowledged ? !sparesAcknowledged && completed <= to : invoked <= to;
        }
    }

    public LossWindows {
        all = List.copyOf(all);
    }

    public static LossWindows of(History history) {
        return history.derived(
                LossWindows.class,
                whole -> !Guarantees.of(whole).allowsExcuses()
                        ? NONE
                        : new LossWindows(EventIndex.of(whole).faults().stream()
                                .filter(fault -> mayLose(fault, whole))
                                .map(fault -> window(fault, whole))
                                .toList()));
    }

    /** Returns whether the guarantees allow this fault to lose acknowledged writes. */
    public static boolean mayLose(RecordedFault fault, History history) {
        Guarantees guarantees = Guarantees.of(history);
        return fault.wasInjected()
                && fault.kinds().stream()
                        .anyMatch(kind -> guarantees.allowsLossUnder(kind) || !guarantees.covers(kind));
    }

    private static Window window(RecordedFault fault, History history) {
        List<Event> events = history.events();
        int first = Sorted.firstNotBelow(fault.injectedNanos(), events, Event::timeNanos);
        int end = fault.leftDamage() || fault.healedNanos() == Long.MAX_VALUE
                ? events.size()
                : Sorted.firstNotBelow(
                        fault.healedNanos() + Guarantees.of(history).settle().toNanos() + 1, events, Event::timeNanos);
        long from = events.get(Math.min(first, events.size() - 1)).index();
        return new Window(from, Math.max(from, events.get(Math.max(0, end - 1)).index()));
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the windows that may undo the write: those that ended after its acknowledgement, or else its request. */
    public List<Window> mayUndo(Operation write) {
        return all.stream()
                .filter(window -> window.mayUndo(write.ok(), write.index(), write.completed()))
                .toList();
    }
}
