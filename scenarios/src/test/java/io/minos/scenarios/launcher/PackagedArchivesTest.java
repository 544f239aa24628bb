package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code minos} of a package, which makes class-data archives after its first command. */
@Timeout(60)
class PackagedArchivesTest {
    private static final Ended WELL = new Ended(0, "", "");

    @TempDir
    Path directory;

    private MadeUpCheckout minos;
    private Path cache;

    @BeforeEach
    void unpack() throws Exception {
        minos = MadeUpCheckout.packaged(directory.resolve("unpacked für tests"));
        cache = directory.resolve("a cache/minos");
        program("sleep", "exec /bin/sleep 0.02");
        program("nice", "shift 2; exec \"$@\""); // on a busy machine, the lowest priority would outlast the deadlines
        program("grep", "exit 1"); // no Minos is at work: other tests on this machine do not count
    }

    private void program(String name, String does) throws IOException {
        Path program = Files.createDirectories(minos.home().resolve("bin")).resolve(name);
        assertThat(Files.writeString(program, "#!/bin/bash\n" + does + "\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    /** Runs a command, and returns when all that it left in the background has ended too: as long as it lives, it holds the lock. */
    private Ended run(String javaRecords) throws Exception {
        ProcessBuilder launcher = minos.launcher("exit 100", "scenarios");
        launcher.environment().remove("CI");
        launcher.environment().put("XDG_CACHE_HOME", cache.getParent().toString());
        launcher.environment().put("JAVA_RECORDS", javaRecords);
        Ended ended = MadeUpCheckout.end(launcher.start());
        assertThat(MadeUpCheckout.end(new ProcessBuilder(
                                "flock",
                                "--timeout",
                                "20",
                                cache.resolve("lock").toString(),
                                "true")
                        .start()))
                .isEqualTo(WELL);
        return ended;
    }

    /** The directories of archives, and what is in them. */
    private List<String> kept() throws IOException {
        try (Stream<Path> files = Files.walk(cache)) {
            return files.filter(file -> !file.equals(cache) && !file.endsWith("lock"))
                    .map(file -> cache.relativize(file).toString().replaceFirst("-\\p{XDigit}+(/|$)", "$1"))
                    .sorted()
                    .toList();
        }
    }

    private Path archives() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            return files.filter(file -> file.getFileName().toString().startsWith("classes-7.8-"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void after_the_first_command_all_others_find_their_classes_ready() throws Exception {
        assertThat(run("")).isEqualTo(WELL);
        assertThat(minos.javaWords()).noneMatch(word -> word.startsWith("-XX:SharedArchiveFile="));
        assertThat(kept()).containsExactly("classes-7.8-0123abcd", "classes-7.8-0123abcd/scenarios.jsa");

        assertThat(run("exit 1")).isEqualTo(WELL);
        assertThat(minos.javaWords())
                .contains("-XX:SharedArchiveFile=" + archives().resolve("scenarios.jsa"));
        assertThat(archives().resolve("scenarios.jsa")).hasContent("archive");
    }

    @Test
    void the_first_node_makes_its_archive_before_it_starts_even_in_ci() throws Exception {
        Path asked = directory.resolve("asked");
        ProcessBuilder node = minos.launcher("exit 0", "node");
        node.environment()
                .putAll(Map.of(
                        "CI",
                        "true",
                        "XDG_CACHE_HOME",
                        cache.getParent().toString(),
                        "JAVA_RECORDS",
                        "echo >>'" + asked + "'"));

        for (int start = 0; start < 2; start++) {
            assertThat(MadeUpCheckout.end(node.start())).isEqualTo(WELL);
            assertThat(minos.javaWords())
                    .contains("-XX:SharedArchiveFile=" + archives().resolve("node.jsa"));
        }
        assertThat(asked).hasContent("\n");
    }

    @Test
    void what_a_crash_left_and_old_ones_are_removed() throws Exception {
        for (int day = 5; day < 8; day++) {
            Files.setLastModifiedTime(
                    Files.createDirectories(cache.resolve("classes-7." + day + "-1")),
                    FileTime.from(day, TimeUnit.DAYS));
        }
        Files.createDirectory(cache.resolve("junit-1"));
        run("");
        Files.delete(archives().resolve("scenarios.jsa"));
        Files.createDirectories(archives().resolve("making/run"));
        run("");

        assertThat(kept())
                .containsExactly("classes-7.7", "classes-7.8-0123abcd", "classes-7.8-0123abcd/scenarios.jsa", "junit");
    }

    @Test
    void another_command_goes_first() throws Exception {
        Path begun = directory.resolve("begun");
        // It reads its input as grep does, or a long list of processes would break the pipe.
        program(
                "grep",
                "cat >/dev/null; [ -e '" + begun + "' ]"); // Minos is at work as soon as an archive is being made
        assertThat(run("touch '" + begun + "'; exec /bin/sleep 60")).isEqualTo(WELL);

        assertThat(begun).exists();
        assertThat(kept()).containsExactly("classes-7.8-0123abcd");
    }

    @Test
    void none_is_made_while_minos_is_at_work() throws Exception {
        Files.delete(minos.home().resolve("bin/grep"));
        Process other = minos.launcher("echo ready; read -r _; exit 100", "run").start();
        try (var input = other.outputWriter()) {
            assertThat(other.inputReader().readLine()).isEqualTo("ready");
            assertThat(run("")).isEqualTo(WELL);
            input.write("it may end\n");
        }
        assertThat(kept()).containsExactly("classes-7.8-0123abcd");
        assertThat(MadeUpCheckout.end(other).code()).isZero();
    }

    @Test
    void what_was_cut_off_is_made_after_the_next_command() throws Exception {
        assertThat(run("kill -KILL $$")).isEqualTo(WELL);
        assertThat(kept()).containsExactly("classes-7.8-0123abcd");

        run("");
        assertThat(archives().resolve("scenarios.jsa")).hasContent("archive");
    }

    @Test
    void a_java_that_makes_none_is_asked_once() throws Exception {
        Path asked = directory.resolve("asked");
        for (int command = 0; command < 2; command++) {
            assertThat(run("echo >>'" + asked + "'; exit 1")).isEqualTo(WELL);
        }
        assertThat(minos.javaWords()).noneMatch(word -> word.startsWith("-XX:SharedArchiveFile="));
        assertThat(asked).hasContent("\n");
    }

    @Test
    void no_place_for_them_is_no_error() throws Exception {
        ProcessBuilder launcher = minos.launcher("exit 100", "scenarios");
        launcher.environment().remove("CI");
        launcher.environment()
                .put(
                        "XDG_CACHE_HOME",
                        Files.createFile(directory.resolve("no directory")).toString());

        assertThat(MadeUpCheckout.end(launcher.start())).isEqualTo(WELL);
    }
}
