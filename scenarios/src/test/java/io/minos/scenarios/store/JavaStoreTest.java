package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.process.Question;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    private static final String STORE = Manual.ROOT.resolve("examples/http-store/store.py").toString();

    @TempDir
    static Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void compile() throws IOException {
        // The example depends on the store API alone.
        String storeApi = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(/scenarios/((stores|runner|sim|bench|cli)/|target/classes)|/io/grpc/|/jedis/|/zookeeper/).*"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> words = Stream.concat(Stream.of("-proc:none", "-d", directory.toString(), "-cp", storeApi), sources().map(Path::toString)).toList();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new))).isZero();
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
        assumeTrue(Question.answer(List.of("python3"), "--version").startsWith("Python 3"), "no python3 here");

        Path scenario = Files.writeString(directory.resolve("small.yaml"), """
                name: small
                workloads: [{kind: register}, {kind: set}]
                duration: 4s
                faults: [{kind: kill, target: n2, at: 1s, for: 1s}]
                """);

        Files.writeString(directory.resolve("com/example/profile.yaml"), "logs: {noise: [reconnecting]}");

        int exit = execute("run", scenario.toString(), "--classpath", directory.toString(), "--target", "com.example.MyStore:" + STORE, "--out", directory.resolve("run").toString());

        assertThat(exit).as(out.toString()).isEqualTo(Verdict.VALID.exitCode());
        JsonNode header = HistoryReader.run(directory.resolve("run/history.jsonl")).orElseThrow();
        assertThat(header.at("/profile/logs/noise/0").asText()).as("the profile's copy").isEqualTo("reconnecting");
    }

    @Test
    void what_is_wrong_with_a_class_is_one_line() {
        assertThat(execute("run", "--target", "com.example.MyStore")).isEqualTo(Cli.USAGE);
        assertThat(execute("run", "--target", "java.lang.String")).isEqualTo(Cli.USAGE);
        assertThat(execute("run", "--classpath", directory.toString(), "--target", "com.example.MyStore:nowhere.py")).isEqualTo(Cli.USAGE);
        assertThat(out.toString().lines()).satisfiesExactly(
                line -> assertThat(line).startsWith("minos: there is no class com.example.MyStore; name the jar"),
                line -> assertThat(line).startsWith("minos: java.lang.String is not a store for --target"),
                line -> assertThat(line).startsWith("minos: there is no file \"nowhere.py\""));
    }

    @Test
    void the_page_has_the_code_that_runs() throws IOException {
        String code = sources().map(JavaStoreTest::unindented).collect(Collectors.joining());

        assertThat(Manual.blocks(Path.of("docs/java-store.md"))).filteredOn(block -> block.get(0).equals("```java"))
                .filteredOn(block -> block.contains("@Override")).isNotEmpty()
                .allSatisfy(block -> assertThat(code).contains(unindented(block.subList(1, block.size()).stream())));
    }

    private static String unindented(Path source) {
        return unindented(Manual.text(source).lines());
    }

    private static String unindented(Stream<String> lines) {
        return lines.map(String::strip).collect(Collectors.joining("\n", "", "\n"));
    }
}
