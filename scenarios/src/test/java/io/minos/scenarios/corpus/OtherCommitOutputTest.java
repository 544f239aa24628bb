package io.minos.scenarios.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.Transcript;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import picocli.CommandLine.Command;

/** Compares what commands print and write with what those of the commit in {@code -Dminos.against} do. */
class OtherCommitOutputTest {
    private static final Path OUT = Manual.ROOT.resolve("target/against/output");
    private static final int SEEDS = 200;

    @TestFactory
    @Tag("oracle")
    Stream<DynamicTest> the_work_tree_prints_what_another_commit_prints() {
        return Stream.ofNullable(System.getProperty("minos.against"))
                .map(commit -> dynamicTest(commit, () -> {
                    Path other = OtherCommitTest.built(commit);
                    FileTrees.delete(OUT);
                    Path commands = Files.write(Files.createDirectories(OUT).resolve("commands.txt"), commands());
                    Path theirs = Files.writeString(OUT.resolve("theirs.txt"), transcript(other, commands));
                    Path ours = Files.writeString(OUT.resolve("ours.txt"), transcript(Manual.ROOT, commands));

                    assertThat(Files.readAllLines(ours))
                            .contains("exit code 0", "exit code 1")
                            .doesNotContain("exit code 254");
                    assertThat(Files.mismatch(theirs, ours))
                            .as("the first difference of %s and %s", theirs, ours)
                            .isNegative();
                }));
    }

    private static List<String> commands() throws Exception {
        List<String> commands = new ArrayList<>(List.of("help all", "faults", "scenarios"));
        for (Class<?> type : Main.class.getAnnotation(Command.class).subcommands()) {
            String name = type.getAnnotation(Command.class).name();
            commands.add(name.equals("help") ? name : name + " --help");
        }
        Stream.of(FaultKind.values()).forEach(kind -> commands.add("faults " + kind.text()));
        IntStream.rangeClosed(1, SEEDS).forEach(seed -> commands.add("hunt --dry-run --seed " + seed));
        for (String name : CorpusEntry.names()) {
            for (Path run : new CorpusEntry(name, Files.createDirectory(OUT.resolve(name))).runs()) {
                if (!Files.exists(run.resolve("history.jsonl"))) continue;
                commands.add("recheck " + OUT.relativize(run) + " --out again/" + commands.size());
            }
        }
        return commands;
    }

    /** Times differ between two executions, so the transcript leaves them out. */
    private static String transcript(Path checkout, Path commands) throws IOException {
        // The other test classes would add stores and workloads.
        String file = Transcript.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(OUT.resolve("classes").resolve(file).getParent());
        try (InputStream bytes = Transcript.class.getResourceAsStream("/" + file)) {
            Files.write(OUT.resolve("classes").resolve(file), bytes.readAllBytes());
        }
        var text = new StringBuilder(Exec.of(JavaCommand.of(
                        "-Dminos.home=" + checkout,
                        "-cp",
                        "classes:" + checkout.resolve("scenarios/target/lib/*"),
                        Transcript.class.getName(),
                        commands.toString()))
                .in(OUT)
                .within(Duration.ofMinutes(20))
                .tied()
                .output());
        try (Stream<Path> files = Files.walk(OUT.resolve("again"))) {
            for (Path result :
                    files.filter(one -> one.endsWith("result.json")).sorted().toList()) {
                text.append("\n").append(OUT.relativize(result)).append("\n").append(Files.readString(result));
            }
        }
        FileTrees.delete(OUT.resolve("again"));
        return text.toString().replace(checkout.toString(), "CHECKOUT").replaceAll("(?i)(millis\" *: *)\\d+", "$1_");
    }
}
