package io.minos.scenarios.scenario.plugin;

import io.minos.reports.runs.Provenance;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.support.ClassPaths;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Jars and directories of the user's, in which this thread finds classes until it is closed. Minos's libraries and the
 * user's stay apart: this thread prefers Minos's, and the user's classes prefer their own.
 */
public final class ClassPath implements AutoCloseable {
    /** The name by which a frame of a stack trace shows that it is the user's. */
    public static final String LOADER_NAME = "classpath";

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private final ContextLoader added;

    /** @param places as Java takes them, with a colon between two and {@code DIR/*} for all jars of a directory */
    public ClassPath(String places) {
        added = new ContextLoader(places, before);
        Thread.currentThread().setContextClassLoader(added);
    }

    /** Returns a context class loader for these places that stays open, for the threads of many runs. */
    public static ClassLoader loader(String places) {
        return new ContextLoader(places, ClassPath.class.getClassLoader());
    }

    /**
     * Returns what {@code --classpath} must say so that another JVM finds what this thread does; null: nothing. A Java
     * program that runs a scenario with classes of its own passes on its whole class path.
     */
    public static @Nullable String option(Supplier<Scenario> scenario) {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        if (context instanceof ContextLoader loader) {
            return loader.places.isEmpty() ? null : loader.places;
        }
        return !hasUsersClasses(scenario.get())
                ? null
                : ClassPaths.of(context).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the places of {@link #option} as absolute paths, which mean the same in any working directory. */
    public static List<String> absolute(Scenario scenario) {
        return Stream.ofNullable(option(() -> scenario))
                .flatMap(places -> Stream.of(places.split(File.pathSeparator)))
                .filter(place -> !place.isEmpty())
                .map(place -> Path.of(place).toAbsolutePath().toString())
                .toList();
    }

    /**
     * Returns what {@code --classpath} must say for a stored run. Places that are not on this machine are left out, as
     * Java leaves them out.
     */
    public static String storedIn(Map<String, Object> run) {
        List<?> places = run.get(Provenance.CLASS_PATH) instanceof List<?> stored ? stored : List.of();
        return places.stream()
                .map(String::valueOf)
                .filter(place -> new File(place.replaceFirst("/\\*$", "")).canRead())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static boolean hasUsersClasses(Scenario scenario) {
        boolean namesClass = scenario.cluster().target().isClass();
        return namesClass
                || Stream.concat(Stores.all().stream(), scenario.workloads().stream())
                        .anyMatch(part -> !part.getClass().getName().startsWith("io.minos."));
    }

    private static Stream<URL> urls(String place) {
        boolean isWildcard = place.equals("*") || place.endsWith("/*");
        Path path = Path.of(isWildcard ? place.substring(0, place.length() - 1) : place);
        if (isWildcard && Files.notExists(path)) {
            return Stream.empty(); // Maven makes no directory for a project without libraries.
        } else if (!Files.isReadable(path) || (isWildcard && !Files.isDirectory(path))) {
            throw new ScenarioException(
                    "--classpath " + place + ": there is no such jar or directory, or it cannot be read");
        }
        try (Stream<Path> files =
                isWildcard ? Files.list(path).filter(file -> file.toString().endsWith(".jar")) : Stream.of(path)) {
            List<URL> urls = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                urls.add(file.toUri().toURL());
            }
            return urls.stream();
        } catch (IOException e) {
            throw new ScenarioException("--classpath " + place + ": " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        added.users.close();
    }

    /** Finds all of Minos, and of the user's whatever Minos does not have. */
    private static final class ContextLoader extends ClassLoader {
        private static final String SERVICES = "META-INF/services/";

        private final String places;
        private final UserClassLoader users;

        ContextLoader(String places, ClassLoader minos) {
            super(minos);
            this.places = places;
            users = new UserClassLoader(
                    Stream.of(places.split(File.pathSeparator))
                            .filter(place -> !place.isEmpty())
                            .flatMap(ClassPath::urls)
                            .toArray(URL[]::new),
                    minos);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return users.loadClass(name);
        }

        @Override
        protected @Nullable URL findResource(String name) {
            return users.findResource(name);
        }

        /** The user's providers for a library that Minos has too would implement another copy of its interface. */
        @Override
        protected Enumeration<URL> findResources(String name) throws IOException {
            String type = name.startsWith(SERVICES)
                    ? name.substring(SERVICES.length()).replace('.', '/') + ".class"
                    : "";
            boolean isDuplicate = !type.isEmpty()
                    && !type.startsWith("io/minos/")
                    && getParent().getResource(type) != null
                    && users.findResource(type) != null;
            return isDuplicate ? Collections.emptyEnumeration() : users.findResources(name);
        }
    }
}
