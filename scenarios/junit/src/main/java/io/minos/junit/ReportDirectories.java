package io.minos.junit;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A directory for each test, which keeps its name from build to build. */
record ReportDirectories(Path parent) {
    /** For {@code junit-platform.properties}, or as a system property. */
    static final String PARAMETER = "minos.reports";

    private static final int NAME_MAX = 120;
    /** Those that this JVM has given out. */
    private static final Set<Path> GIVEN = new HashSet<>();

    static ReportDirectories of(ExtensionContext context) {
        return new ReportDirectories(context.getConfigurationParameter(PARAMETER)
                .map(Path::of)
                .orElseGet(() -> Path.of(isGradle() ? "build" : "target", "minos")));
    }

    private static boolean isGradle() {
        return !Files.exists(Path.of("pom.xml"))
                && Stream.of("build.gradle", "build.gradle.kts").anyMatch(name -> Files.exists(Path.of(name)));
    }

    /** As directories are called: {@code com.example.StoreTest.survives_kills}. */
    static String name(ExtensionContext context) {
        String name = context.getRequiredTestClass().getName()
                + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
        String plain = name.replaceAll("[^\\p{L}\\p{N}._$-]", "_");
        return plain.substring(Math.max(0, plain.length() - NAME_MAX)); // the end tells more than the beginning
    }

    /** Not there yet. What an earlier build left is deleted, unless it is INVALID or was not judged; a test that runs again, or for another argument, gets a number: {@code NAME-2}. */
    Path fresh(String name) {
        synchronized (GIVEN) {
            Path directory = parent.resolve(name);
            for (int twin = 2; !GIVEN.add(directory.toAbsolutePath()); twin++) {
                directory = parent.resolve(name + "-" + twin);
            }
            try {
                setViolationAside(directory);
                delete(directory);
                Files.createDirectories(parent);
            } catch (IOException e) {
                throw new MinosException(
                        "reports cannot be written to " + parent.toAbsolutePath() + " (" + e + "): set " + PARAMETER
                                + " to a directory that can be written",
                        e);
            }
            return directory;
        }
    }

    /** A gate must still find a violation after a rerun has passed, and a killed test may have recorded one. */
    private static void setViolationAside(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> inside = Files.walk(directory)) {
            files = inside.toList();
        }
        if (files.stream().anyMatch(file -> file.endsWith("result.json") && isInvalid(file))) {
            setAside(directory, ".invalid-");
        } else if (files.stream()
                .anyMatch(file -> file.endsWith("history.jsonl")
                        && !Files.exists(file.resolveSibling("result.json"))
                        && !Files.exists(file.resolveSibling("failure.txt")))) {
            setAside(directory, ".unjudged-");
        }
    }

    private static void setAside(Path directory, String suffix) throws IOException {
        Files.move(
                directory,
                Stream.iterate(1, number -> number + 1)
                        .map(number -> directory.resolveSibling(directory.getFileName() + suffix + number))
                        .filter(aside -> !Files.exists(aside))
                        .findFirst()
                        .orElseThrow());
    }

    private static boolean isInvalid(Path result) {
        try {
            return new ObjectMapper()
                    .readTree(result.toFile())
                    .path("verdict")
                    .asText()
                    .equalsIgnoreCase("INVALID");
        } catch (IOException damaged) {
            return false;
        }
    }

    static void delete(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            List<Path> all;
            try (Stream<Path> inside = Files.walk(directory)) {
                all = inside.sorted(Comparator.reverseOrder()).toList();
            }
            for (Path each : all) {
                Files.delete(each);
            }
        }
    }
}
