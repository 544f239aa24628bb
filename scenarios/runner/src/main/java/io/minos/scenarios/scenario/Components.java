package io.minos.scenarios.scenario;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The components of any record: whoever adds one need not think of those who read, write or change them all. */
public final class Components {
    /** The JDK makes new accessors for each query, and a new accessor is slow. */
    private static final ClassValue<List<RecordComponent>> BY_TYPE = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private Components() {}

    /** Their values, by name, in the record's order. */
    public static Map<String, Object> of(Record record) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (RecordComponent component : BY_TYPE.get(record.getClass())) {
            try {
                values.put(component.getName(), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(component + " cannot be read", e);
            }
        }
        return values;
    }

    /**
     * A copy with other values.
     *
     * @param change gives a component's new value for its name and its old value
     * @throws IllegalArgumentException as the record's constructor complains
     */
    @SuppressWarnings("unchecked") // what a record's own constructor makes is of its type
    public static <R extends Record> R changed(R record, BiFunction<String, Object, Object> change) {
        Class<?>[] types = BY_TYPE.get(record.getClass()).stream()
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Object[] values = of(record).entrySet().stream()
                .map(component -> change.apply(component.getKey(), component.getValue()))
                .toArray();
        try {
            return (R) record.getClass().getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IllegalArgumentException complaint
                    ? complaint
                    : new IllegalStateException(
                            "no copy of a " + record.getClass().getSimpleName(), e.getCause());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException("no copy of a " + record.getClass().getSimpleName(), e);
        }
    }
}
