package io.minos.scenarios.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogGrowthTest {
    private static final long GIB = 1L << 30;

    @Test
    void a_log_may_grow_by_a_gibibyte_whatever_it_had_before(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("n1.log");
        var growth = new LogGrowth();
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(2 * GIB);
            assertThat(growth.excess("n1", log)).isEmpty();
            file.setLength(3 * GIB);
            assertThat(growth.excess("n1", log)).isEmpty();
            file.setLength(3 * GIB + 1);
            assertThat(growth.excess("n1", log)).contains("n1 has logged more than 1 GiB; lower its log level");
        }
    }
}
