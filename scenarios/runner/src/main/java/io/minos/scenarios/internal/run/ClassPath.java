package io.minos.scenarios.internal.run;

import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Jars and directories of the user's, in which this thread finds classes until it is closed. */
public final class ClassPath implements AutoCloseable {
    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private final URLClassLoader added;

    /** @param places as Java takes them, with a colon between two; empty: none */
    public ClassPath(String places) {
        added = new URLClassLoader(Arrays.stream(places.split(File.pathSeparator)).filter(place -> !place.isEmpty()).map(ClassPath::url).toArray(URL[]::new), before);
        Thread.currentThread().setContextClassLoader(added);
    }

    private static URL url(String place) {
        Path path = Path.of(place);
        if (!Files.isReadable(path)) {
            throw new ScenarioException("--classpath " + place + ": there is no such jar or directory, or it cannot be read");
        }
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new ScenarioException("--classpath " + place + ": " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        added.close();
    }
}
