package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these histories {@code +a1} inserts the row a=1, and {@code 05:a1,b2} selects 0..5 and finds two rows. */
class PredicateHistoriesTest extends OwnClientFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serializable       | 05: +a1; 05: +b2          | a1,b2 | G2
            serializable       | 05: +a1; 05: +b6          | a1,b6 |
            repeatable-read    | 05: +a1; 05: +b2          | a1,b2 |
            snapshot-isolation | 05: +a1; 05: +b2          | a1,b2 |
            snapshot-isolation | 05: 19:a1; +a1            | a1    | PMP
            consistent-view    | 05: 19:a1; +a1            | a1    | PMP
            repeatable-read    | 05: 19:a1; +a1            | a1    |
            repeatable-read    | 05:a1 19:; +a1            | a1    | PMP
            snapshot-isolation | 05: 69:b7; +a1 +b7        | a1,b7 | G-single
            read-committed     | +a1 05:                   | a1    | internal
            read-committed     | fail +a1; 05:a1           | ''    | G1a
            read-uncommitted   | fail +a1; 05:a1           | ''    |
            read-uncommitted   | fail +a1                  | a1    | not-rolled-back
            read-uncommitted   | +a1; +b2                  | ''    | lost lost
            read-uncommitted   | 05:a1                     | ''    | garbage-read
            read-uncommitted   | +a7; 05:a7                | a7    | other-key
            read-uncommitted   | +a1; 05:a1,a1             | a1    | duplicate
            serializable       | info +a1; info +b2; 05:a1 | a1    |
            """)
    void each_level_allows_only_its_anomalies(String level, String txns, String finalRows, String kinds) {
        play(level, txns);
        settle();
        concurrently("09:" + finalRows);

        assertThat(notValid())
                .allMatch(result -> result.verdict() == Verdict.INVALID)
                .flatMap(CheckResult::anomalies)
                .map(Anomaly::kind)
                .containsExactly(kinds == null ? new String[0] : kinds.split(" "));
    }

    @Test
    void an_anomaly_is_worded_as_selects_and_inserts() {
        play("serializable", "05: +a1; 05: +b2");

        assertOnly("predicate", Verdict.INVALID, "T1 missed g/b=2 in a select before T2 inserted g/b=2");
        assertThat(notValid().get(0).anomalies().get(0).steps().get(0)).contains("[select 0..5 → {}, insert a=1]");
    }

    @Test
    void a_pass_needs_transactions_and_final_reads() {
        concurrently("+a1 05:a1");
        assertOnly("predicate", Verdict.UNKNOWN, "only 1 inserting transaction");
        play("serializable", "+b1");
        assertOnly("predicate", Verdict.UNKNOWN, "a lost insert would not show");
    }

    @Test
    void a_row_that_is_inserted_twice_leaves_the_verdict_unknown() {
        play("strict-serializable", "+a1; +a7");
        assertOnly("predicate", Verdict.UNKNOWN, "g/a was inserted twice");
    }

    @Test
    void a_statement_must_be_an_insert_or_a_select() {
        ok("predicate-txn", "'group':'g/','ops':[{}]", ",'results':[]");
        assertThatThrownBy(this::notValid).isInstanceOf(HarnessFailure.class).hasMessageContaining("either");
    }

    /** Begins with enough evidence on another group, which it reads again at the end if there is a final read. */
    private void play(String level, String txns) {
        guarantee("linearizable", level);
        for (int i = 0; i < 10; i++) {
            ok(
                    "predicate-txn",
                    "'group':'e/','ops':[{'select':{'min':1,'max':1}},{'insert':" + evidence(i) + "}]",
                    ",'results':[{'rows':[]}]");
        }
        concurrently(txns.split("; "));
    }

    @Override
    void settle() {
        super.settle();
        ok(
                "predicate-txn",
                "'group':'e/','ops':[{'select':{'min':0,'max':0}}]",
                ",'results':[{'rows':"
                        + IntStream.range(0, 10).mapToObj(this::evidence).toList() + "}]");
    }

    private String evidence(int i) {
        return "{'key':'e/" + i + "','number':0}";
    }

    private void concurrently(String... txns) {
        int first = process;
        for (boolean invoking : List.of(true, false)) {
            process = first;
            for (String txn : txns) {
                List<String> ops = new ArrayList<>();
                List<String> results = new ArrayList<>();
                for (String word : txn.split(" ", -1)) {
                    if (word.startsWith("+")) {
                        ops.add("{'insert':" + row(word.substring(1)) + "}");
                    } else if (word.contains(":")) {
                        ops.add("{'select':{'min':" + word.charAt(0) + ",'max':" + word.charAt(1) + "}}");
                        results.add("{'rows':"
                                + Stream.of(word.substring(3).split(","))
                                        .filter(row -> !row.isEmpty())
                                        .map(this::row)
                                        .toList()
                                + "}");
                    }
                }
                String type = invoking ? "invoke" : txn.matches("(fail|info).*") ? txn.substring(0, 4) : "ok";
                event(
                        type,
                        "predicate-txn",
                        "'group':'g/','ops':" + ops + (type.equals("ok") ? ",'results':" + results : ""));
                process++;
            }
        }
    }

    private String row(String word) {
        return "{'key':'g/" + word.charAt(0) + "','number':" + word.charAt(1) + "}";
    }
}
