package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Event;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One change to one event of a history.
 *
 * @param field what is changed, as {@link FieldSite#field()} names it
 * @param path where that is within the event
 * @param edit what is done to it
 * @param operation the index of the operation that an INVALID should name
 * @param line the index of the event
 * @param replacement empty if the event is dropped
 */
public record HistoryMutation(
        String field, String path, String edit, long operation, long line, Optional<Event> replacement) {
    /** Returns a copy of the events with this change. */
    public List<Event> applyTo(List<Event> events) {
        List<Event> copy = new ArrayList<>(events);
        int at = Sorted.firstNotBelow(line, events, Event::index);
        replacement.ifPresentOrElse(event -> copy.set(at, event), () -> copy.remove(at));
        return copy;
    }

    public String describe() {
        return path + " " + edit + " in event #" + line + " of operation #" + operation;
    }
}
