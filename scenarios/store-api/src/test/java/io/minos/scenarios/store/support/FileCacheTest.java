package io.minos.scenarios.store.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {
    /** The cache ignores files under two seconds old, and a file's time of change cannot be set. */
    private static final int SETTLE_MILLIS = 2_100;

    @Test
    @Tag("long")
    void a_rebuilt_program_is_learned_again_even_with_its_old_size_and_time(@TempDir Path directory) throws Exception {
        var cache = new FileCache<String>();
        FileTime reproducible = FileTime.fromMillis(0);
        Path program = Files.setLastModifiedTime(Files.writeString(directory.resolve("store"), "old"), reproducible);
        Thread.sleep(SETTLE_MILLIS);
        assertThat(cache.get(program, () -> Optional.of("old"))).contains("old");
        assertThat(cache.get(program, Optional::empty)).contains("old");

        Files.setLastModifiedTime(Files.writeString(program, "new"), reproducible);
        Thread.sleep(SETTLE_MILLIS);

        assertThat(cache.get(program, () -> Optional.of("new"))).contains("new");
    }
}
