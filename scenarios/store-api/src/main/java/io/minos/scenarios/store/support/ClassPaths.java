package io.minos.scenarios.store.support;

import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out from where a class loader loads. */
public final class ClassPaths {
    private ClassPaths() {}

    /** Returns the jars and directories of this loader and its parents, as absolute paths in the order of search. */
    public static List<Path> of(@Nullable ClassLoader loader) {
        if (loader == null) {
            return List.of();
        }
        Stream<Path> own = Stream.empty();
        if (loader instanceof URLClassLoader listing) {
            own = Stream.of(listing.getURLs())
                    .filter(url -> url.getProtocol().equals("file"))
                    .map(ClassPaths::path);
        } else if (loader == ClassLoader.getSystemClassLoader()) {
            own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                    .filter(place -> !place.isEmpty())
                    .map(Path::of);
        }
        return Stream.concat(of(loader.getParent()).stream(), own.map(Path::toAbsolutePath))
                .distinct()
                .toList();
    }

    private static Path path(URL url) {
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException unescaped) {
            return Path.of(url.getPath());
        }
    }
}
