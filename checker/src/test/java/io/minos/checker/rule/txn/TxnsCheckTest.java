package io.minos.checker.rule.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.TxnNotation;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TxnsCheckTest {
    private static CheckResult judged(String txns, String promised) {
        return new TxnsCheck("txns", TxnNotation.txns(txns), ConsistencyModel.named(promised))
                .check(History.of(List.of()), Budget.unlimited());
    }

    @ParameterizedTest(name = "{0} is {2} for {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "0 x=1 | 0 x=2 | 0 x?1; strict-serializable; INVALID",
                "0 x=1 | 0 x=2 | 0 x?1; sequential; INVALID",
                "0 x=1 | 0 x=2 | 0 x?1; serializable; VALID",
                "0 x=1 | 0 x=2 | 0 x?1; strong-session-snapshot-isolation; INVALID",
                "0 x=1 | 0 x=2 | 0 x?1; snapshot-isolation; VALID",
                "0 x=1 | 0 x=2 | 1 x?1; strong-snapshot-isolation; INVALID",
                "0 x=1 | 0 x=2 | 1 x?1; strong-session-snapshot-isolation; VALID",
                "(0 x?- y=1 | 1 y?- x=1 | 0) | 0 x?1 y?1; strong-snapshot-isolation; VALID",
                "0 x=1 | 0 x=2 | 1 x?1; strong-serializable; INVALID",
                "0 x=1 | 0 x=2 | 1 x?1; strong-session-serializable; VALID",
                "(0 x?[] y?[2] | 1 x+1 | 2 y+2 | 0); strict-serializable; INVALID",
                "(0 x?[] y?[2] | 1 x+1 | 2 y+2 | 0); serializable; VALID",
                "(0 x+1 y?[] | 1 y+1 x?[] | 0); serializable; INVALID",
                "(0 x+1 y?[] | 1 y+1 x?[] | 0); snapshot-isolation; VALID",
            })
    void a_history_is_held_against_what_its_store_promises(String txns, String promised, Verdict verdict) {
        CheckResult result = judged(txns, promised);
        assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
    }

    @Test
    void a_pass_is_a_proof_only_if_the_search_found_an_order() {
        var check = new TxnsCheck(
                "txns",
                TxnNotation.txns("0 x=1 | 1 x=2 | 2 x?1 | 0 a?- b=1 | 1 b?- a=1"),
                ConsistencyModel.SNAPSHOT_ISOLATION);
        CheckResult proved = check.check(History.of(List.of()), Budget.unlimited());
        assertThat(proved.facts()).containsEntry(Ruling.PASSED, Ruling.PROVED);
        assertThat(proved.reason()).contains("allows the observed G2-item");

        CheckResult withoutMemory =
                check.check(History.of(List.of()), Budget.unlimited().limited(1));
        assertThat(withoutMemory.facts()).containsEntry(Ruling.PASSED, Ruling.NO_ANOMALY_FOUND);
        assertThat(withoutMemory.reason()).doesNotContain("allows");
    }

    @Test
    void a_level_that_no_cycle_defines_is_unknown_without_an_order() {
        var check = new TxnsCheck("txns", TxnNotation.txns("0 x=1 | 1 x=2 | 2 x?1"), ConsistencyModel.PREFIX);
        CheckResult result = check.check(History.of(List.of()), Budget.ofSteps(1, 1));
        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_list_that_changes_around_an_own_append_is_shown_with_both_reads() {
        assertThat(judged("0 x+1 | 1 x?[] x+2 x?[1 2]", "read-atomic").reason())
                .isEqualTo("T1 read x as [], and then as [1 2], which its own appends do not explain.");
    }

    @Test
    void all_levels_at_once_have_the_verdicts_of_each_by_itself() {
        String txns = "0 x=1 | 1 y=1 | 2 x?1 y?- | 3 x?- y?1";
        Map<ConsistencyModel, CheckResult> levels =
                new TxnsCheck("txns", TxnNotation.txns(txns)).levels(History.of(List.of()), Budget.unlimited());
        assertThat(levels)
                .containsOnlyKeys(ConsistencyModel.values())
                .allSatisfy((level, result) -> assertThat(result.verdict())
                        .isEqualTo(judged(txns, level.toString()).verdict()));
        assertThat(levels.get(ConsistencyModel.CAUSAL).verdict()).isEqualTo(Verdict.VALID);
        assertThat(levels.get(ConsistencyModel.PREFIX).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void it_says_what_was_kept_and_what_was_not() {
        assertThat(judged("0 x=1 | 0 x=2 | 0 x?1", "strict-serializable").facts())
                .containsEntry(
                        "models",
                        "The store violated strong-session-parallel-snapshot-isolation; this does not rule out serializable, strong-read-committed.");
        assertThat(judged("0 x=1 | 0 x=2 | 1 x?1", "strict-serializable").facts())
                .containsEntry(
                        "models",
                        "The store violated strong-snapshot-isolation; this does not rule out strong-session-serializable, strong-read-committed.");
        assertThat(judged("(0 x+1 y?[] | 1 y+1 x?[] | 0)", "snapshot-isolation").reason())
                .isEqualTo("2 transactions, snapshot-isolation, which allows the observed G2-item");
    }
}
