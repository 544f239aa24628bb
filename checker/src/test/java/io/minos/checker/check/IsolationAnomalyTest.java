package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.judge.levels.IsolationAnomaly;
import io.minos.checker.judge.levels.LevelTable;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.listappend.ListAppendCheck;
import io.minos.checker.rule.txn.TxnsCheck;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these concurrent transactions, {@code x+1} appends 1 to x, and {@code x?12} reads x as [1 2]. */
class IsolationAnomalyTest extends OwnClientFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x? x+1 x?1; x?1 x+2 x?12    | []
            x+1 y+1; x+2 y+2; x?12 y?21 | [G0]
            fail x+1; x?1; x+2; x?2     | [G1a]
            x+1 y?1; y+1 x?1            | [G1c]
            x+1 y+1; x?1 y?             | [OTV, G-single]
            x+1 y+1; y? x?1             | [G-single]
            x+1; x? x?1                 | [P2]
            x? x+1; x? x+2; x?12        | [P4, G-single]
            x? y+1; y? x+1              | [G2-item]
            """)
    void a_history_shows_only_its_own_anomalies(String txns, String anomalies) {
        for (boolean invoking : List.of(true, false)) {
            process = 0;
            for (String txn : txns.split("; ", -1)) {
                List<String> words = Stream.of(txn.split(" "))
                        .filter(word -> !word.equals("fail"))
                        .toList();
                String ops = "'ops':"
                        + words.stream()
                                .map(word -> "{'key':'" + word.charAt(0) + "'"
                                        + (word.contains("+") ? ",'append':" + word.charAt(2) : "") + "}")
                                .toList();
                String lists = ",'lists':"
                        + words.stream()
                                .filter(word -> word.contains("?"))
                                .map(word -> "{'elements':"
                                        + word.chars()
                                                .skip(2)
                                                .mapToObj(Character::toString)
                                                .toList() + "}")
                                .toList();
                String type = invoking ? "invoke" : txn.startsWith("fail") ? "fail" : "ok";
                event(type, "list-txn", type.equals("ok") ? ops + lists : ops);
                process++;
            }
        }
        History run = history();
        List<TxnsCheck> checks = List.of(ListAppendCheck.of(run));
        LevelTable table = LevelTable.of(run, checks, Budget.unlimited());

        assertThat(IsolationAnomaly.examples(run, checks, table, Budget.unlimited())
                        .keySet())
                .hasToString(anomalies);
    }
}
