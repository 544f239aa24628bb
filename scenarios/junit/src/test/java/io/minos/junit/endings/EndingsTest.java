package io.minos.junit.endings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.Run;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ends each command at a seeded moment, by a signal or a full disk. The oracle is the text of the histories: a
 * response with the value "invented" is a violation, and a history without a whole closing record is unfinished.
 */
@Tag("oracle")
@Tag("programs")
class EndingsTest {
    private static final Path LAUNCHER = Path.of("../../minos").toAbsolutePath().normalize();
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(2);
    private static final String SCENARIO = """
            name: registers
            cluster: {embedded: true, adapter: "perl store.pl {data} %s"}
            workloads: [{kind: register}]
            rate: 150
            duration: 1500ms
            faults: [{kind: kill, at: 700ms, for: 100ms}]
            """;

    enum Ending {
        SIGINT,
        SIGKILL,
        FULL_DISK
    }

    /** Each has about the time from its first history to its end, and its words. */
    enum Command {
        RUN(3_000, "run store.yaml --seed 1"),
        HUNT(9_000, "hunt store.yaml --time-limit 10s --jobs 1 --shrink 0s --seed 1"),
        CAMPAIGN(6_000, "campaign suite.yaml"),
        SWEEP(9_000, "sweep store.yaml --time-limit 3s --jobs 1 --seed 1"),
        SHRINK(6_000, "shrink failed --time-limit 8s --jobs 1"),
        JUNIT(3_000, "");

        final int millis;
        final String words;

        Command(int millis, String words) {
            this.millis = millis;
            this.words = words;
        }
    }

    record Case(Command command, Ending ending, String bug, int afterMillis) {}

    @TempDir
    Path directory;

    private Path out;
    private boolean recordedViolation;

    /** The commands and the endings take turns. A quarter of the stores are correct, and must not be accused. */
    static Stream<Case> cases() {
        var random = new SplittableRandom(Long.getLong("minos.seed", 1));
        int count = Integer.getInteger("minos.cases", Boolean.getBoolean("minos.deep") ? 200 : 6);
        return IntStream.range(0, count).mapToObj(i -> {
            Command command = Command.values()[i % 6];
            String bug = command != Command.SHRINK && random.nextInt(4) == 0
                    ? "none"
                    : command == Command.SWEEP || random.nextBoolean() ? "restart" : "early";
            return new Case(command, Ending.values()[(i + i / 6) % 3], bug, random.nextInt(command.millis));
        });
    }

    @ParameterizedTest
    @MethodSource("cases")
    void no_recorded_violation_is_lost_and_no_unfinished_run_passes(Case drawn) throws Exception {
        prepare(drawn);
        Path disk = Files.createDirectory(directory.resolve("disk"));
        out = disk.resolve("out");
        boolean fills = drawn.ending() == Ending.FULL_DISK;
        if (fills) assumeTrue(execute("mount", "-t", "tmpfs", "-o", "size=64m", "small", "disk") == 0, "needs root");
        try {
            int exitCode = interrupted(drawn, disk.resolve("ballast"));
            Files.deleteIfExists(disk.resolve("ballast"));
            checkEnding(drawn, exitCode);
            checkWhatFollows(drawn);
        } finally {
            if (fills) execute("umount", "-l", "disk");
        }
    }

    private void prepare(Case drawn) throws Exception {
        try (var store = EndingsTest.class.getResourceAsStream("store.pl")) {
            Files.copy(store, directory.resolve("store.pl"));
        }
        Files.writeString(directory.resolve("store.yaml"), SCENARIO.formatted(drawn.bug()));
        Files.writeString(directory.resolve("suite.yaml"), "scenarios: [store.yaml]\nseeds: 1..2\n");
        Files.writeString(directory.resolve("policy.yaml"), "{}\n");
        if (drawn.command() == Command.SHRINK) {
            assertThat(minos("run store.yaml --seed 1 --out failed"))
                    .as(this::console)
                    .isEqualTo(1);
        }
    }

    private int interrupted(Case drawn, Path ballast) throws Exception {
        Process process = start(commandLine(drawn.command()));
        try {
            watch(() -> !process.isAlive() || !histories().isEmpty());
            long dueNanos =
                    System.nanoTime() + Duration.ofMillis(drawn.afterMillis()).toNanos();
            watch(() -> !process.isAlive() || System.nanoTime() > dueNanos);
            switch (drawn.ending()) {
                case SIGINT -> execute("kill", "-s", "INT", "--", "-" + process.pid());
                case SIGKILL -> execute("kill", "-s", "KILL", "--", "-" + process.pid());
                case FULL_DISK -> execute("sh", "-c", "cat /dev/zero >'" + ballast + "'");
            }
            watch(() -> !process.isAlive());
            return process.exitValue();
        } finally {
            execute("kill", "-s", "KILL", "--", "-" + process.pid());
        }
    }

    private List<String> commandLine(Command command) {
        if (command != Command.JUNIT) return minosLine(command.words + " --out " + out);
        return JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                DrivenStore.class.getName(),
                out.toString());
    }

    /** Looks at the histories all the while, so that it also knows of a violation whose file is deleted. */
    private void watch(Callable<Boolean> isOver) {
        Awaitility.await()
                .atMost(ENDS_WITHIN)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    boolean over = isOver.call();
                    recordedViolation =
                            recordedViolation || histories().stream().anyMatch(EndingsTest::hasViolation);
                    return over;
                });
    }

    private void checkEnding(Case drawn, int exitCode) throws Exception {
        boolean hasVerdict = drawn.ending() != Ending.SIGKILL
                && drawn.command() != Command.JUNIT
                && !(drawn.command() == Command.SHRINK && drawn.ending() == Ending.FULL_DISK);
        if (recordedViolation) {
            assertThat(exitCode).as(this::console).matches(code -> hasVerdict ? code == 1 : code != 0);
            assertThat(histories()).as(this::console).anyMatch(EndingsTest::hasViolation);
        } else if (drawn.bug().equals("none") && hasVerdict) {
            assertThat(exitCode).as(this::console).isNotEqualTo(1);
        }
        for (Path history : histories()) {
            if (text(history).indexOf('\n') < 0) continue;
            Path run = history.getParent();
            Verdict verdict = Run.judge(run, history, RunLogs.in(run), new Judge(Runnable::run, ENDS_WITHIN))
                    .verdict();
            if (hasViolation(history)) assertThat(verdict).as("%s", history).isEqualTo(Verdict.INVALID);
            if (drawn.bug().equals("none")) {
                assertThat(verdict).as("%s", history).isNotEqualTo(Verdict.INVALID);
            }
            if (!isFinished(history)) {
                assertThat(verdict).as("%s", history).isNotEqualTo(Verdict.VALID);
                assertThat(text(run.resolve("result.json"))).doesNotContain("\n  \"verdict\" : \"valid\"");
                assertThat(exitCode).as(this::console).isNotZero();
            }
        }
    }

    /** The gate does not ship, and the same command does not replace the violation. */
    private void checkWhatFollows(Case drawn) throws Exception {
        if (drawn.command() == Command.SHRINK) return;
        if (recordedViolation || !histories().stream().allMatch(EndingsTest::isFinished)) {
            assertThat(minos("gate policy.yaml " + out)).as(this::console).isIn(1, 2);
        }
        if (!recordedViolation || drawn.command() == Command.RUN || drawn.command() == Command.SWEEP) return;
        List<String> violating = histories().stream()
                .filter(EndingsTest::hasViolation)
                .map(EndingsTest::text)
                .toList();
        assertThat(await(start(commandLine(drawn.command())))).as(this::console).isEqualTo(1);
        assertThat(histories().stream().map(EndingsTest::text).anyMatch(violating::contains))
                .as(this::console)
                .isTrue();
    }

    private List<Path> histories() {
        List<Path> found = new ArrayList<>();
        collect(out.toFile(), found);
        return found;
    }

    /** Unlike a walk, this does not mind directories that disappear. */
    private static void collect(File entry, List<Path> histories) {
        if (entry.getName().equals("history.jsonl")) histories.add(entry.toPath());
        for (File inner : Objects.requireNonNullElse(entry.listFiles(), new File[0])) collect(inner, histories);
    }

    /** Only the end of the final reads makes a node's own copy count. */
    private static boolean hasViolation(Path history) {
        return text(history)
                .lines()
                .anyMatch(line -> line.contains("\"invented\"")
                                && line.endsWith("}}}")
                                && line.contains("\"type\":\"ok\",\"f\":\"read\"")
                        || line.contains("\"invented\"")
                                && line.contains("\"serializable\":false")
                                && line.endsWith("]}}"));
    }

    private static boolean isFinished(Path history) {
        return text(history).strip().endsWith("\"f\":\"run-end\",\"value\":{\"interrupted\":false}}");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    private String console() {
        return text(directory.resolve("console"));
    }

    private static List<String> minosLine(String words) {
        return Stream.concat(Stream.of(LAUNCHER.toString()), Stream.of(words.split(" ")))
                .toList();
    }

    private int minos(String words) throws Exception {
        return await(start(minosLine(words)));
    }

    private int execute(String... words) throws Exception {
        return await(new ProcessBuilder(Stream.concat(Stream.of("bash", "-c", "\"$@\"", "-"), Stream.of(words))
                        .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** The command gets a process group and the default action of SIGINT, as on a terminal. */
    private Process start(List<String> command) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of("setsid", "env", "--default-signal"), command.stream())
                        .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("console").toFile()));
        builder.environment().putAll(Map.of("CI", "true", "TMPDIR", directory.toString()));
        return builder.start();
    }

    private static int await(Process process) throws InterruptedException {
        try {
            assertThat(process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroy();
        }
    }
}
