package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples that record a history, in three languages, each with and without its bug. */
@Timeout(180)
@Tag("programs")
class RecordTest {
    private static final Path EXAMPLES = Manual.ROOT.resolve("examples/record");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"python3 record.py", "go run record.go", "java Record.java"})
    void what_clients_recorded_is_judged(String command) throws Exception {
        assertThat(judged("good", command)).isEqualTo(Verdict.VALID.exitCode());
        assertThat(judged("stale", command + " --stale")).isEqualTo(Verdict.INVALID.exitCode());
    }

    private int judged(String name, String command) throws Exception {
        Path history = directory.resolve(name + ".jsonl");
        Path report = directory.resolve(name);
        record(command, history);
        var out = new StringWriter();

        int exit = Cli.execute(
                new String[] {"check", history.toString(), "--out", report.toString()},
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(out.toString()).contains("linearizable-register");
        assertThat(report)
                .isDirectoryContaining(file -> file.endsWith(Reports.HTML))
                .isDirectoryContaining(file -> file.endsWith(Reports.JUNIT));
        return exit;
    }

    private static void record(String command, Path history) throws InterruptedException {
        Process process = started(new ProcessBuilder(command.split(" "))
                .directory(EXAMPLES.toFile())
                .redirectOutput(history.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process started(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            return abort("there is no " + builder.command().get(0) + " here");
        }
    }
}
