package io.minos.scenarios.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.ProcFs;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuestionTest {
    /** {@code sh -c SCRIPT QUESTION}: the question is the script's name for itself. */
    private static String answer(String script) {
        return Question.answer(List.of("sh", "-c", script), "--version");
    }

    @Test
    void what_a_program_says_is_its_answer_however_much_it_is() {
        assertThat(answer("echo $0; echo error >&2; exit 3")).isEqualTo("--version\nerror\n");
        assertThat(answer("i=0; while [ $i -lt 9000 ]; do echo 0123456789; i=$((i+1)); done")).hasSize(99_000);
    }

    @Test
    @Tag("long")
    void one_that_goes_on_in_the_background_or_never_ends_is_ended() {
        String background = answer("sleep 300 & echo $!");
        String hanging = answer("sleep 300 & echo $!; wait");

        assertThat(List.of(background.strip(), hanging.strip())).allSatisfy(pid -> assertThat(ProcFs.alive(Long.parseLong(pid))).isFalse());
    }

    @Test
    void a_program_that_cannot_be_started_says_nothing_of_itself() {
        assertThat(Question.answer(List.of("/no/such/etcd"), "--version")).doesNotContain("etcd Version:");
    }
}
