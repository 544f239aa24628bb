package io.minos.scenarios.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.manual.Manual;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the work tree with the commit that {@code -Dminos.against} names, or with a checkout at that absolute path.
 * The work tree's generators write the oracles' histories and the mutations to files, and {@code minos check --json}
 * of both versions judges them. So the other commit needs to share no Java type with this one.
 */
class OtherCommitTest {
    private static final Path OUT = Manual.ROOT.resolve("target/against");
    private static final Path HISTORIES = OUT.resolve("histories");
    private static final int FILES_PER_COMMAND = 1_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** It makes no test without the property, so that there is no skip to excuse. */
    @TestFactory
    @Tag("oracle")
    Stream<DynamicTest> the_work_tree_gives_the_verdicts_of_another_commit() {
        return Stream.ofNullable(System.getProperty("minos.against"))
                .map(commit -> dynamicTest(commit, () -> compareWith(commit)));
    }

    @Test
    void a_changed_verdict_and_a_check_that_only_one_version_has_are_differences() throws IOException {
        String theirs = """
                {"files": [{"file": "a", "verdict": "valid", "checks": [{"check": "set", "verdict": "valid"}]},
                  {"file": "b", "verdict": "valid", "result": {"check": "bank", "verdict": "valid"}}]}""";
        String ours = """
                {"files": [{"file": "a", "verdict": "valid", "checks": [{"check": "watch", "verdict": "valid"}]},
                  {"file": "b", "verdict": "unknown", "result": {"check": "bank", "verdict": "unknown"}}]}""";

        assertThat(differences(verdicts(theirs), verdicts(ours)))
                .containsExactly(
                        "a set: valid -> absent",
                        "a watch: absent -> valid",
                        "b: valid -> unknown",
                        "b bank: valid -> unknown");
    }

    private static void compareWith(String commit) throws IOException, InterruptedException {
        Path other = built(commit);
        run(OUT, "rm", "-rf", HISTORIES.toString());
        export("checker", "io.minos.checker.definitions.ExportedDefinitions");
        export("checker", "io.minos.checker.check.ExportedLies");
        export("scenarios/bench", "io.minos.scenarios.bench.mutation.ExportedMutations");

        Map<String, String> theirs = new TreeMap<>();
        Map<String, String> ours = new TreeMap<>();
        for (List<String> check : commands()) {
            var printed = new StringWriter();
            var errors = new StringWriter();
            int code = Cli.execute(check.toArray(String[]::new), new PrintWriter(printed), new PrintWriter(errors));
            // Two versions that both refuse a history would seem to agree.
            assertThat(code)
                    .as("the exit code of check, which printed:%n%s", errors)
                    .isBetween(0, 2);
            ours.putAll(verdicts(printed.toString()));
            check.add(0, other.resolve("minos").toString());
            Process process = new ProcessBuilder(check)
                    .redirectError(OUT.resolve("check.log").toFile())
                    .start();
            theirs.putAll(verdicts(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)));
            process.waitFor();
        }

        List<String> differences = differences(theirs, ours);
        Path list = Files.write(OUT.resolve("differences.txt"), differences);
        differences.forEach(System.out::println);
        System.out.printf("%d of %d verdicts differ from those of %s.%n", differences.size(), ours.size(), commit);
        assertThat(ours.values())
                .as("the work tree's verdicts")
                .contains("valid", "invalid")
                .doesNotContain("error");
        assertThat(differences.size())
                .as("verdicts that differ from those of %s; see %s", commit, list)
                .isZero();
    }

    /** Returns a built checkout of the commit. */
    static Path built(String commit) throws IOException, InterruptedException {
        Files.createDirectories(OUT);
        Path other = Path.of(commit).isAbsolute() ? Path.of(commit) : checkOut(commit);
        run(OUT, other.resolve("minos").toString(), "build");
        return other;
    }

    /** The copy is kept, so that a second comparison does not build it again. */
    private static Path checkOut(String commit) throws IOException, InterruptedException {
        String id = run(Manual.ROOT, "git", "rev-parse", "--verify", commit + "^{commit}")
                .strip();
        Path copy = OUT.resolve(id);
        if (!Files.exists(copy)) {
            run(
                    Manual.ROOT,
                    "bash",
                    "-eo",
                    "pipefail",
                    "-c",
                    "mkdir -p \"$1.new\"; git archive \"$0\" | tar -x -C \"$1.new\"; mv \"$1.new\" \"$1\"",
                    id,
                    copy.toString());
        }
        return copy;
    }

    /** A generator gets a JVM of its own, because its module's tests register workloads that must not appear here. */
    private static void export(String module, String generator) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(JavaCommand.of(
                "-cp",
                String.join(
                        File.pathSeparator,
                        "target/test-classes",
                        "target/classes",
                        System.getProperty("java.class.path"))));
        Stream.of("minos.seed", "minos.deep", "minos.histories")
                .filter(System.getProperties()::containsKey)
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of(generator, HISTORIES.toString()));
        run(Manual.ROOT.resolve(module), command.toArray(String[]::new));
    }

    /** Returns commands that check all histories. A directory's file {@code options} has further words for them. */
    private static List<List<String>> commands() throws IOException {
        List<List<String>> commands = new ArrayList<>();
        for (Path group : entries(HISTORIES)) {
            Path options = group.resolve("options");
            List<String> files = entries(group).stream()
                    .filter(file -> !file.equals(options))
                    .map(Path::toString)
                    .toList();
            for (int from = 0; from < files.size(); from += FILES_PER_COMMAND) {
                List<String> command = new ArrayList<>(List.of("check", "--json"));
                if (Files.exists(options)) command.addAll(Files.readAllLines(options));
                command.addAll(files.subList(from, Math.min(from + FILES_PER_COMMAND, files.size())));
                commands.add(command);
            }
        }
        return commands;
    }

    /** Returns the verdict of each file, and of each of its checks. A command that was refused has none. */
    private static Map<String, String> verdicts(String json) throws IOException {
        Map<String, String> verdicts = new TreeMap<>();
        for (JsonNode file : JSON.readTree(json).path("files")) {
            String name = file.path("file").asText().replace(HISTORIES + File.separator, "");
            verdicts.put(name, file.path("verdict").asText("error"));
            for (JsonNode check : file.has("result") ? List.of(file.get("result")) : file.path("checks")) {
                verdicts.put(
                        name + " " + check.path("check").asText(),
                        check.path("verdict").asText());
            }
        }
        return verdicts;
    }

    private static List<String> differences(Map<String, String> theirs, Map<String, String> ours) {
        var subjects = new TreeSet<>(theirs.keySet());
        subjects.addAll(ours.keySet());
        List<String> differences = new ArrayList<>();
        for (String subject : subjects) {
            String before = theirs.getOrDefault(subject, "absent");
            String now = ours.getOrDefault(subject, "absent");
            if (!before.equals(now)) differences.add(subject + ": " + before + " -> " + now);
        }
        return differences;
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    private static String run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s ... %s printed:%n%s", command[0], command[command.length - 1], printed)
                .isZero();
        return printed;
    }
}
