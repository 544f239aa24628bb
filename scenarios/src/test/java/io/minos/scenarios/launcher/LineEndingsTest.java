package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkout by a Git that is set up as Git for Windows is by default. */
@Tag("programs")
class LineEndingsTest {
    private static final Path ROOT = Path.of(System.getProperty("minos.home"));

    @Test
    void autocrlf_puts_a_carriage_return_into_no_text_file(@TempDir Path directory) throws IOException {
        StoreRuns.assumeInstalled("git");
        Path checkout = directory.resolve("checkout");

        // The repository is a new one, because these sources may come from an archive.
        var git = Exec.ask(List.of("sh", "-ec", """
                cd "$0"
                export GIT_DIR="$1/git" GIT_WORK_TREE="$PWD"
                git init --quiet
                git -c core.compression=0 add -- .gitattributes minos .ci docs '*/src/*'
                git -c core.autocrlf=true checkout-index --all --prefix="$1/checkout/"
                """, ROOT.toString(), directory.toString()), Duration.ofSeconds(120));

        assertThat(git.succeeded()).as(git.text()).isTrue();
        assertThat(checkout.resolve("minos")).isExecutable();
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                boolean isBinary = content.contains("\0");
                assertThat(isBinary || !content.contains("\r\n"))
                        .as("%s has only LF", file)
                        .isTrue();
            }
        }
    }
}
