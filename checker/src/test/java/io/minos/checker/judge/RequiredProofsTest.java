package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RequiredProofsTest {
    private static final History ONE_WRITE = History.of(
            List.of(new Event(0, 0, "0", null, Event.Type.INVOKE, F.WRITE, new Action.Write("x", "1"), null, null)));
    private static final List<Check> CHECKS =
            List.of(new StatingCheck("proving", Ruling::proved), new StatingCheck("silent", ruling -> {}));

    private record StatingCheck(String name, Consumer<Ruling> statement) implements Check {
        @Override
        public CheckResult check(History history, Budget budget) {
            Ruling ruling = new Ruling(name, "A guarantee.", history);
            statement.accept(ruling);
            return ruling.result("it held");
        }
    }

    private static Judgement judge(String... proofs) {
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .requiringProofs(List.of(proofs))
                .judge(ONE_WRITE, CHECKS);
    }

    @Test
    void a_check_that_states_nothing_has_found_no_anomaly() {
        assertThat(judge().checks())
                .extracting(check -> check.facts().get(Ruling.PASSED))
                .containsExactly(Ruling.PROVED, Ruling.NO_ANOMALY_FOUND);
    }

    @Test
    void a_pass_without_a_required_proof_is_unknown() {
        assertThat(judge("proving").verdict()).isEqualTo(Verdict.VALID);
        assertThat(judge("silent").verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judge("silent").checks().get(1).facts()).doesNotContainKey(Ruling.PASSED);
    }

    @Test
    void a_required_proof_of_a_check_that_does_not_run_is_unknown() {
        assertThat(judge("absent").reason())
                .isEqualTo("absent: a proof is required, and the check did not run on this history");
    }
}
