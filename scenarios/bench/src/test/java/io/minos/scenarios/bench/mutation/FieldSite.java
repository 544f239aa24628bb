package io.minos.scenarios.bench.mutation;

import io.minos.checker.history.Event;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One field of one response in a history.
 *
 * @param event the response: a completion, or a response of a watch
 * @param field the record and its component, such as {@code Kv.version}, or the path within a JSON value
 * @param path where the field is within the event, such as {@code read.seen.kv.version}
 * @param parents the values that contain the field, the innermost last
 * @param replace returns the event with another value in this field
 */
record FieldSite(
        Event event,
        Operation operation,
        String field,
        String path,
        List<Object> parents,
        @Nullable Object value,
        Function<@Nullable Object, Event> replace) {

    /** Returns the innermost value of this type that contains the field. */
    <T> Optional<T> within(Class<T> type) {
        return parents.stream()
                .filter(type::isInstance)
                .reduce((outer, inner) -> inner)
                .map(type::cast);
    }

    <T> T parent(Class<T> type) {
        return within(type).orElseThrow();
    }

    long number() {
        return ((Number) Objects.requireNonNull(value)).longValue();
    }

    /** Returns the mutation that puts this value into the field. */
    HistoryMutation to(String edit, @Nullable Object other) {
        return new HistoryMutation(
                field, path, edit, operation.index(), event.index(), Optional.of(replace.apply(other)));
    }

    /** Returns the mutation that turns the response into a refusal with this error. */
    HistoryMutation refused(String error) {
        Event refusal = new Event(
                event.index(),
                event.timeNanos(),
                event.process(),
                event.node(),
                Event.Type.FAIL,
                event.f(),
                event.said(),
                error,
                null);
        return new HistoryMutation(
                field, path, "ok to " + error, operation.index(), event.index(), Optional.of(refusal));
    }

    /** Returns the mutations to the neighbouring numbers. */
    List<HistoryMutation> offByOne() {
        return List.of(to("+1", number() + 1), to("-1", number() - 1));
    }
}
