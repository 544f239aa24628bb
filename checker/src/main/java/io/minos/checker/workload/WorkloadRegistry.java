package io.minos.checker.workload;

import io.minos.checker.history.Action;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.OperationCatalog;
import io.minos.checker.verdict.Anomaly;
import java.lang.ref.SoftReference;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the workloads: those that come with Minos, and those that the thread's class loader has beside them. */
public final class WorkloadRegistry implements OperationCatalog {
    private static final List<Class<?>> PARAMETER_TYPES =
            List.of(int.class, boolean.class, Duration.class, String.class, List.class, Map.class, Path.class);
    /** The values are soft, because a user's workload refers to its class loader. */
    private static final Map<ClassLoader, SoftReference<Map<String, WorkloadDefinition>>> FOUND =
            Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * Returns every kind of workload, with its defaults.
     *
     * @throws HarnessFailure one line, if a registered workload cannot be used
     */
    public static List<WorkloadDefinition> all() {
        return List.copyOf(byKind().values());
    }

    private static Map<String, WorkloadDefinition> byKind() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        SoftReference<Map<String, WorkloadDefinition>> known = FOUND.get(loader);
        Map<String, WorkloadDefinition> all = known == null ? null : known.get();
        if (all == null) {
            all = load(seesThisChecker(loader) ? loader : WorkloadDefinition.class.getClassLoader());
            FOUND.put(loader, new SoftReference<>(all));
        }
        return all;
    }

    /** Returns the workload of this kind, with its defaults. */
    public static Optional<WorkloadDefinition> named(String name) {
        return Optional.ofNullable(byKind().get(name));
    }

    /**
     * Returns the workload of this class, with its defaults.
     *
     * @throws IllegalArgumentException a clause, if the class cannot be used
     */
    public static CustomWorkload ofClass(String name) {
        CustomWorkload workload = instance(name, CustomWorkload.class);
        Map<String, WorkloadDefinition> others = new LinkedHashMap<>(byKind());
        others.values().removeIf(other -> other.getClass().isInstance(workload));
        flaw(workload, others).ifPresent(flaw -> {
            throw new IllegalArgumentException("the workload " + name + " " + flaw);
        });
        return workload;
    }

    /**
     * Creates an object of a user's class. A class of another type is not even initialized.
     *
     * @throws IllegalArgumentException a clause, if the class cannot be used
     */
    public static <T> T instance(String name, Class<T> type) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try {
            Class<?> found = Class.forName(name, false, seesThisChecker(loader) ? loader : type.getClassLoader());
            if (!type.isAssignableFrom(found)) {
                throw new IllegalArgumentException("the class " + name + " is not a " + type.getSimpleName());
            }
            return type.cast(found.getConstructor().newInstance());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("there is no class " + name + "; name its jar with --classpath", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            boolean threw = e.getCause() != null || e instanceof LinkageError;
            throw new IllegalArgumentException(
                    "the class " + name
                            + (threw
                                    ? " cannot be created: " + Objects.requireNonNullElse(e.getCause(), e)
                                    : " must be public, and have a public constructor without arguments"),
                    e);
        }
    }

    @Override
    public Optional<Class<?>> operation(String f) {
        for (WorkloadDefinition workload : byKind().values()) {
            for (Class<?> operation : workload.operations()) {
                if (names(operation).contains(f)) return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    private static List<String> names(Class<?> operation) {
        if (operation.isSealed()) {
            return Stream.of(operation.getPermittedSubclasses())
                    .flatMap(one -> names(one).stream())
                    .toList();
        }
        Action.Name name = operation.getAnnotation(Action.Name.class);
        return name == null ? List.of() : List.of(name.value());
    }

    /** A thread of a test framework may have no checker, or another copy of it. */
    private static boolean seesThisChecker(@Nullable ClassLoader loader) {
        try {
            return Class.forName(WorkloadDefinition.class.getName(), false, loader) == WorkloadDefinition.class;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static Map<String, WorkloadDefinition> load(ClassLoader loader) {
        Map<String, WorkloadDefinition> all = new LinkedHashMap<>();
        try {
            for (WorkloadDefinition workload : ServiceLoader.load(WorkloadDefinition.class, loader)) {
                flaw(workload, all).ifPresent(flaw -> {
                    throw new HarnessFailure(
                            "The workload " + workload.getClass().getName() + " " + flaw + ".");
                });
                all.put(workload.kind(), workload);
            }
        } catch (ServiceConfigurationError e) {
            throw new HarnessFailure("A workload cannot be loaded: " + e.getMessage() + ".", e);
        }
        return all;
    }

    private static Optional<String> flaw(WorkloadDefinition workload, Map<String, WorkloadDefinition> others) {
        if (!(workload instanceof Record)
                || !Arrays.stream(workload.getClass().getRecordComponents())
                        .allMatch(part -> PARAMETER_TYPES.contains(part.getType()))) {
            return Optional.of("must be a record whose components are of the types int, boolean, Duration, String,"
                    + " List, Map or Path");
        }
        try {
            if (workload instanceof CustomWorkload custom) custom.specification();
        } catch (IllegalArgumentException e) {
            return Optional.of("cannot be judged: " + e.getMessage());
        }
        String prefix = workload.prefix();
        if (workload.share() > 0 && (!prefix.matches("/?[^/]+/") || prefix.equals(Anomaly.PROBE_PREFIX))) {
            return Optional.of("must have a prefix that is one word and a slash, other than " + Anomaly.PROBE_PREFIX);
        }
        List<String> taken = new ArrayList<>(workload.operations().isEmpty() ? List.of() : names(Action.class));
        others.values().forEach(other -> other.operations().forEach(operation -> taken.addAll(names(operation))));
        for (Class<?> operation : workload.operations()) {
            if (!operation.isRecord()
                    || !Modifier.isPublic(operation.getModifiers())
                    || names(operation).isEmpty()
                    || !Collections.disjoint(taken, names(operation))) {
                return Optional.of("has the operation " + operation.getSimpleName()
                        + ", which must be a public record with a @Name that no other operation has");
            }
            taken.addAll(names(operation));
        }
        return Optional.ofNullable(others.get(workload.kind()))
                .or(() -> others.values().stream()
                        .filter(other -> !prefix.isEmpty() && prefix.equals(other.prefix()))
                        .findFirst())
                .map(other -> "must have another kind and another prefix than " + other.kind());
    }
}
