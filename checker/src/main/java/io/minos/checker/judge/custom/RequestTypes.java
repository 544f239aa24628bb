package io.minos.checker.judge.custom;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.workload.HistoryChecker;
import io.minos.checker.workload.NondeterministicModel;
import io.minos.checker.workload.Specification;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns recorded requests into the records that a model or a checker declares in its last type argument. */
final class RequestTypes {
    private final Class<?> declared;
    private final Map<String, Class<?>> byName = new TreeMap<>();

    RequestTypes(Specification specification) {
        TypeFactory types = TypeFactory.defaultInstance();
        JavaType[] arguments = types.findTypeParameters(
                types.constructType(specification.getClass()),
                specification instanceof HistoryChecker ? HistoryChecker.class : NondeterministicModel.class);
        declared = arguments.length == 0 ? Object.class : arguments[arguments.length - 1].getRawClass();
        add(declared);
        if (byName.isEmpty()) {
            throw new UserCode.Defect(specification.getClass().getName() + " must be a class whose type of operations"
                    + " is a sealed interface of records, or one record");
        }
    }

    private void add(Class<?> type) {
        if (type.isRecord()) byName.put(CustomAction.nameOf(type), type);
        else if (type.isSealed()) Stream.of(type.getPermittedSubclasses()).forEach(this::add);
    }

    /** Returns whether the operation changes nothing. Another tool's history does not say that, but the record does. */
    boolean isReadOnly(CustomAction action) {
        return action.readOnly()
                || byName.getOrDefault(action.name(), Object.class).isAnnotationPresent(CustomAction.ReadOnly.class);
    }

    Object of(CustomAction action) {
        if (declared == CustomAction.class) return action.withRequest(action.value());
        Class<?> type = byName.get(action.name());
        if (type == null) {
            throw new UserCode.Defect(declared.getName() + " has no record for the operation " + action.name()
                    + "; it has " + String.join(", ", byName.keySet()));
        }
        try {
            return CustomJson.toRequest(action.value(), type);
        } catch (IllegalArgumentException e) {
            throw new UserCode.Defect(action.says() + " does not fit the record " + type.getName() + ": "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }
}
