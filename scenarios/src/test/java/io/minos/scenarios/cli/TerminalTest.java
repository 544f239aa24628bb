package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher on a real pseudo-terminal, which util-linux's {@code script} provides. */
@Tag("programs")
final class TerminalTest {
    @TempDir
    Path directory;

    @BeforeEach
    void writeARunWithAStaleRead() throws IOException {
        StoreRuns.assumeInstalled("script");
        Files.createSymbolicLink(directory.resolve("minos"), Manual.ROOT.resolve("minos"));
        Files.writeString(Files.createDirectory(directory.resolve("run")).resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                {"index":1,"time":1000,"process":"0","type":"invoke","f":"write","value":{"key":"r/1","value":"v1"}}
                {"index":2,"time":2000,"process":"0","type":"ok","f":"write","value":{"key":"r/1","value":"v1"}}
                {"index":3,"time":3000,"process":"0","type":"invoke","f":"write","value":{"key":"r/1","value":"v2"}}
                {"index":4,"time":4000,"process":"0","type":"ok","f":"write","value":{"key":"r/1","value":"v2"}}
                {"index":5,"time":5000,"process":"1","type":"invoke","f":"read","value":{"key":"r/1"}}
                {"index":6,"time":6000,"process":"1","type":"ok","f":"read","value":{"key":"r/1","kv":{"key":"r/1","value":"v1"}}}
                """);
    }

    private String onTerminal(String line) {
        Exec.Result ended = Exec.ask(
                List.of(
                        "env",
                        "-C",
                        directory.toString(),
                        "-u",
                        "CI",
                        "-u",
                        "NO_COLOR",
                        "TERM=xterm",
                        "SHELL=/bin/sh",
                        "script",
                        "-qec",
                        "stty cols 50; " + line,
                        "/dev/null"),
                Duration.ofMinutes(2));
        assertThat(ended.status()).as(ended.text()).hasValue(1);
        return ended.text();
    }

    @Test
    void a_failure_is_brief_and_fits_the_terminal() {
        String output = onTerminal("./minos recheck run");
        assertThat(output).contains("\u001b[1;31mINVALID:");

        List<String> shown = output.replace("\r\n", "\n")
                .replaceAll("[^\n]*\r|\u001b\\[[?;0-9]*[a-zA-Z]", "")
                .strip()
                .lines()
                .toList();
        assertThat(shown.get(0)).startsWith("INVALID: Stale read");
        assertThat(shown)
                .contains("finding  stale-read", "report   run/report.html")
                .anyMatch(line -> line.contains("#5 process 1"))
                .allMatch(line -> line.length() <= 50);
    }

    @Test
    void the_gate_sums_up_the_demands_that_are_met() throws IOException {
        Files.writeString(directory.resolve("policy.yaml"), "checks: [linearizable-register]");
        String gate = "./minos recheck run >/dev/null; ./minos gate policy.yaml run";

        assertThat(onTerminal(gate)).contains("AGAINST", "--verbose").containsOnlyOnce("  ok  ");
        assertThat(onTerminal(gate + " --verbose")).contains("  ran      checks", "  ok       runs");
    }

    @Test
    void verbose_output_lists_every_check() {
        assertThat(onTerminal("./minos recheck run --verbose"))
                .contains("  INVALID  linearizable-register", "\nreport run/report.html");
    }
}
