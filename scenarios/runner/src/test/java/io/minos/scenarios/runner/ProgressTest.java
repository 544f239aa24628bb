package io.minos.scenarios.runner;

import static org.assertj.core.api.Assertions.assertThat;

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
    void the_reason_for_a_phase_ends_with_it() {
        var progress = new Progress();
        progress.phase("overtime");
        progress.because("the load is longer than planned");
        assertThat(progress.line()).endsWith("(the load is longer than planned)");
        progress.phase("heal");
        assertThat(progress.line()).endsWith("leader ?");
    }
}
