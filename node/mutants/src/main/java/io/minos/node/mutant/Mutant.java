package io.minos.node.mutant;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * A node with one bug.
 *
 * @param id as {@code quorum-is-half}
 * @param bug what goes wrong, in a line
 * @param bodies that take the place of others, see {@link Plants}
 */
public record Mutant(String id, String bug, List<Method> bodies) {
    public Mutant {
        bodies = List.copyOf(bodies);
    }

    /** Returns whether this bug belongs to the blind test, see {@link Plants#setAside}. */
    public boolean setAside() {
        return bodies.stream().anyMatch(body -> body.getAnnotation(Plants.class).setAside());
    }

    /** By package, then by id; those that are {@linkplain #setAside set aside} too. */
    public static List<Mutant> all() {
        Map<String, Mutant> mutants = new LinkedHashMap<>();
        ServiceLoader.load(Bugs.class, Mutant.class.getClassLoader()).stream().map(ServiceLoader.Provider::type).flatMap(Mutant::bodies).forEach(body -> {
            String id = body.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            mutants.merge(id, new Mutant(id, body.getAnnotation(Plants.class).bug(), List.of(body)), Mutant::with);
        });
        return List.copyOf(mutants.values());
    }

    public static Optional<Mutant> find(String id) {
        return all().stream().filter(mutant -> mutant.id().equals(id)).findFirst();
    }

    private static Stream<Method> bodies(Class<?> bugs) {
        return Arrays.stream(bugs.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(Plants.class)).sorted(Comparator.comparing(Method::getName));
    }

    private Mutant with(Mutant other) {
        return new Mutant(id, bug + other.bug, Stream.concat(bodies.stream(), other.bodies.stream()).toList());
    }

    /** The method whose body this one takes. */
    static Method target(Method body) {
        Plants plants = body.getAnnotation(Plants.class);
        List<Method> named = Arrays.stream(plants.in().getDeclaredMethods()).filter(method -> method.getName().equals(plants.method()) && !method.isSynthetic()).toList();
        if (named.size() != 1) {
            throw new IllegalStateException(body + " wants the one method " + plants.method() + " of " + plants.in().getName() + ", and there are " + named.size());
        }
        return named.get(0);
    }
}
