package io.minos.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the published artifacts of this build with every baseline in {@code releases}. */
class ReleasedApiTest {
    private static Path current;
    private static List<Path> libraries;

    @BeforeAll
    static void readThisBuild(@TempDir Path directory) throws IOException {
        Map<Boolean, List<Path>> ours = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of).filter(Files::exists).collect(Collectors.partitioningBy(ReleasedApiTest::isOurs));
        libraries = ours.get(false);
        current = Files.write(directory.resolve("current.jar"), Signatures.of(ours.get(true)));
    }

    /** Our artifacts are in the target directory of their modules, or installed in the local repository. */
    private static boolean isOurs(Path entry) {
        return entry.getParent().endsWith("target") || entry.toString().contains("/io/minos/");
    }

    static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("releases"))) {
            return files.sorted().toList();
        }
    }

    private static List<String> supported() throws IOException {
        return Files.readAllLines(Path.of("../../docs/supported-types.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
    }

    @Test
    void a_new_public_type_is_supported_or_internal() throws IOException {
        Set<String> added = Signatures.publicTypes(current);
        for (Path release : releases()) {
            added.removeAll(Signatures.publicTypes(release));
        }
        List<String> supported = supported();
        added.removeIf(name -> supported.contains(name.replaceFirst("\\$.*", "")));

        assertThat(added).as("new public types: make them package-private, move them to a package named internal,"
                + " or list them in docs/supported-types.txt").isEmpty();
    }

    @Test
    void every_supported_type_is_public() throws IOException {
        assertThat(supported()).doesNotHaveDuplicates().isSubsetOf(Signatures.publicTypes(current));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void code_written_for_a_release_still_compiles_and_links(Path release) {
        assertThat(Incompatibilities.between(release, current, libraries))
                .as("changes that break users of %s; keep the old form as deprecated (CONTRIBUTING.md)", release)
                .isEmpty();
    }
}
