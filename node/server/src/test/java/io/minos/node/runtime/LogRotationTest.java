package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.minos.node.Eventually;
import io.minos.node.config.LogRotation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogRotationTest {
    @TempDir
    private Path dir;

    private List<String> names() {
        return Arrays.stream(dir.toFile().list()).sorted().toList();
    }

    @Test
    void full_files_are_rotated_and_compressed_without_losing_a_line() throws IOException {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var rotation = new LogRotation(1000, 0, 0, false, true);
        var appender = LogRotationPolicy.appender(dir.resolve("n.log"), rotation, new TextLogEncoder());
        appender.setContext(context);
        appender.setName("file");
        appender.start();
        List<String> written = new ArrayList<>();
        for (int i = 100; i < 200; i++) {
            written.add("event-" + i); // A line has 40 bytes.
            appender.doAppend(new LoggingEvent("", context.getLogger("n"), Level.INFO, "event-" + i, null, null));
        }
        appender.stop();

        Eventually.await().until(() -> names().stream().allMatch(name -> name.matches("n.log|n-.*[.]log[.]gz")));
        assertThat(names()).hasSize(4);
        StringBuilder text = new StringBuilder();
        for (String name : names().subList(0, 3)) {
            try (var in = new GZIPInputStream(Files.newInputStream(dir.resolve(name)))) {
                text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        text.append(Files.readString(dir.resolve("n.log")));
        assertThat(text.toString().lines().map(line -> line.substring(line.indexOf("event"))))
                .isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 4", "0, 3, 3", "2, 0, 2", "2, 1, 1"})
    void only_backups_beyond_the_age_or_the_count_are_deleted(int days, int count, int kept) throws IOException {
        List<String> files = List.of(
                "n-other.log",
                "n-2020-01-04T00-00-00.000.log",
                "n-2020-01-03T00-00-00.000.log.gz",
                "n-2020-01-02T00-00-00.000.log",
                "n-2020-01-01T00-00-00.000.log.gz");
        for (String file : files) {
            Files.createFile(dir.resolve(file));
        }
        new LogBackups(dir.resolve("n.log"), new LogRotation(1, days, count, false, false))
                .tidy(Instant.parse("2020-01-04T12:00:00Z"));
        assertThat(names()).hasSameElementsAs(files.subList(0, 1 + kept));
    }
}
