package io.minos.scenarios.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IoPointCacheTest {
    private static final IoPoints POINTS = new IoPoints(List.of(new IoPoints.Point(IoActivity.LOAD, "fsync", "a", 3)));

    @TempDir
    Path home;

    private IoPointCache cache(String build) {
        return IoPointCache.of(Map.of("HOME", home.toString(), "XDG_CACHE_HOME", "relative"), build)
                .orElseThrow();
    }

    @Test
    void points_are_kept_for_the_same_build_until_their_file_is_damaged() throws IOException {
        cache("one").write(POINTS);

        assertThat(cache("one").read()).contains(POINTS);
        assertThat(cache("two").read()).isEmpty();
        Files.writeString(cache("one").file(), "{");
        assertThat(cache("one").read()).isEmpty();
    }

    @Test
    void a_cache_that_cannot_be_written_is_no_error() throws IOException {
        Files.createFile(home.resolve(".cache"));
        cache("one").write(POINTS);

        assertThat(cache("one").read()).isEmpty();
        assertThat(IoPointCache.of(Map.of(), "one")).isEmpty();
    }
}
