package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/overload} against the redis-server of the PATH. */
class OverloadExampleTest {
    private static final Path EXAMPLE = Manual.ROOT.resolve("examples/overload");

    @TempDir
    Path directory;

    @Test
    void the_twins_differ_only_in_their_retries() throws IOException {
        assertThat(linesButRetry("retry-budget")).isNotEmpty().isEqualTo(linesButRetry("retry-storm"));
    }

    private static List<String> linesButRetry(String name) throws IOException {
        return Files.readAllLines(EXAMPLE.resolve(name + ".yaml")).stream()
                .filter(line -> !line.matches("(#|name:|description:|retry:).*"))
                .toList();
    }

    /** Both servers mostly sleep, so the two runs can share the machine. */
    @Test
    @Tag("programs")
    @Timeout(240)
    void retries_keep_redis_down_unless_they_have_a_budget_and_violate_no_safety_check() throws Exception {
        StoreRuns.assumeInstalled("redis-server");
        StoreRuns.assumeInstalled("python3");
        var storm = new FutureTask<>(() -> run("retry-storm"));
        var thread = new Thread(storm, "retry-storm");
        thread.start();
        String budget;
        try {
            budget = run("retry-budget");
        } finally {
            thread.join();
        }

        assertThat(budget).endsWith("exit code 0").containsPattern(" VALID +availability +measured");
        assertThat(storm.get())
                .endsWith("exit code 1")
                .contains("Findings: 1 new", "availability/lasting-errors")
                .containsPattern(" VALID +faults +measured")
                .containsPattern(" VALID +linearizable-register +proved");
        assertThat(directory.resolve("retry-storm/history.jsonl"))
                .content()
                .contains("\"attempt\":4")
                .doesNotContain("\"attempt\":5");
    }

    private String run(String name) {
        var console = new StringWriter();
        String[] command = {
            "run",
            EXAMPLE.resolve(name + ".yaml").toString(),
            "--out",
            directory.resolve(name).toString()
        };
        int code = Cli.execute(command, new PrintWriter(console), new PrintWriter(console));
        return console + "exit code " + code;
    }
}
