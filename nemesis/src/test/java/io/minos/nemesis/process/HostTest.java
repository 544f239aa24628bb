package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostTest {
    private static final String[] HARD = {"a  b", "it's", "$HOME", "*", ""};
    private static final String EACH = "for word; do printf '<%s>' \"$word\"; done";
    private static final String SEEN = "<a  b><it's><$HOME><*><>";

    @Test
    void arguments_arrive_as_they_are() throws IOException {
        assertThat(Host.HERE.run(EACH, HARD)).isEqualTo(SEEN);
    }

    @Test
    void arguments_arrive_as_they_are_through_a_prefix_that_hands_words_on() throws IOException {
        Host host = Host.through(List.of("env", "X=1"));
        assertThat(host.parsesAgain()).isFalse();
        assertThat(host.run(EACH, HARD)).isEqualTo(SEEN);
    }

    @Test
    void arguments_arrive_as_they_are_through_a_prefix_with_a_shell_at_its_end_as_ssh_has() throws IOException {
        Host host = Host.through(List.of("sh", "-c", "exec sh -c \"$*\"", "ssh"));
        assertThat(host.parsesAgain()).isTrue();
        assertThat(host.run(EACH, HARD)).isEqualTo(SEEN);
    }

    @Test
    void a_prefix_that_leads_nowhere_is_a_complaint_with_its_words() {
        assertThatThrownBy(() -> Host.through(List.of("sh", "-c", "echo no route to n1; exit 255")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no route to n1");
    }

    /** Like kubectl and ssh on stderr, and like login and logout scripts on stdout. */
    private static List<String> noisy(String command) {
        return List.of("sh", "-c", """
                echo 'Defaulted container "etcd" out of: etcd, debug' >&2; printf 'ready\\nWelcome: 42'
                %s; status=$?
                echo 'Connection closed.' >&2; printf Goodbye; exit $status
                """.formatted(command), "noisy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"$@\"", "sh -c \"$*\""})
    void only_the_stdout_of_the_script_itself_is_returned(String command) throws IOException {
        Host host = Host.through(noisy(command));

        assertThat(host.run(EACH + "; echo warning >&2", HARD)).isEqualTo(SEEN);
        assertThat(host.run("exit 0")).isEmpty();
        Held held = Held.on(host, "echo one; echo warning >&2; echo ready; printf two", "");
        held.letGo();
        assertThat(held.said()).containsExactly("one", "ready", "two");
    }

    @Test
    void a_failure_is_one_line_with_both_streams_and_without_the_script() throws IOException {
        Host host = Host.through(noisy("\"$@\""));
        String script = "echo it is $((6 * 7))\necho cannot do it >&2\nexit 3";

        for (ThrowingCallable failing :
                List.<ThrowingCallable>of(() -> host.run(script), () -> Held.on(host, script, ""))) {
            assertThatThrownBy(failing)
                    .isInstanceOf(IOException.class)
                    .message()
                    .hasLineCount(1)
                    .contains("it is 42", "cannot do it")
                    .doesNotContain("6 * 7", "Welcome");
        }
    }

    @Test
    void a_prefix_that_hides_the_exit_status_or_runs_nothing_reports_no_success() {
        Host hiding = new Host(List.of("sh", "-c", "\"$@\"; exit 0", "hiding"), false);

        assertThatThrownBy(() -> hiding.run("exit 3")).hasMessageContaining("exit status 3");
        assertThatThrownBy(() -> new Host(List.of("true"), false).run("true")).hasMessageContaining("did not run");
        assertThatThrownBy(() -> Host.through(List.of("true"))).hasMessageContaining("did not run");
    }

    @Test
    void a_command_of_this_machine_returns_its_stdout_alone() throws IOException {
        assertThat(Exec.of("sh", "-c", "echo warning >&2; echo answer").output())
                .isEqualTo("answer");
    }

    @Test
    void a_directory_is_fetched_through_a_noisy_login(@TempDir Path directory) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("there")).resolve("wal"), "entries");

        Host.through(noisy("sh -c \"$*\"")).fetch(directory.resolve("there"), directory.resolve("here"));

        assertThat(directory.resolve("here/wal")).hasContent("entries");
        assertThatThrownBy(() -> Host.HERE.fetch(directory.resolve("missing"), directory.resolve("here")))
                .hasMessageContaining("missing");
    }

    @Test
    void an_image_without_a_shell_is_refused_with_a_remedy() {
        assertThatThrownBy(() -> Host.through(List.of("env", "LC_ALL=C", "env", "PATH=/nowhere")))
                .hasMessageContainingAll("No such file", "debug container");
        String runc = "exec: \"printf\": executable file not found in $PATH: unknown";
        assertThatThrownBy(() -> Host.through(List.of("sh", "-c", "echo \"$0\" >&2; exit 126", runc)))
                .hasMessageContaining("debug container");
        assertThatThrownBy(() -> Host.through(List.of("sh", "-c", "echo 'sh: 1: docker: not found' >&2; exit 127")))
                .hasMessageNotContaining("debug container");
    }
}
