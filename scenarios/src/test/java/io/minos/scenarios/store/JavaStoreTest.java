package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example of a store that Minos speaks to by classes of somebody else's, and the page that builds it. */
@Timeout(120)
@Tag("programs")
class JavaStoreTest {
    private static final Path EXAMPLE = Manual.ROOT.resolve("examples/java-store/src/main/java/com/example");
    private static final String STORE =
            Manual.ROOT.resolve("examples/http-store/store.py").toString();

    @TempDir
    static Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void compile() throws IOException {
        // The example depends on the store API alone.
        String storeApi = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(
                        entry -> !entry.matches(
                                ".*(/scenarios/((stores|runner|sim|bench|cli)/|target/classes)|/io/grpc/|/jedis/|/zookeeper/).*"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> words = Stream.concat(
                        Stream.of("-proc:none", "-d", directory.toString(), "-cp", storeApi),
                        sources().map(Path::toString))
                .toList();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new)))
                .isZero();
    }

    private static Stream<Path> sources() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLE)) {
            return files.toList().stream();
        }
    }

    private int execute(String... arguments) {
        return Cli.execute(arguments, new PrintWriter(out), new PrintWriter(out));
    }

    @Test
    void the_store_is_judged_by_its_classes_name() throws IOException {
        assumeTrue(Exec.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");

        Path scenario = Files.writeString(directory.resolve("small.yaml"), """
                name: small
                workloads: [{kind: register}, {kind: set}]
                duration: 4s
                faults: [{kind: kill, target: n2, at: 1s, for: 1s}]
                """);

        Files.writeString(directory.resolve("com/example/profile.yaml"), "logs: {noise: [reconnecting]}");

        int exit = execute(
                "run",
                scenario.toString(),
                "--classpath",
                directory.toString(),
                "--target",
                "com.example.MyStore:" + STORE,
                "--out",
                directory.resolve("run").toString());

        assertThat(exit).as(out.toString()).isEqualTo(Verdict.VALID.exitCode());
        JsonNode header =
                HistoryReader.run(directory.resolve("run/history.jsonl")).orElseThrow();
        assertThat(header.at("/profile/logs/noise/0").asText())
                .as("the profile's copy")
                .isEqualTo("reconnecting");
    }

    @Test
    @Timeout(300)
    void the_commands_that_minos_prints_work(@TempDir Path work) throws IOException {
        assumeTrue(Exec.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");
        Path classes = Files.createSymbolicLink(work.resolve("my classes"), directory);
        // A regression scenario takes only a store below the working directory.
        Path store = Files.writeString(
                Path.of("target/forgetful-store.py"),
                Files.readString(Path.of(STORE)).replace("data[key] = value", "data.setdefault(key, value)"));
        Path scenario = Files.writeString(
                work.resolve("small.yaml"),
                "{name: small, cluster: {nodes: 1}, workloads: [{kind: register}], duration: 1s, rate: 50}");
        Path run = work.resolve("run");
        assertThat(execute(
                        "run",
                        scenario.toString(),
                        "--classpath",
                        classes.toString(),
                        "--target",
                        "com.example.MyStore:" + store,
                        "--out",
                        run.toString()))
                .as("%s", out)
                .isEqualTo(1);

        String report = Files.readString(run.resolve("report.html")).replace("&#39;", "'");
        type(printed(report, "run") + " --out " + work.resolve("again"), 1);
        type(printed(report, "recheck"), 1);
        String header = report.substring(report.indexOf("<header"), report.indexOf("</header>"));
        assertThat(printed(header, "run")).isEqualTo(printed(report.substring(report.indexOf("</header>")), "run"));
        // The run remembers its class path, so the option is not needed.
        String shrink = printed(header, "shrink").replace(" --classpath '" + classes + "'", "");
        assertThat(shrink).doesNotContain("--classpath");
        String shrunk = "";
        // A busy machine needs longer to repeat the run.
        for (int seconds = 8; seconds <= 72 && !shrunk.contains(" regression "); seconds *= 3) {
            shrunk = type(shrink + " --time-limit " + seconds + "s --out " + work.resolve("in" + seconds), 1, 2);
        }
        type(
                printed(shrunk, "regression")
                        .replace("ci/regressions", work.resolve("ci").toString()),
                0);
        type(
                printed(shrunk, "regression")
                        .replace("ci/regressions", work.resolve("bare").toString())
                        .replace(" --classpath '" + classes + "'", ""),
                0);
        if (shrunk.contains("To continue")) {
            type(printed(shrunk, "shrink").replaceFirst("\\d+s$", "1s --out ") + work.resolve("further"), 1, 2);
        }
    }

    private static String printed(String text, String verb) {
        return Pattern.compile("\\./minos " + verb + " [^<\\n]*")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no command " + verb + " in: " + text))
                .group();
    }

    /** Runs the command with the words that a shell makes of it, and returns its output. */
    private String type(String command, Integer... exitCodes) {
        String words = Exec.ask(List.of("bash", "-c", "printf '%s\\n' " + command), Duration.ofMinutes(1))
                .text();
        out.getBuffer().setLength(0);
        assertThat(execute(words.lines().skip(1).toArray(String[]::new)))
                .as("%s%n%s", command, out)
                .isIn(List.of(exitCodes));
        return out.toString();
    }

    @Test
    void what_is_wrong_with_a_class_is_one_line() {
        assertThat(execute("run", "--target", "com.example.MyStore")).isEqualTo(Cli.USAGE);
        assertThat(execute("run", "--target", "java.lang.String")).isEqualTo(Cli.USAGE);
        assertThat(execute("run", "--classpath", directory.toString(), "--target", "com.example.MyStore:nowhere.py"))
                .isEqualTo(Cli.USAGE);
        assertThat(out.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("minos: there is no class com.example.MyStore; name the jar"),
                        line -> assertThat(line).startsWith("minos: java.lang.String is not a store for --target"),
                        line -> assertThat(line).startsWith("minos: there is no file \"nowhere.py\""));
    }

    @Test
    void the_page_has_the_code_that_runs() throws IOException {
        String code = sources().map(JavaStoreTest::unindented).collect(Collectors.joining());

        assertThat(Manual.blocks(Path.of("docs/java-store.md")))
                .filteredOn(block -> block.get(0).equals("```java"))
                .filteredOn(block -> block.contains("@Override"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(code).contains(unindented(block.subList(1, block.size()).stream())));
    }

    private static String unindented(Path source) {
        return unindented(Manual.text(source).lines());
    }

    private static String unindented(Stream<String> lines) {
        return lines.map(String::strip).collect(Collectors.joining("\n", "", "\n"));
    }
}
