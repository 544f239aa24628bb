package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.TxnNotation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cycles that a model allows can join thousands of transactions into one component, and must hide no other cycle. */
class LargeComponentTest {
    private static final int LENGTH = 3_000;

    /** Each transaction has a snapshot without its neighbours' appends, so each pair of them is a write skew. */
    private static String writeSkews() {
        StringJoiner line = new StringJoiner(" | ");
        for (int i = 2; i <= LENGTH; i++) {
            line.add("%d k%d?[%s] k%d?[] k%d?[] k%d+1".formatted(i, i - 2, i < 4 ? "" : "1", i - 1, i + 1, i));
        }
        return line.toString();
    }

    /** Two readers see the last two appends in opposite orders. */
    private static String longFork() {
        return " | 0 k%1$d?[1] k%2$d?[] | 1 k%1$d?[] k%2$d?[1]".formatted(LENGTH - 1, LENGTH);
    }

    private static CheckResult check(String line, ConsistencyModel model) {
        return new TxnsCheck("list-append", TxnNotation.txns(line), model)
                .check(History.of(List.of()), Budget.unlimited());
    }

    @Test
    void write_skews_alone_are_valid_under_snapshot_isolation() {
        assertThat(check(writeSkews(), ConsistencyModel.SNAPSHOT_ISOLATION).verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void a_long_fork_among_write_skews_violates_snapshot_isolation() {
        CheckResult result = check(writeSkews() + longFork(), ConsistencyModel.SNAPSHOT_ISOLATION);

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.anomalies()).extracting(Anomaly::kind).containsExactly("G-nonadjacent");
    }

    @Test
    @Tag("long")
    void an_order_decides_where_the_search_for_a_forbidden_cycle_gives_up() {
        // Each transaction is in a long fork. Only a search through all later ones shows that it is in no G-single.
        StringJoiner line = new StringJoiner(" | ");
        for (int i = 0; i < LENGTH; i++) {
            String before = i == 0 ? "" : "1";
            line.add("0 a%d?[%s] a%d+1".formatted(i, before, i + 1))
                    .add("1 b%d?[%s] b%d+1".formatted(i, before, i + 1));
            line.add("2 a%1$d?[1] b%2$d?[]".formatted(i + 1, 1)).add("3 b%1$d?[1] a%2$d?[]".formatted(i + 1, 1));
        }

        CheckResult result = check(line.toString(), ConsistencyModel.CONSISTENT_VIEW);

        assertThat(result.facts()).containsEntry(Ruling.PASSED, Ruling.PROVED);
        assertThat(check(line.toString(), ConsistencyModel.READ_COMMITTED).verdict())
                .isEqualTo(Verdict.VALID);
    }
}
