package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs TypeScript's checker and ESLint over the timeline's scripts. {@code ./minos test} installs both. */
@Tag("programs")
class TimelineScriptsTest {
    private static final Path INSTALLED = Path.of("target/npm");
    private static final Path SETTINGS = Path.of("src/test/javascript");

    @TempDir
    private Path temporary;

    @BeforeAll
    static void needsTheTools() {
        assumeTrue(
                Files.isDirectory(INSTALLED.resolve("node_modules")),
                "./minos test --all installs TypeScript and ESLint");
    }

    @Test
    void the_scripts_have_no_type_errors() throws Exception {
        passes("tsc", "--project", SETTINGS.toString());
    }

    @Test
    void the_scripts_keep_the_rules_of_the_linter() throws Exception {
        Path rules = Files.copy(
                SETTINGS.resolve("eslint.config.js"),
                INSTALLED.resolve("eslint.config.js"),
                StandardCopyOption.REPLACE_EXISTING);
        passes(
                "eslint",
                "--config",
                rules.toString(),
                "--max-warnings",
                "0",
                "src/main/resources/io/minos/reports/timeline");
    }

    private void passes(String tool, String... arguments) throws Exception {
        Path findings = temporary.resolve("findings");
        List<String> command = Stream.concat(
                        Stream.of(INSTALLED.resolve("node_modules/.bin/" + tool).toString()), Stream.of(arguments))
                .toList();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(findings.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", tool).isTrue();
            assertThat(process.exitValue())
                    .as("%s says:%n%s", tool, Files.readString(findings))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
