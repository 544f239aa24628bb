package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Event;
import org.junit.jupiter.api.Test;

final class ProgressTest {
    @Test
    void what_is_unusual_is_said_from_then_on_whatever_the_faults() {
        var progress = new Progress();
        assertThat(progress.line()).endsWith("leader ?");
        progress.remark("aborted");
        progress.faults("kill of n1");
        assertThat(progress.line()).endsWith("kill of n1 (aborted)");
        progress.faults("");
        assertThat(progress.line()).endsWith("(aborted)");
    }

    @Test
    void a_terminal_is_told_in_words_what_the_run_is_doing() {
        var progress = new Progress();
        progress.because("waiting for n1");
        assertThat(progress.activity()).isEqualTo("starting the nodes (waiting for n1)");
        progress.phase("load");
        progress.faults("kill of n1");
        progress.completed(Event.Type.OK);
        assertThat(progress.activity()).isEqualTo("load, kill of n1: 1 ok, 0 fail, 0 info");
    }

    @Test
    void the_reason_for_a_phase_ends_with_it() {
        var progress = new Progress();
        progress.phase("overtime");
        progress.because("the load is longer than planned");
        assertThat(progress.line()).endsWith("(the load is longer than planned)");
        progress.phase("heal");
        assertThat(progress.line()).endsWith("leader ?");
    }
}
