package io.minos.scenarios.store;

import io.minos.checker.check.profile.ProfileException;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of stores there are: those that come with Minos, and those that the thread's class loader finds beside them. */
public final class Stores {
    /** The target of a scenario that names none. */
    public static final String DEFAULT_TARGET = "reference";

    /** The class of a {@link StoreKind}, with its package, and after a colon what else is said of it. */
    private static final Pattern CLASS =
            Pattern.compile("((?:[\\p{Alpha}_$][\\w$]*+\\.)++[\\p{Alpha}_$][\\w$]*)(?::(.*))?", Pattern.DOTALL);

    private Stores() {}

    /** Those that have a name. */
    public static List<StoreKind> all() {
        return kinds().toList();
    }

    private static Stream<StoreKind> kinds() {
        // The default comes first and stores that need an argument last, in whatever order the jars are.
        return ServiceLoader.load(StoreKind.class).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing((StoreKind kind) -> !kind.targets().contains(kind.name()))
                        .thenComparing(kind -> !kind.name().equals(DEFAULT_TARGET))
                        .thenComparing(StoreKind::name));
    }

    /** All that {@code --target} may say, for help and complaints. */
    public static List<String> targets() {
        return kinds().flatMap(kind -> kind.targets().stream()).toList();
    }

    /** Whether a target names a kind that there is, in a form that it takes, or says the name of a class: whether that is here, {@link #program} finds out. */
    public static boolean isTarget(String target) {
        return kind(target).isPresent() || CLASS.matcher(target).matches();
    }

    /**
     * @param target such as {@code reference}, {@code etcd}, {@code etcd:PATH} or {@code com.example.MyStore}
     * @throws IOException it cannot be found here; the message says what to do
     * @throws IllegalArgumentException there is no such kind
     */
    public static StoreProgram program(String target) throws IOException {
        try {
            StoreProgram program = find(target);
            ProgramProfile.of(program.profile()); // A bad profile is refused before anything starts.
            return program;
        } catch (ProfileException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static StoreProgram find(String target) throws IOException {
        Optional<StoreKind> named = kind(target);
        if (named.isPresent()) {
            return named.get()
                    .program(
                            target.length() > named.get().name().length()
                                    ? target.substring(named.get().name().length() + 1)
                                    : "");
        }
        Matcher ofClass = CLASS.matcher(target);
        if (ofClass.matches()) {
            return ofClass(ofClass.group(1)).program(ofClass.group(2) == null ? "" : ofClass.group(2));
        }
        throw new IllegalArgumentException(
                "there is no store \"" + target + "\"; there are " + String.join(", ", targets()));
    }

    private static Optional<StoreKind> kind(String target) {
        return kinds().filter(kind -> kind.targets().stream().anyMatch(form -> fits(target, form)))
                .findFirst();
    }

    /** @param form {@code etcd}, or {@code etcd:PATH}, where any text but the rest of a URL may stand after the colon */
    private static boolean fits(String target, String form) {
        int colon = form.indexOf(':');
        return colon < 0
                ? target.equals(form)
                : target.startsWith(form.substring(0, colon + 1))
                        && target.length() > colon + 1
                        && !target.startsWith("://", colon);
    }

    private static StoreKind ofClass(String name) throws IOException {
        try {
            return Class.forName(name, true, Thread.currentThread().getContextClassLoader())
                    .asSubclass(StoreKind.class)
                    .getConstructor()
                    .newInstance();
        } catch (ClassNotFoundException e) {
            throw new IOException(
                    "there is no class " + name
                            + "; name the jar or the directory that has it with --classpath, or from Java put it on the class path",
                    e);
        } catch (InvocationTargetException | LinkageError e) {
            throw new IOException(
                    "the store " + name + " cannot be created: " + Objects.requireNonNullElse(e.getCause(), e), e);
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IOException(
                    name
                            + " is not a store for --target: it must be a public class that extends SimpleStore or implements StoreKind, and has a public constructor without arguments",
                    e);
        }
    }
}
