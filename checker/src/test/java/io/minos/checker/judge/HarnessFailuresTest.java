package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Check;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What Minos itself does wrong is neither a pass nor a violation of the store. */
class HarnessFailuresTest {
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofMinutes(1));
    private static final Check CRASHING = new Check() {
        @Override
        public String name() {
            return "crashing";
        }

        @Override
        public CheckResult check(History history, Budget budget) {
            throw new IllegalStateException("a bug");
        }
    };

    private static Judgement judge(String line, Check... checks) {
        return JUDGE.judge(Notation.history(line), List.of(checks));
    }

    @Test
    void a_check_that_crashes_fails_the_run() {
        Judgement judgement = judge("0 w x 1 | 0 r x 1", new LinearizableRegister(), CRASHING);

        assertThat(judgement.exitCode()).isEqualTo(255);
        assertThat(judgement.harnessFailures()).singleElement().asString().contains("crashing", "a bug");
    }

    @Test
    void a_violation_stands_beside_a_failure() {
        Judgement judgement =
                judge("0 w x 1 | fault f1 command n1 | unhealed f1 | 0 r x 2", new LinearizableRegister(), CRASHING);

        assertThat(judgement.exitCode()).isEqualTo(1);
        assertThat(judgement.harnessFailures()).hasSize(2);
    }

    @Test
    void an_outage_under_a_fault_that_is_not_healed_exceeds_no_limit() {
        String line = "limits withoutSuccess=1000 | 0 w x 1 | fault f1 command n1 | +500 | %s | (0 w x 2 | +5000 | 0)";

        assertThat(judge(line.formatted("healed f1 true"), new AvailabilityCheck())
                        .verdict())
                .isEqualTo(Verdict.INVALID);
        Judgement unhealed = judge(line.formatted("unhealed f1"), new AvailabilityCheck());
        assertThat(unhealed.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(unhealed.exitCode()).isEqualTo(255);
    }

    @Test
    void a_member_that_lags_under_a_fault_that_is_not_healed_is_no_violation() {
        String line = "nodes n1 n2 | 0 w x 1 @2 | fault f1 partition n2 | 0 w x 2 @3 | %s | phase final | +20000"
                + " | 0 sfinal x x=2~3 @3 | 1:n2 sfinal x x=1~2 @2";

        assertThat(judge(line.formatted("healed f1 true"), new Convergence()).verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(judge(line.formatted("unhealed f1"), new Convergence()).verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void an_unconfirmed_heal_fails_only_a_run_whose_violation_it_may_explain() {
        String line = "nodes n1 n2 | 0 w x 1 @2 | fault f1 command n2 | 0 w x 2 @3 | unconfirmed f1 | phase final"
                + " | +20000 | 0 sfinal x x=2~3 @3 | 1:n2 sfinal x ";

        assertThat(judge(line + "x=2~3 @3", new Convergence()).exitCode()).isZero();
        assertThat(judge(line + "x=1~2 @2", new Convergence()).exitCode()).isEqualTo(255);
        assertThat(judge(line + "x=2~3 @3 | 0 r x 7~4 @4", new LinearizableRegister())
                        .exitCode())
                .isEqualTo(1);
    }

    @Test
    void a_node_that_was_started_and_does_not_come_up_is_no_failure_of_minos() {
        String line = "0 w x 1 | fault f1 %s n1 | node n1 started | unhealed f1";

        assertThat(judge(line.formatted("kill"), new LinearizableRegister()).harnessFailures())
                .isEmpty();
        assertThat(judge(line.formatted("command"), new LinearizableRegister()).harnessFailures())
                .hasSize(1);
    }

    @Test
    void a_run_whose_faults_were_all_skipped_is_no_pass() {
        Judgement judgement =
                JUDGE.judgeRun(Notation.history("facts faultsLeftOut=kill | 0 w x 1 | 0 r x 1"), CheckContext.NONE);

        assertThat(judgement.checks())
                .filteredOn(check -> check.check().equals("faults"))
                .singleElement()
                .satisfies(check -> assertThat(check.verdict()).isEqualTo(Verdict.UNKNOWN));
    }

    @Test
    void a_response_that_does_not_fit_its_request_is_a_violation() {
        String line = "0 w x 1 | 0 r x 1 | 1? w x 2 #";

        assertThat(judge(line + "malformed-response", new Responses()).verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(judge(line + "timeout", new Responses()).verdict()).isEqualTo(Verdict.VALID);
    }
}
