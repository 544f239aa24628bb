package io.minos.junit;

import static io.minos.junit.VerdictAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.junit.port.Judged;
import io.minos.junit.port.Judged.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class VerdictAssertTest {
    private static final String TEXT = "the counterexample";

    private static Verdict verdict(Outcome outcome, boolean unknownAllowed) {
        var verdict = new Verdict(unknownAllowed);
        verdict.settle(new Judged(outcome, TEXT, 7, Optional.empty()));
        return verdict;
    }

    @Test
    void a_store_that_kept_its_promises_passes_and_one_that_broke_one_fails_with_the_counterexample() {
        assertThat(verdict(Outcome.VALID, false)).isValid();
        assertThat(verdict(Outcome.INVALID, false)).isInvalid();

        assertThatThrownBy(() -> assertThat(verdict(Outcome.INVALID, true)).isValid())
                .isInstanceOf(AssertionFailedError.class)
                .hasMessage(TEXT);
        assertThatThrownBy(() -> assertThat(verdict(Outcome.VALID, true)).isInvalid())
                .isInstanceOf(AssertionFailedError.class);
    }

    @Test
    void what_could_not_be_judged_never_passes_and_is_skipped_where_that_is_allowed() {
        assertThatThrownBy(() -> assertThat(verdict(Outcome.UNKNOWN, false)).isValid())
                .isInstanceOf(UndecidedException.class)
                .hasMessage(TEXT);
        assertThatThrownBy(() -> assertThat(verdict(Outcome.UNKNOWN, false)).isInvalid())
                .isInstanceOf(UndecidedException.class);
        assertThatThrownBy(() -> assertThat(verdict(Outcome.UNKNOWN, true)).isValid())
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void an_accepted_finding_is_nothing_new_and_hides_no_doubt() {
        assertThat(invalid(Outcome.VALID)).isInvalid().hasNothingNew();

        assertThatThrownBy(() -> assertThat(invalid(Outcome.VALID)).isValid()).hasMessageContaining("hasNothingNew()");
        assertThatThrownBy(() -> assertThat(invalid(Outcome.INVALID)).hasNothingNew())
                .isInstanceOf(AssertionFailedError.class);
        assertThatThrownBy(() -> assertThat(invalid(Outcome.UNKNOWN)).hasNothingNew())
                .isInstanceOf(UndecidedException.class);
    }

    private static Verdict invalid(Outcome withoutAccepted) {
        var verdict = new Verdict(false);
        verdict.settle(new Judged(Outcome.INVALID, TEXT, 7, Optional.empty(), withoutAccepted));
        return verdict;
    }
}
