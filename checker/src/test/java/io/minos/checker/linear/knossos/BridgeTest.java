package io.minos.checker.linear.knossos;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.linear.knossos.Knossos.Algorithm;
import io.minos.checker.model.Register;
import io.minos.checker.model.Register.Action;
import io.minos.checker.model.Span;
import java.io.File;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs {@code bridge.clj} in real Clojure. Knossos is not on Maven Central, so a naive search stands in for it, behind
 * the functions and protocols that the bridge calls. {@link KnossosTest} needs Knossos itself.
 */
@Timeout(120)
class BridgeTest {
    private static final Register REGISTER = new Register("x");
    private static final int HISTORIES = 200;

    private static Knossos knossos;

    @BeforeAll
    static void load() {
        knossos = Knossos.load("target/clojure/*" + File.pathSeparator + "src/test/testdata/stand-in", Algorithm.WGL);
    }

    @Test
    void small_histories_are_judged_as_our_own_engine_judges_them() {
        var random = new SplittableRandom(5);
        int invalid = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Span<Action>> spans = KnossosTest.history(random);
            Finding ours = new Wgl().check(spans, REGISTER, Budget.unlimited());
            assertThat(knossos.check(spans, REGISTER, Budget.unlimited()))
                    .as("%s", spans)
                    .isInstanceOf(ours.getClass());
            invalid += ours instanceof Finding.NotLinearizable ? 1 : 0;
        }
        assertThat(invalid).as("both verdicts occur").isBetween(HISTORIES / 5, HISTORIES * 4 / 5);
    }

    @Test
    void the_operation_that_fits_no_order_is_named() {
        List<Span<Action>> spans = List.of(
                new Span<>(0, 0, 1, new Action.Write("a", null)),
                new Span<>(1, 2, 3, new Action.Cas("a", "c", false, null)));

        Finding finding = knossos.check(spans, REGISTER, Budget.unlimited());

        assertThat(((Finding.NotLinearizable) finding).blocked())
                .extracting(Finding.Blocked::id)
                .containsExactly(1L);
    }

    @Test
    void a_search_that_exceeds_its_budget_is_aborted() {
        var budget = new Budget(System::nanoTime, 100_000_000, Long.MAX_VALUE);

        assertThat(knossos.check(KnossosTest.endless(), REGISTER, budget)).isInstanceOf(Finding.Undecided.class);
    }

    /** A hunt interrupts its run at the time limit. */
    @Test
    void an_interrupt_ends_the_wait_and_reaches_the_caller() {
        Thread.currentThread().interrupt();

        Finding finding = knossos.check(KnossosTest.endless(), REGISTER, Budget.unlimited());

        assertThat(Thread.interrupted()).isTrue();
        assertThat(finding).isInstanceOf(Finding.Undecided.class);
    }
}
