package io.minos.scenarios.run.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import io.minos.checker.judge.JudgementFile;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store behind a shell, whose reads of registers return 424242 while the file {@code broken} exists. */
@Timeout(120)
@Tag("programs")
class HoldTest {
    private static final Path EXAMPLE =
            Path.of("..", "examples", "mistakes").toAbsolutePath().normalize();
    private static final String BREAKS = "{kind: command, target: n1, at: 500ms, for: 50s, inject: touch %1$s/broken,"
            + " heal: rm %1$s/broken, evidence: test -e %1$s/broken}";

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void writeStore() throws IOException {
        Files.writeString(
                directory.resolve("start.sh"),
                "python3 '" + EXAMPLE + "/store.py' \"$@\" atomic-write true\nexit $?\n");
        Files.writeString(
                directory.resolve("adapter.py"),
                "import os\n" + Files.readString(EXAMPLE.resolve("adapter.py")).replace("    print(", """
                    if request["type"] == "read" and request["key"].startswith("r/") and os.path.exists("broken"):
                        body |= {"type": "read_ok", "value": 424242}
                    print(\
                """));
    }

    private String scenario(String rest) throws IOException {
        return Files.writeString(directory.resolve("store.yaml"), """
                name: broken
                cluster:
                  nodes: 1
                  start: sh start.sh {host} {port} {data}
                  adapter: python3 adapter.py {host} {port}
                workloads: [{kind: register}]
                concurrency: 2
                """ + rest.formatted(directory))
                .toString();
    }

    private CompletableFuture<Integer> start(String... arguments) {
        return CompletableFuture.supplyAsync(
                () -> Cli.execute(arguments, new PrintWriter(out), new PrintWriter(out)),
                task -> new Thread(task).start());
    }

    private String shown(String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(out.toString());
        assertThat(found.find()).as(pattern + " in " + out).isTrue();
        return found.group(1);
    }

    @Test
    void nodes_and_faults_stay_as_they_are_and_nothing_counts_that_a_person_does_to_them() throws IOException {
        Path run = directory.resolve("run");
        var code = start(
                "run",
                scenario("duration: 60s\nfaults: [" + BREAKS + ", {kind: kill, at: 55s, for: 1s}]"),
                "--hold",
                "100s",
                "--out",
                run.toString());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> code.isDone() || out.toString().contains(Hold.FILE));

        ProcessHandle node = ProcessHandle.of(Long.parseLong(shown("n1 +pid (\\d+) \\(python")))
                .orElseThrow();
        assertThat(out.toString()).contains("still in force: f1 (command of n1)");
        assertThat(Host.HERE.run(shown("send +(.*)"))).contains("424242");
        assertThat(run.resolve("report.html")).exists();
        String history = Files.readString(run.resolve("history.jsonl"));
        Files.writeString(run.resolve("nodes/n1.log"), "panic: by a debugger\n", StandardOpenOption.APPEND);
        node.destroyForcibly();
        Files.delete(run.resolve(Hold.FILE));

        assertThat(code.join()).as(out.toString()).isEqualTo(1);
        assertThat(out.toString())
                .contains("Findings: 1 new", "--hold ended the history", "Healed: f1")
                .doesNotContain("debugger");
        assertThat(run.resolve("history.jsonl")).hasContent(history);
        assertThat(run.resolve("nodes/n1.log.held")).content().contains("panic: by a debugger");
        assertThat(directory.resolve("broken")).doesNotExist();
    }

    /** The heal breaks the store, so the check of the running load cannot see it. */
    @Test
    void a_violation_after_the_heal_is_held_before_the_teardown_until_the_deadline() throws IOException {
        String file = scenario("duration: 1s\nfaults: [{kind: command, target: n1, at: 100ms, inject: touch %1$s/in,"
                + " heal: mv %1$s/in %1$s/broken, evidence: test -e %1$s/in}]");

        int code = start(
                        "run",
                        file,
                        "--hold",
                        "200ms",
                        "--out",
                        directory.resolve("run").toString())
                .join();

        assertThat(code).as(out.toString()).isEqualTo(1);
        assertThat(out.toString()).contains("none is in force").doesNotContain("--hold ended the history");
        assertThat(ProcessHandle.of(Long.parseLong(shown("n1 +pid (\\d+)")))
                        .flatMap(node -> node.info().command()))
                .isEmpty();
        assertThat(directory.resolve("run").resolve(Hold.FILE)).doesNotExist();
    }

    @Test
    void a_long_run_is_held_in_its_segment() throws IOException {
        StoreRuns.assumeInstalled("etcd");
        Path run = directory.resolve("run");
        Path file = Files.writeString(directory.resolve("panic.yaml"), """
                name: panic
                cluster: {target: etcd, nodes: 1}
                workloads: [{kind: register}]
                duration: 60s
                faults: [{kind: command, at: 1s, for: 100ms, inject: "echo 'panic: planted' >> '%s'", heal: "true"}]
                """.formatted(run.resolve("nodes/n1.log")));

        int code = start("run", file.toString(), "--segment", "2s", "--hold", "200ms", "--out", run.toString())
                .join();

        assertThat(code).as(out.toString()).isEqualTo(1);
        assertThat(out.toString()).containsOnlyOnce("HELD: ").contains("(etcd)");
        assertThat(run.resolve("segments/0002")).doesNotExist();
    }

    @Test
    void a_signal_releases_the_nodes_and_the_run_keeps_its_verdict() throws Exception {
        Files.createFile(directory.resolve("broken"));
        Path printed = directory.resolve("printed.txt");
        Process minos = new ProcessBuilder(
                        "../minos",
                        "run",
                        scenario("duration: 60s"),
                        "--hold",
                        "--out",
                        directory.resolve("run").toString())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> Files.readString(printed).contains(Hold.FILE));
        } finally {
            minos.destroy();
        }

        assertThat(minos.waitFor()).as(Files.readString(printed)).isEqualTo(1);
    }

    @Test
    void a_hunt_ends_after_its_hold() throws IOException {
        Files.createFile(directory.resolve("broken"));

        int code = start(
                        "hunt",
                        scenario(""),
                        "--hold",
                        "200ms",
                        "--out",
                        directory.resolve("hunt").toString())
                .join();

        assertThat(code).as(out.toString()).isEqualTo(1);
        assertThat(out.toString()).containsOnlyOnce("HELD: ").contains("The hunt ended after its hold.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run smoke --dry-run --hold --attach http://127.0.0.1:1 | would leave faults in force on an existing cluster
            run --dry-run --hold=smoke                             | --hold: "smoke" is not a duration
            run --dry-run --hold 10                                | --hold: "10" needs a unit; write 90s, 10m or 2h
            hunt --dry-run --hold --shrink 1m                      | a hunt with --hold does not shrink
            """)
    void what_cannot_be_held_is_refused_in_one_line(String line, String reason) {
        assertThat(start(line.split(" ")).join()).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains(reason).hasLineCount(1);
    }

    @Test
    void a_word_after_the_option_that_is_no_time_is_a_scenario() throws Exception {
        assertThat(start("run", "--dry-run", "--hold", scenario("duration: 77s"))
                        .join())
                .as(out.toString())
                .isZero();
        assertThat(out.toString()).contains("77");
    }

    @Test
    void a_run_records_its_repeat_rate_and_the_values_of_its_parameters() throws IOException {
        String file = scenario("duration: 500ms\nrepeatRate: {failed: 3, runs: 5}\ndescription: '{a} and {b}'\n"
                + "parameters: {a: usual, b: usual}");

        start("run", file, "--set", "b=other", "--out", directory.resolve("run").toString())
                .join();

        assertThat(JudgementFile.read(directory.resolve("run/result.json")).run())
                .containsEntry("repeatRate", Map.of("failed", 3, "runs", 5))
                .extractingByKey("targetSettings", MAP)
                .extractingByKey("values", MAP)
                .containsEntry("a", "usual")
                .containsEntry("b", "other");
    }
}
