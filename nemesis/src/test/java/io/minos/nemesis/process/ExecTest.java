package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ExecTest {
    /** {@code sh -c SCRIPT QUESTION}: the question is the script's name for itself. */
    private static String answer(String script) {
        return Exec.answer(List.of("sh", "-c", script), "--version");
    }

    @Test
    void what_a_program_says_is_its_answer_however_much_it_is() {
        assertThat(answer("echo $0; echo error >&2; exit 3")).isEqualTo("--version\nerror\n");
        assertThat(answer("i=0; while [ $i -lt 9000 ]; do echo 0123456789; i=$((i+1)); done"))
                .hasSize(99_000);
    }

    @Test
    @Tag("long")
    void one_that_goes_on_in_the_background_or_never_ends_is_ended() {
        String background = answer("sleep 300 & echo $!");
        String hanging = answer("sleep 300 & echo $!; wait");

        assertThat(List.of(background.strip(), hanging.strip()))
                .allSatisfy(pid -> assertThat(ProcFs.alive(Long.parseLong(pid))).isFalse());
    }

    @Test
    void a_program_that_cannot_be_started_says_nothing_of_itself() {
        assertThat(Exec.answer(List.of("/no/such/etcd"), "--version")).doesNotContain("etcd Version:");
    }

    @Test
    void a_tied_command_keeps_its_streams_apart_and_a_failure_has_its_last_words() throws IOException {
        assertThat(Exec.of("sh", "-c", "echo warning >&2; cat")
                        .reading("answer")
                        .tied()
                        .complete())
                .isEqualTo(new Exec.Result("answer", "warning\n", OptionalInt.of(0)));
        assertThatThrownBy(Exec.of("sh", "-c", "echo no disk >&2; exit 3")
                        .named("the copy")
                        .tied()::output)
                .hasMessage("the copy failed with status 3: no disk");
    }

    @Test
    void the_failure_of_an_engine_never_quotes_its_output() {
        assertThatThrownBy(Exec.of("sh", "-c", "echo s3cret; exit 3")
                        .named("config")
                        .asEngineClient()::output)
                .hasMessage("config failed: exit status 3");
    }
}
