package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code minos}: how it ends, whatever happens to the JVM that it started. */
@Timeout(60)
class LauncherTest {
    @TempDir
    static Path directory;

    private static MadeUpCheckout checkout;

    @BeforeAll
    static void build() throws Exception {
        checkout = MadeUpCheckout.in(directory.resolve("a checkout für tests"));
        assertThat(checkout.run("", "build").code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "101, 1", "102, 2", "254, 254", "255, 255"})
    void what_the_command_line_means_is_how_the_launcher_ends_and_it_adds_no_word(int java, int launcher)
            throws Exception {
        assertThat(checkout.run("exit " + java, "run")).isEqualTo(new Ended(launcher, "", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "0, without a verdict",
        "1, Java did not start",
        "2, without a verdict",
        "3, out of memory: give Java more",
        "134, without a verdict",
        "137, Java was killed",
        "143, ended by SIGTERM"
    })
    void what_a_jvm_ends_with_by_itself_is_no_verdict(int java, String reason) throws Exception {
        Ended ended = checkout.run("exit " + java, "check", "history.edn");

        assertThat(ended.code()).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(ended.err()).startsWith("minos: ").contains(reason).hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM", "HUP"})
    void a_signal_is_handed_on_and_what_java_then_means_still_counts(String signal) throws Exception {
        assertThat(signalled(signal, "trap 'exit 102' " + signal + "; echo ready; read -r _"))
                .isEqualTo(new Ended(2, "", ""));
        assertThat(signalled(signal, "echo ready; exec sleep 20"))
                .isEqualTo(new Ended(Cli.HARNESS_FAILED, "", "minos: ended by SIG" + signal + "\n"));
    }

    private static Ended signalled(String signal, String javaDoes) throws Exception {
        Process launcher = checkout.launcher(javaDoes, "run").start();
        BufferedReader said = launcher.inputReader();
        assertThat(said.readLine()).isEqualTo("ready");
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + launcher.pid())
                        .start()
                        .waitFor(20, TimeUnit.SECONDS))
                .isTrue();
        return MadeUpCheckout.end(launcher);
    }

    @Test
    void the_help_of_a_command_is_that_commands_own() throws Exception {
        assertThat(checkout.run("exit 100", "help", "sim", "mutants").code()).isZero();
        assertThat(checkout.javaWords()).endsWith("sim", "mutants", "--help");
    }

    @Test
    void a_limit_on_open_files_under_which_java_cannot_start_is_named() throws Exception {
        ProcessBuilder launcher = checkout.launcher("exit 100", "run");
        launcher.command().addAll(0, List.of("sh", "-c", "ulimit -n 64; exec \"$@\"", "-"));

        assertThat(MadeUpCheckout.end(launcher.start()))
                .isEqualTo(new Ended(
                        Cli.HARNESS_FAILED,
                        "",
                        "minos: too few file descriptors: the limit on open files (ulimit -n) is 64;"
                                + " raise it to 1024 or more\n"));
    }

    @Test
    void java_has_the_launchers_input() throws Exception {
        Process launcher = checkout.launcher("read -r line; echo \"$line\"; exit 100", "check", "/dev/stdin")
                .start();
        try (var input = launcher.outputWriter()) {
            input.write("a history\n");
        }
        assertThat(MadeUpCheckout.end(launcher)).isEqualTo(new Ended(0, "a history\n", ""));
    }

    @Test
    void a_node_becomes_java_and_ends_as_it_does() throws Exception {
        Process launcher = checkout.launcher("echo $$; exit 1", "node").start();
        Ended ended = MadeUpCheckout.end(launcher);

        assertThat(ended).isEqualTo(new Ended(1, launcher.pid() + "\n", ""));
    }

    @Test
    void a_working_directory_that_was_deleted_is_no_verdict() throws Exception {
        Process launcher = checkout.launcher("exit 101")
                .command(
                        "bash",
                        "-c",
                        "mkdir gone && cd gone && rmdir ../gone && exec \"$0\" run",
                        checkout.home().resolve("minos").toString())
                .start();
        Ended ended = MadeUpCheckout.end(launcher);

        assertThat(ended.code()).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(ended.err()).endsWith("minos: the working directory was deleted: change to one that exists\n");
    }

    @Test
    void a_checkout_that_cannot_be_built_is_no_verdict() throws Exception {
        MadeUpCheckout unwritable = MadeUpCheckout.in(directory.resolve("unwritable"));
        Files.writeString(unwritable.home().resolve("target"), "where the build wants to write");
        Ended ended = unwritable.run("exit 101", "run");
        assertThat(ended.code()).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(ended.err())
                .contains("nothing can be written to " + unwritable.home().resolve("target") + " (File exists)")
                .hasLineCount(1);

        MadeUpCheckout broken = MadeUpCheckout.in(directory.resolve("broken"));
        Files.writeString(broken.home().resolve("bin/mvn"), "#!/bin/sh\nexit 1\n");
        assertThat(broken.run("exit 101", "run").code()).isEqualTo(Cli.HARNESS_FAILED);
        assertThat(broken.run("exit 101", "test").code()).isEqualTo(Cli.HARNESS_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "build"})
    void help_builds_and_installs_nothing(String command) throws Exception {
        MadeUpCheckout fresh = MadeUpCheckout.in(directory.resolve("fresh " + command));
        Ended ended = fresh.run("exit 101", command, "--help");
        assertThat(ended.code()).isZero();
        assertThat(ended.out()).startsWith("Usage: ./minos build").contains("Examples:");
        assertThat(fresh.builds()).isEmpty();
    }

    @Test
    void what_fails_in_the_launcher_itself_is_no_verdict() throws Exception {
        Process launcher = checkout.launcher("")
                .command("bash", "-c", "exec ./minos --version >/dev/full")
                .start();

        assertThat(MadeUpCheckout.end(launcher).code()).isEqualTo(Cli.HARNESS_FAILED);
    }
}
