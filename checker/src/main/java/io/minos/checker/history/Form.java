package io.minos.checker.history;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How an action stands in a history, by its record: each component is a field of its JSON, in the same order. */
final class Form {
    /**
     * A component.
     *
     * @param element of what it is a list; null: it is none
     * @param nothing what it has when nothing was said
     */
    record Part(
            String field,
            Class<?> type,
            @Nullable Class<?> element,
            boolean answer,
            boolean flag,
            boolean nullable,
            @Nullable Object nothing,
            Method accessor) {
        private static Part of(RecordComponent component) {
            Class<?> type = component.getType();
            Action.Name name = component.getAnnotation(Action.Name.class);
            boolean flag = component.isAnnotationPresent(Action.Flag.class);
            Object empty = !flag || type.isRecord() ? null : type == List.class ? List.of() : "";
            return new Part(
                    name == null ? component.getName() : name.value()[0],
                    type,
                    component.getGenericType() instanceof ParameterizedType list
                            ? (Class<?>) list.getActualTypeArguments()[0]
                            : null,
                    component.isAnnotationPresent(Action.Answer.class),
                    flag,
                    component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                    type == long.class ? (Object) 0L : type == boolean.class ? (Object) false : empty,
                    component.getAccessor());
        }

        /** Whether an {@code ok} always has it, and an invocation never. */
        boolean requiredAnswer() {
            return answer && accessor.getAnnotation(Action.Answer.class).required();
        }

        /** Whether an invocation always has it. */
        boolean asked() {
            return !answer && !flag && !nullable;
        }
    }

    private static final ClassValue<Form> FORMS = new ClassValue<>() {
        @Override
        protected Form computeValue(Class<?> type) {
            return new Form(type);
        }
    };
    private static final Map<String, Class<?>> ACTIONS = actions(Action.class)
            .flatMap(type -> names(type).stream().map(name -> Map.entry(name, type)))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private static final OperationCatalog OF_WORKLOADS = ServiceLoader.load(
                    OperationCatalog.class, Form.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    private final List<String> names;
    private final Part[] parts;
    private final Constructor<?> constructor;

    private Form(Class<?> type) {
        names = names(type);
        parts = Arrays.stream(type.getRecordComponents()).map(Part::of).toArray(Part[]::new);
        try {
            constructor = type.getDeclaredConstructor(
                    Arrays.stream(parts).map(Part::type).toArray(Class<?>[]::new));
            // Otherwise each call would walk the stack to check its caller's access.
            constructor.trySetAccessible();
            Arrays.stream(parts).forEach(part -> part.accessor.trySetAccessible());
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException("no record: " + type, e);
        }
    }

    private static List<String> names(Class<?> type) {
        Action.Name name = type.getAnnotation(Action.Name.class);
        return name == null ? List.of() : List.of(name.value());
    }

    private static Stream<Class<?>> actions(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : !type.isSealed()
                        ? Stream.empty()
                        : Arrays.stream(type.getPermittedSubclasses()).flatMap(Form::actions);
    }

    static Form of(Class<?> type) {
        return FORMS.get(type);
    }

    /** Null: no action has this f. */
    static @Nullable Form named(String f) {
        Class<?> type = ACTIONS.get(f);
        return type != null ? of(type) : OF_WORKLOADS.operation(f).map(Form::of).orElse(null);
    }

    /** Under which f an action stands, the usual one first. */
    List<String> names() {
        return names;
    }

    Part[] parts() {
        return parts;
    }

    /** The place of a component; -1: there is none of this name. */
    int place(String field) {
        for (int i = 0; i < parts.length; i++) {
            if (parts[i].field.equals(field)) {
                return i;
            }
        }
        return -1;
    }

    Object make(@Nullable Object[] values) throws MalformedEvent {
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException refusal) {
                throw new MalformedEvent(String.valueOf(refusal.getMessage()));
            }
            throw new IllegalStateException(e);
        }
    }

    /** What a record says, component by component; its answers are null before it has any. */
    @Nullable
    Object[] values(Object record) {
        @Nullable Object[] values = new Object[parts.length];
        boolean answered = false;
        for (int i = 0; i < parts.length; i++) {
            values[i] = value(parts[i], record);
            answered |= parts[i].answer && !Objects.equals(values[i], parts[i].nothing);
        }
        for (int i = 0; i < parts.length && !answered; i++) {
            if (parts[i].answer) {
                values[i] = null;
            }
        }
        return values;
    }

    /** What an action says in words unless it says it itself. */
    static String says(Action action) {
        Form form = of(action.getClass());
        @Nullable Object[] values = form.values(action);
        StringBuilder words = new StringBuilder(action.f());
        boolean answered = false;
        for (int i = 0; i < values.length; i++) {
            Part part = form.parts[i];
            if (values[i] == null || part.flag && values[i].equals(part.nothing)) {
                continue;
            }
            words.append(!part.answer ? " " : answered ? ", " : " → ")
                    .append(part.flag ? "(" + part.field + ")" : values[i]);
            answered |= part.answer;
        }
        return words.toString();
    }

    private static @Nullable Object value(Part part, Object record) {
        try {
            return part.accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
