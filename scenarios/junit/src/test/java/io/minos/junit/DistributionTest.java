package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionTest {
    @TempDir
    Path directory;

    @Test
    void several_at_once_share_one_and_leave_nothing_else() throws IOException {
        Path cache = directory.resolve("cache");
        List<CompletableFuture<Path>> homes = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> Distribution.home(cache), Thread.ofPlatform().daemon()::start))
                .limit(2)
                .toList();

        assertThat(homes)
                .extracting(CompletableFuture::join)
                .containsOnly(homes.get(0).join());
        assertThat(homes.get(0).join().resolve("minos")).isExecutable();
        try (Stream<Path> left = Files.list(cache)) {
            assertThat(left).containsExactly(homes.get(0).join());
        }
    }

    @Test
    void where_the_cache_cannot_be_written_it_is_unpacked_elsewhere() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(Distribution.home(file).resolve("minos")).isExecutable().doesNotHaveToString(file.toString());
    }
}
