package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line as a JVM of its own, with and without a launcher beside it. */
@Timeout(90)
class LauncherProcessTest {
    private static final String CONTRADICTION = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 2}
            """;

    @TempDir
    Path directory;

    private static ProcessBuilder main(List<String> flags, String... arguments) {
        List<String> words = new ArrayList<>(JavaCommand.of("-XX:TieredStopAtLevel=1", "-Xshare:auto"));
        words.addAll(flags);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words).redirectErrorStream(true);
    }

    @Test
    void a_verdict_has_a_code_of_its_own_for_the_launcher_and_the_usual_one_without() throws Exception {
        String file = Files.writeString(directory.resolve("history.edn"), CONTRADICTION)
                .toString();
        Process translated = main(
                        List.of("-Dminos.launcher=" + ProcessHandle.current().pid()),
                        "check",
                        file,
                        "--model",
                        "register")
                .start();
        Process direct = main(List.of(), "check", file, "--model", "register").start();

        assertThat(MadeUpCheckout.end(translated).code()).isEqualTo(101);
        assertThat(MadeUpCheckout.end(direct).code()).isEqualTo(1);
    }

    @Test
    void a_pass_of_another_tools_history_sets_up_no_data_binding() throws Exception {
        Path file = Files.writeString(directory.resolve("history.edn"), CONTRADICTION.replace(":value 2", ":value 1"));
        Path loaded = directory.resolve("loaded");

        Process check = main(
                        List.of("-Xlog:class+load:file=" + loaded), "check", file.toString(), "--model", "register")
                .start();

        assertThat(MadeUpCheckout.end(check).code()).isZero();
        assertThat(Files.readAllLines(loaded)).isNotEmpty().noneMatch(line -> line.contains("BeanSerializerFactory"));
    }

    @Test
    void who_serves_pages_is_ended_by_a_signal_and_that_is_success() throws Exception {
        Process server = main(
                        List.of("-Dminos.launcher=" + ProcessHandle.current().pid()),
                        "serve",
                        directory.toString(),
                        "--port",
                        "0")
                .start();
        try (var said = server.inputReader()) {
            assertThat(said.readLine()).matches("http://127\\.0\\.0\\.1:\\d+/");
            assertThat(said.readLine()).startsWith("0 checked runs in ");

            server.destroy();

            assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(server.exitValue()).isEqualTo(100);
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void the_command_line_ends_in_order_after_its_launcher() throws Exception {
        Process launcher = new ProcessBuilder("sleep", "60").start();
        Process orphan = main(
                        List.of("-Dminos.launcher=" + launcher.pid()),
                        "sim",
                        "smoke",
                        "--until-failure",
                        "--jobs",
                        "1",
                        "--seconds-simulated",
                        "2")
                .start();
        try (var said = orphan.inputReader()) {
            assertThat(said.readLine()).startsWith("SEEDS=");
            assertThat(orphan.isAlive()).isTrue();

            launcher.destroyForcibly();

            assertThat(orphan.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(orphan.exitValue()).isEqualTo(Cli.HARNESS_FAILED);
            assertThat(said.lines()).anyMatch(line -> line.startsWith("interrupted; "));
        } finally {
            launcher.destroyForcibly();
            orphan.destroyForcibly();
        }
    }
}
