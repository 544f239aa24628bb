package io.minos.checker.rule.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks {@code bank} and {@code counter} at each level, with and without losses. */
class LedgerJudgeTest {
    private static final String FORK =
            "9 open wxyz 4; 0 move wx 1; 1 move yz 1; 2 sees wxyz 3 5 4 4; 3 sees wxyz 4 4 3 5";

    private static CheckResult checked(String level, boolean durable, String line) {
        return new LedgerHistory(level, durable).with(line).checked();
    }

    @ParameterizedTest
    @CsvSource({
        "linearizable, sequential, out-of-bounds, 0 add c 1; 1 read c 0",
        "read-your-writes, eventual, out-of-bounds, 0 add c 1; 0 read c 0",
        "sequential, read-your-writes, non-monotonic-read, 0 add c 1; 1 read c 1; 1 read c 0",
        "sequential, read-your-writes, unordered-sums, 0 add c 1; 0 add c 2; 1 read c 2",
        "sequential, read-your-writes, unordered-sums, 0 add c 1; 1 add c 2; 2 read c 1; 3 read c 2",
        "sequential, read-your-writes, unordered-sums, 0 add c 1; 0 add d 1; 1 read d 1; 1 read c 0",
        "strong-snapshot-isolation, serializable, wrong-refusal, 0 open xy 4; 0 move yx 1; 1 refused xy 5",
        "strong-session-serializable, serializable, out-of-bounds, 9 open xy 4; 0 move xy 3; 0 sees xy 4 4",
        "strong-session-snapshot-isolation, snapshot-isolation, missing-account, 0 open xy 4; 0 sees xy",
        "snapshot-isolation, parallel-snapshot-isolation, unordered-sums, " + FORK,
        "consistent-view, update-atomic, wrong-total, 9 open xyz 4; 0 move xy 1; 1 move yz 5; 2 sees xyz 4 0 9",
        "update-atomic, cursor-stability, fractured-balances, 9 open xy 4; 0 move xy 1; 1 sees xy 3 4"
    })
    void a_level_forbids_what_the_next_weaker_one_allows(String level, String weaker, String kind, String line) {
        assertThat(checked(level, true, line).anomalies()).isNotEmpty().allSatisfy(anomaly -> {
            assertThat(anomaly.kind()).isEqualTo(kind);
            assertThat(anomaly.operations()).hasSizeBetween(1, 4);
        });
        assertThat(checked(weaker, true, line).anomalies()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "overdrawn, 9 open xy 4; 0 move xy 5; 1 move yx 5",
        "unordered-sums, 9 open xy 4; 0 move xy 3; 1 move xy 3; 2 move yx 4"
    })
    void no_level_allows_an_overdraft_although_no_read_shows_it(String kind, String line) {
        assertThat(checked("cursor-stability", true, line).anomalies())
                .extracting(Anomaly::kind)
                .containsExactly(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "linearizable, 0 add c 1; 0 add c 2; fault; 0 read c 2, add 1 to c",
        "linearizable, fault; 0 add c 1; settle; 0 read c 0, add 1 to c",
        "sequential, 0 add c 3?; 1 read c 3; fault; 1 read c 0, add 3 to c",
        "eventual, 0 add c 1; 0 add c 2; fault; settle; 1 read c 1, add 2 to c",
        "strict-serializable, 0 open xy 4; fault; 0 sees xy, open x",
        "strict-serializable, 0 open xyz 4; 0 move xy 3; 0 move yz 7; fault; 0 sees xyz 4 -3 11, 3 from x to y",
        "serializable, 0 open xy 4; 0 move xy 3; fault; 0 move xy 2; settle; 1 sees xy 2 6, transfer 3 from x to y"
    })
    void a_history_that_only_a_loss_explains_lists_the_lost_write(String level, String line, String lost) {
        CheckResult result = checked(level, false, line);

        assertThat(result.anomalies()).isEmpty();
        assertThat(result.facts()).containsEntry(Ruling.LOST_WRITE_COUNT, 1);
        assertThat(String.valueOf(result.facts().get(Ruling.LOST_WRITES))).contains(lost);
        assertThat(checked(level, true, line).verdict()).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource({
        "eventual, wrong-sum, 0 add c 1; settle; 1 read c 0",
        "linearizable, out-of-bounds, fault; settle; 0 add c 1; 0 read c 0",
        "linearizable, nonlinearizable, 0 add c 2; fault; 0 read c 1",
        "linearizable, nonlinearizable, 0 add c 2; fault; 0 read c 0; 0 read c 2",
        "linearizable, nonlinearizable, 0 add c 2; fault; settle; 0 read c 2; 0 read c 0",
        "eventual, wrong-sum, 0 add c 2; fault; settle; 1 read c 2; 2 read c 0",
        "read-your-writes, wrong-sum, 0 add c 2; fault; 0 read c 0; settle; 1 read c 2",
        "strict-serializable, wrong-total, 0 open xy 4; 0 move xy 3; fault; 0 sees xy 4 7",
        "serializable, overdrawn, 0 open xy 4; fault; 0 move xy 5"
    })
    void a_fault_undoes_whole_writes_for_good_and_nothing_else(String level, String kind, String line) {
        assertThat(checked(level, false, line).anomalies())
                .extracting(Anomaly::kind)
                .containsExactly(kind);
    }

    @Test
    void a_final_read_sees_an_indeterminate_transfer_that_precedes_an_acknowledged_one_in_every_account() {
        String line = "9 open xyz 3; 2 move zx 1?; 5 move zx 2; 5 move yz 3; settle; 7 sees xyz 5 0 3";
        assertThat(checked("update-atomic", true, line).anomalies()).isNotEmpty();
    }

    @Test
    void a_loss_after_the_last_window_is_found_although_the_search_gives_up() {
        String additions =
                IntStream.range(0, 60).mapToObj(i -> "0 add c " + (1 + i % 5)).collect(Collectors.joining("; "));
        String line = additions + "; fault; settle; 0 read c 90; 0 add c 5; 0 read c 95; 1 read c 90";
        assertThat(checked("linearizable", false, line).anomalies())
                .extracting(Anomaly::kind)
                .containsExactly("non-monotonic-read");
    }

    /** Clients 0 and 1 use two leaders at once, and the writes of the first leader are lost. */
    @Test
    void a_read_may_be_older_than_a_lost_write_that_comes_before_it_in_the_order() {
        String line = "fault; 1 add c 4; 1 read c 4; 0 add c 1; 0 read c 1; settle; 2 read c 4";

        assertThat(checked("sequential", false, line).anomalies()).isEmpty();
        assertThat(checked("sequential", false, line).facts()).containsEntry(Ruling.LOST_WRITE_COUNT, 1);
        assertThat(checked("sequential", false, "fault; 0 add c 4; 1 add c 1; 2 read c 3; 0 add c 2")
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_stale_read_is_not_reported_as_a_loss() {
        assertThat(checked("sequential", false, "0 add c 1; fault; 1 read c 0").facts())
                .doesNotContainKey(Ruling.LOST_WRITES);
    }

    @Test
    void a_loss_is_reported_although_the_search_gives_up() {
        CheckResult result = new SimulatedLedger(new LedgerHistory("linearizable", false), false, 13)
                .run(0, 0, 10)
                .checked(Budget.ofSteps(1, 1));

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.facts()).containsEntry(Ruling.LOST_WRITE_COUNT, 1);
    }

    @Test
    void amounts_that_exceed_64_bits_are_unknown() {
        CheckResult result = checked("linearizable", true, "0 add c " + Long.MAX_VALUE + "; 0 add c 1; 0 read c 0");

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("exceed 64 bits");
    }

    @ParameterizedTest
    @CsvSource({
        "linearizable, false, 30, 0, 0",
        "linearizable, false, 5, 0, 10",
        "sequential, false, 5, 8, 0",
        "read-your-writes, false, 5, 8, 10",
        "strict-serializable, true, 30, 0, 0",
        "strict-serializable, true, 5, 0, 10",
        "strong-session-serializable, true, 5, 8, 0",
        "cursor-stability, true, 5, 8, 0"
    })
    void a_run_of_a_correct_store_is_proved(String level, boolean bank, int timeoutPercent, int lag, int lost) {
        CheckResult result = new SimulatedLedger(new LedgerHistory(level, lost == 0), bank, 13)
                .run(timeoutPercent, lag, lost)
                .checked();

        assertThat(result.facts()).as(result.reason()).containsEntry(Ruling.PASSED, Ruling.PROVED);
        assertThat(result.facts().containsKey(Ruling.LOST_WRITES)).isEqualTo(lost > 0);
    }

    @ParameterizedTest
    @CsvSource({
        "linearizable, false, 8, 0",
        "sequential, false, 0, 10",
        "strict-serializable, true, 8, 0",
        "serializable, true, 0, 10"
    })
    void a_run_with_forbidden_stale_reads_or_losses_is_invalid(String level, boolean bank, int lag, int lost) {
        assertThat(new SimulatedLedger(new LedgerHistory(level, true), bank, 13)
                        .run(2, lag, lost)
                        .checked()
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_read_that_finds_a_part_of_a_bank_needs_no_search() {
        assertThat(checked("parallel-snapshot-isolation", true, "0 open xy 4; 1 sees xy 4")
                        .anomalies())
                .singleElement()
                .extracting(Anomaly::summary)
                .asString()
                .contains("only some of the accounts");
    }
}
