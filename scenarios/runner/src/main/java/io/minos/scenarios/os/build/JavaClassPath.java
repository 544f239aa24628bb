package io.minos.scenarios.os.build;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.IntStream;

/** Reads the class path from a command that starts Java. */
final class JavaClassPath {
    private static final Set<String> OPTIONS = Set.of("-cp", "-classpath", "--class-path", "-jar");
    private static final int LIST_BYTES_MAX = 1 << 16;

    private JavaClassPath() {}

    /** Returns the index of the word that is the class path; -1 if the command has none. */
    static int indexIn(List<String> command) {
        return IntStream.range(1, command.size())
                .dropWhile(i -> !command.get(i - 1).matches("(.*/)?java"))
                .filter(i -> OPTIONS.contains(command.get(i - 1)))
                .findFirst()
                .orElse(-1);
    }

    /** Returns the jars and directories that exist, with those that the jars' manifests add. */
    static List<Path> of(List<String> command, Path directory) {
        int index = indexIn(command);
        Set<Path> entries = new LinkedHashSet<>();
        for (String entry : index < 0 ? new String[0] : command.get(index).split(":", -1)) {
            if (entry.matches("(.*/)?\\*")) {
                DirectoryListing.entries(directory.resolve(entry.replaceFirst("\\*$", ""))).stream()
                        .filter(file -> file.toString().matches("(?i).*\\.jar"))
                        .forEach(jar -> add(jar, entries));
            } else {
                add(directory.resolve(entry), entries);
            }
        }
        return entries.stream().filter(entry -> !isList(entry)).toList();
    }

    private static void add(Path entry, Set<Path> entries) {
        if (!Files.exists(entry) || !entries.add(entry.normalize()) || Files.isDirectory(entry)) {
            return;
        }
        try (var jar = new JarFile(entry.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            String urls = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            for (String url : urls == null || urls.isBlank()
                    ? new String[0]
                    : urls.strip().split(" +", -1)) {
                add(entry.resolveSibling(String.valueOf(URI.create(url).getPath())), entries);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            // Java skips it too.
        }
    }

    /** Returns whether it is a jar with nothing but a manifest, in which a test runner lists a class path. */
    static boolean isList(Path file) {
        if (!file.toString().endsWith(".jar") || file.toFile().length() > LIST_BYTES_MAX) {
            return false;
        }
        try (var jar = new JarFile(file.toFile(), false)) {
            return jar.stream().allMatch(entry -> entry.getName().matches("META-INF/(MANIFEST\\.MF)?"));
        } catch (IOException unreadable) {
            return false;
        }
    }
}
