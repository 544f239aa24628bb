package io.minos.junit.harness;

import io.minos.junit.MinosException;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.store.support.ClassPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/** Names the class path of the tests by one small jar, so that commands which repeat a run stay short. */
final class TestClassPath {
    private TestClassPath() {}

    /** Writes a jar whose manifest lists the loader's class path, and returns it. Several JVMs may do so at once. */
    static Path write(ClassLoader tests, Path directory) {
        String places = ClassPaths.of(tests).stream()
                .map(place -> place.toUri().toASCIIString())
                .collect(Collectors.joining(" "));
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, places);
        Path jar = directory.resolve("classpath-" + Sha256.ofText(places).substring(0, 8) + ".jar");
        try {
            Path unfinished = directory.resolve(UUID.randomUUID() + ".tmp");
            new JarOutputStream(Files.newOutputStream(unfinished), manifest).close();
            return Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new MinosException(jar + " cannot be written; set minos.reports to another directory", e);
        }
    }
}
