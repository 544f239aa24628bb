package io.minos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.testkit.Abroad;
import io.minos.nemesis.testkit.Prerequisites;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Faults work whatever language the user speaks: the system's messages are German in the one, in the other {@code i} and {@code I} are different
 * letters. The system's own are in English all the same where its translations are not installed.
 */
@Timeout(120)
@Tag("programs")
final class LanguagesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"de-DE", "tr-TR"})
    void a_disk_fills_a_link_is_cut_and_a_taken_port_is_known_as_one(String language) throws Exception {
        try (NodeDisks disks = NodeDisks.open(directory, List.of("n1"), 1 << 20)) {
            Prerequisites.assumeMounts();
            var command = new ProcessBuilder(JavaCommand.of(
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx64m",
                    "-Duser.language=" + language.substring(0, 2),
                    "-Duser.country=" + language.substring(3),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Abroad.class.getName(),
                    disks.diskFromHere("n1").toString()));
            command.environment().put("LC_ALL", language.replace('-', '_') + ".UTF-8");
            Process abroad =
                    command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            String printed = new String(abroad.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(abroad.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(printed.lines()).containsExactly("full", "cut and healed", "taken");
        }
    }
}
