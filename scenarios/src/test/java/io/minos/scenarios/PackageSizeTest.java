package io.minos.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A package has one job, so it stays small. Forwarders do not count. */
class PackageSizeTest {
    private static final int FILES_MAX = 35;
    private static final List<String> MODULES = List.of(
            "checker",
            "client",
            "nemesis",
            "reports",
            "scenarios/store-api",
            "scenarios/stores",
            "scenarios/runner",
            "scenarios/sim",
            "scenarios/bench",
            "scenarios/cli",
            "scenarios/junit");
    /** These packages are older than the limit. The list only shrinks. */
    private static final Set<String> OLDER =
            Set.of("checker/history", "checker/txn", "client", "nemesis/network", "reports", "scenarios/sim");

    @Test
    void no_further_package_has_more_than_35_files() throws IOException {
        Map<String, Integer> sizes = new TreeMap<>();
        for (String module : MODULES) {
            Path root = Path.of("..", module, "src/main/java/io/minos");
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .forEach(file ->
                                sizes.merge(root.relativize(file.getParent()).toString(), 1, Integer::sum));
            }
        }
        sizes.values().removeIf(size -> size <= FILES_MAX);

        assertThat(sizes)
                .as("the packages with more than %d files; split a new one by subject", FILES_MAX)
                .containsOnlyKeys(OLDER);
    }
}
