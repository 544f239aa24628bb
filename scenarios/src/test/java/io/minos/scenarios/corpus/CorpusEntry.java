package io.minos.scenarios.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** An unpacked archive of the corpus. It notes what commands make of it, in lines that have no sentence of Minos. */
final class CorpusEntry {
    static final Path CORPUS = Manual.ROOT.resolve("scenarios/src/test/testdata/corpus");
    private static final String ARCHIVE = ".tar.gz";

    private final Path directory;
    private final Path scratch;
    private final List<String> lines = new ArrayList<>();

    CorpusEntry(String name, Path temporary) throws IOException, InterruptedException {
        directory = Files.createDirectory(temporary.resolve(name));
        scratch = Files.createDirectory(temporary.resolve("scratch"));
        assertThat(start(List.of(
                        "tar",
                        "--no-same-owner",
                        "-xzf",
                        CORPUS.resolve(name + ARCHIVE).toString())))
                .as("the exit code of tar")
                .isZero();
    }

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(CORPUS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ARCHIVE))
                    .map(name -> name.replace(ARCHIVE, ""))
                    .sorted()
                    .toList();
        }
    }

    /** A stored scenario names its store's file by an absolute path, which is elsewhere after unpacking. */
    void pointScenariosHere() throws IOException {
        for (Path run : runs()) {
            Path scenario = run.resolve("scenario.yaml");
            Files.writeString(
                    scenario,
                    Files.readString(scenario)
                            .replace("/tmp/minos-corpus/" + directory.getFileName() + "/entry", directory.toString()));
        }
    }

    /**
     * A recovery needs the ports of its run again, which another test may hold. The store's files do not name them,
     * so they are replaced by those below 12,616, which {@code Ports} gives to nobody who does not ask for them.
     */
    void reservePorts(String run) throws IOException {
        Path ports = path(run).resolve("nodes/ports.txt");
        Files.write(
                ports,
                IntStream.range(0, Files.readAllLines(ports).size())
                        .mapToObj(i -> "" + (12_615 - i))
                        .toList());
    }

    List<String> lines() {
        return lines;
    }

    private Path path(String name) {
        return directory.resolve(name);
    }

    /** Returns the directories of the runs, also of those that have only a result or only a history. */
    List<Path> runs() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("result.json") || file.endsWith("history.jsonl"))
                    .map(Path::getParent)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    /** Notes a run's stored result, and how a new judgement of its history differs from that. */
    void reopen(Path run) throws IOException {
        List<String> stored = outcome(run);
        lines.add("run " + directory.relativize(run));
        stored.forEach(line -> lines.add("  stored " + line));
        if (!Files.exists(run.resolve("history.jsonl"))) return;

        Path again = Files.createTempDirectory(scratch, "recheck");
        lines.add("  recheck exits with " + execute("recheck", run, "--out", again));
        List<String> fresh = outcome(again);
        stored.stream().filter(line -> !fresh.contains(line)).forEach(line -> lines.add("    - " + line));
        fresh.stream().filter(line -> !stored.contains(line)).forEach(line -> lines.add("    + " + line));
        if (Files.exists(path("baseline.yaml"))) {
            lines.add("  recheck with the stored baseline exits with "
                    + execute(
                            "recheck",
                            run,
                            "--baseline",
                            path("baseline.yaml"),
                            "--out",
                            Files.createTempDirectory(scratch, "recheck")));
        }
    }

    private List<String> outcome(Path run) throws IOException {
        if (!Files.exists(run.resolve("result.json"))) return List.of();
        Judgement judgement = JudgementFile.read(run.resolve("result.json"));
        var outcome = new TreeSet<String>();
        for (CheckResult check : judgement.checks()) {
            outcome.add("check " + check.check() + " " + check.verdict().name());
            check.violations().forEach(group -> outcome.add("fingerprint " + group.fingerprint()));
        }
        outcome.add("verdict " + judgement.verdict().name());
        findings(run).forEach(name -> outcome.add("finding " + name));
        return List.copyOf(outcome);
    }

    /** Returns the findings by the names that {@code minos accept} writes to a baseline. */
    private List<String> findings(Path run) throws IOException {
        Path baseline = Files.createTempDirectory(scratch, "accept").resolve("baseline.yaml");
        int code = execute("accept", run, "--baseline", baseline, "--reason", "pinned");
        if (code != 0) return List.of("unknown, because accept exits with " + code);
        Map<String, List<Map<String, Object>>> file = new Yaml().load(Files.readString(baseline));
        return Stream.ofNullable(file.get("accepted"))
                .flatMap(List::stream)
                .map(entry -> entry.get("finding") + (entry.containsKey("with") ? " with " + entry.get("with") : ""))
                .toList();
    }

    private static int execute(Object... words) {
        var printed = new StringWriter();
        int code = Cli.execute(
                Stream.of(words).map(String::valueOf).toArray(String[]::new),
                new PrintWriter(printed),
                new PrintWriter(printed));
        if (code > 2) System.out.println(printed);
        return code;
    }

    void noteExit(String words) throws IOException, InterruptedException {
        lines.add(words + " exits with " + minos(words));
    }

    /** Returns the exit code of a command. It runs in a JVM of its own, because stored files name relative paths. */
    int minos(String words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "-Dminos.home=" + Manual.ROOT,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(words.split(" ")));
        return start(command);
    }

    private int start(List<String> command) throws IOException, InterruptedException {
        Path log = scratch.resolve("command.log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int code = process.waitFor();
            if (code > 1) System.out.println(Files.readString(log));
            return code;
        } finally {
            process.destroy();
        }
    }

    JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(path(file).toFile());
    }

    /** Notes fields of a JSON file, each given by its JSON pointer. */
    void noteFields(String file, String... pointers) throws IOException {
        JsonNode json = json(file);
        for (String pointer : pointers) {
            assertThat(json.at(pointer).isMissingNode())
                    .as("%s lacks %s", file, pointer)
                    .isFalse();
            lines.add("  " + file + " " + pointer + " is " + json.at(pointer));
        }
    }
}
