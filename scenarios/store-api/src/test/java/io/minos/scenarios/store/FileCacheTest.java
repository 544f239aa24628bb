package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.store.support.FileCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {
    private final FileCache<String> cache = new FileCache<>();

    @Test
    void an_unchanged_file_is_examined_until_that_succeeds_once() {
        Path old = Path.of(System.getProperty("java.home"), "bin", "java");

        assertThat(cache.get(old, Optional::empty)).isEmpty();
        assertThat(cache.get(old, () -> Optional.of("first"))).contains("first");
        assertThat(cache.get(old, () -> Optional.of("second"))).contains("first");
    }

    @Test
    void a_rebuilt_file_is_examined_again_even_with_the_same_size_and_date(@TempDir Path directory) throws Exception {
        for (String build : List.of("one", "two")) {
            Path file = Files.writeString(directory.resolve("store"), build);
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));

            assertThat(cache.get(file, () -> Optional.of(build))).contains(build);
        }
    }
}
