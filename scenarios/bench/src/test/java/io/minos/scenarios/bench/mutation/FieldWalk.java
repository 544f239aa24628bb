package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Value;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Visits every field of a response. It finds them by reflection on the records of the history format, and by descending into
 * JSON values, so a new field is visited without a change here.
 *
 * @param random chooses the one element of each list that is visited
 */
record FieldWalk(Event event, Operation operation, RandomGenerator random, Consumer<FieldSite> visitor) {
    /** The JDK makes new accessors for each query, and a new accessor is slow. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    /** @param body the event's value, as a record or as JSON */
    void walk(Object body) {
        visitor.accept(new FieldSite(
                event,
                operation,
                "Event.type",
                event.f() + ".type",
                List.of(body),
                event.type(),
                type -> with((Event.Type) Objects.requireNonNull(type), event.said(), event.facts())));
        Function<@Nullable Object, Event> withBody = changed -> with(
                event.type(), changed instanceof JsonNode json ? new Value.Json(json) : (Value) changed, event.facts());
        if (body instanceof JsonNode) visit(event.f(), event.f(), List.of(), body, withBody);
        else descend("", event.f(), List.of(), body, withBody);
        if (event.facts() != null) {
            descend(
                    "",
                    event.f() + ".facts",
                    List.of(body),
                    event.facts(),
                    changed -> with(event.type(), event.said(), (Event.Facts) changed));
        }
    }

    private Event with(Event.Type type, @Nullable Value value, Event.@Nullable Facts facts) {
        return new Event(
                event.index(),
                event.timeNanos(),
                event.process(),
                event.node(),
                type,
                event.f(),
                value,
                event.error(),
                facts);
    }

    private void visit(
            String field,
            String path,
            List<Object> parents,
            @Nullable Object value,
            Function<@Nullable Object, Event> replace) {
        visitor.accept(new FieldSite(event, operation, field, path, parents, value, replace));
        if (value != null) descend(field, path, parents, value, replace);
    }

    private void descend(
            String field, String path, List<Object> outer, Object value, Function<@Nullable Object, Event> replace) {
        List<Object> parents = Stream.concat(outer.stream(), Stream.of(value)).toList();
        if (value instanceof Record record) {
            for (RecordComponent component : COMPONENTS.get(record.getClass())) {
                String name = component.getName();
                visit(
                        name(component),
                        path + "." + name,
                        parents,
                        get(record, component),
                        changed -> replace.apply(with(record, name, changed)));
            }
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            int at = random.nextInt(list.size());
            visit(field + "[]", path + "[]", parents, list.get(at), changed -> {
                List<@Nullable Object> copy = new ArrayList<>(list);
                copy.set(at, changed);
                return replace.apply(copy);
            });
        } else if (value instanceof ObjectNode object) {
            object.properties()
                    .forEach(property -> visit(
                            field + "." + property.getKey(),
                            path + "." + property.getKey(),
                            parents,
                            property.getValue(),
                            changed -> replace.apply(object.deepCopy().set(property.getKey(), (JsonNode) changed))));
        } else if (value instanceof ArrayNode array && !array.isEmpty()) {
            int at = random.nextInt(array.size());
            visit(
                    field + "[]",
                    path + "[]",
                    Stream.concat(parents.stream(), Stream.of(at)).toList(),
                    array.get(at),
                    changed -> {
                        ArrayNode copy = array.deepCopy();
                        copy.set(at, (JsonNode) changed);
                        return replace.apply(copy);
                    });
        }
    }

    /** Returns the name by which rules know a component, such as {@code Kv.version}. */
    static String name(RecordComponent component) {
        return component.getDeclaringRecord().getSimpleName() + "." + component.getName();
    }

    /** Returns the values of a record's components that are not null. */
    static Stream<Object> components(Record record) {
        return Arrays.stream(COMPONENTS.get(record.getClass()))
                .map(component -> get(record, component))
                .filter(Objects::nonNull);
    }

    private static @Nullable Object get(Record record, RecordComponent component) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object with(Record record, String name, @Nullable Object value) {
        RecordComponent[] components = COMPONENTS.get(record.getClass());
        Object[] values = Arrays.stream(components)
                .map(component -> component.getName().equals(name) ? value : get(record, component))
                .toArray();
        try {
            return record.getClass()
                    .getDeclaredConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
