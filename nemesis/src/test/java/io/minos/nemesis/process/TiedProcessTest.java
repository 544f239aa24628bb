package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.threads.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class TiedProcessTest {
    @Test
    void a_daemon_ends_with_the_process_that_started_it_and_not_with_another() throws Exception {
        TiedProcess process =
                TiedProcess.start(new ProcessBuilder("sh", "-c", "(setsid env -i sleep 60 & echo $!); exec sleep 60"));
        TiedProcess bystander = TiedProcess.start(new ProcessBuilder("sleep", "60"));
        try {
            long daemon = Long.parseLong(process.root().inputReader().readLine());
            while (!ProcFs.describe(daemon).startsWith("sleep")) {
                Waits.sleepBriefly();
            }

            assertThat(TiedProcess.start(new ProcessBuilder("sleep", "60")).end())
                    .isEmpty();
            assertThat(ProcessTable.now().tree(process.root().pid()))
                    .containsExactly(process.root().pid(), daemon);
            assertThat(process.end()).containsExactly("sleep (pid " + daemon + ")");
            assertThat(ProcFs.alive(daemon)).isFalse();
            assertThat(bystander.root().isAlive()).isTrue();
        } finally {
            process.end();
            bystander.end();
        }
    }

    @Test
    void a_child_that_left_the_session_and_cleared_its_environment_ends_too() throws Exception {
        TiedProcess process = TiedProcess.start(
                new ProcessBuilder("sh", "-c", "setsid env -i sh -c 'echo $$; exec sleep 60' & wait"));
        long child = Long.parseLong(process.root().inputReader().readLine());
        try {
            process.end();

            while (ProcFs.alive(child)) {
                Waits.sleepBriefly(); // The test's timeout is the deadline.
            }
            assertThat(process.root().waitFor()).isNotZero();
        } finally {
            ProcessHandle.of(child).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void a_daemon_that_keeps_changing_its_pid_does_not_get_away(@TempDir Path directory) throws Exception {
        String hop = "open F, '>', 'lock'; flock F, 2; syswrite STDOUT, qq(\\n); my $end = time + 20;"
                + " fork && exit while time < $end";
        TiedProcess process =
                TiedProcess.start(new ProcessBuilder("sh", "-c", "(setsid perl -e \"$0\" &); exec sleep 60", hop)
                        .directory(directory.toFile()));
        process.root().inputReader().readLine();
        List<String> lock = List.of("perl", "-e", "open F, shift; exit !flock F, 6", directory + "/lock");
        assertThat(Exec.ask(lock, Duration.ofSeconds(10)).succeeded()).isFalse();

        process.end();

        assertThat(Exec.ask(lock, Duration.ofSeconds(10)).succeeded()).isTrue();
    }

    @Test
    void the_daemon_of_a_container_engine_goes_free() throws Exception {
        // The daemon reports once it has left the session, and the substitution ends when it has closed its output.
        long daemon = Long.parseLong(Exec.of("sh", "-c", "echo $(setsid sh -c 'echo $$; exec sleep 60 >&-' &)")
                .asEngineClient()
                .output());
        try {
            assertThat(ProcFs.alive(daemon)).isTrue();
        } finally {
            ProcessHandle.of(daemon).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void the_command_has_its_own_pid_environment_and_errors(@TempDir Path directory) throws Exception {
        Path errors = Files.writeString(directory.resolve("errors"), "earlier\n");
        var builder = new ProcessBuilder("sh", "-c", "echo $$ $PERL5OPT $HOME; echo wrong >&2; exit 3")
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
        builder.environment().putAll(Map.of("PERL5OPT", "-MNo::Such", "LC_ALL", "no_SUCH"));
        builder.environment().remove("HOME");
        TiedProcess process = TiedProcess.start(builder);

        assertThat(process.root().inputReader().readLine())
                .isEqualTo(process.root().pid() + " -MNo::Such");
        assertThat(process.root().waitFor()).isEqualTo(3);
        assertThat(process.end()).isEmpty();
        assertThat(Files.readString(errors))
                .startsWith("earlier\n")
                .endsWith("wrong\n")
                .doesNotContain("perl");
    }

    @Test
    void a_command_that_does_not_exist_ends_with_127_and_one_line() {
        assertThat(Exec.ask(List.of("no-such-command"), Duration.ofSeconds(20)))
                .isEqualTo(new Exec.Result(
                        "minos: cannot run no-such-command: No such file or directory\n", "", OptionalInt.of(127)));
    }
}
