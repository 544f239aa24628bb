package io.minos.checker.rule.linear;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code DefinitionsTest} has the same case without revisions, where a search decides. */
class IndeterminateGuardsTest {
    private static final String HISTORY = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"txn","value":{"ops":[["w","x","1"]]}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"txn","facts":{"revision":2},\
            "value":{"ops":[["w","x","1"]]}}
            {"index":3,"time":3,"process":"0","type":"invoke","f":"guarded-txn","value":GUARDED}
            {"index":4,"time":4,"process":"0","type":"info","f":"guarded-txn","value":GUARDED}
            {"index":5,"time":5,"process":"1","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":6,"time":6,"process":"1","type":"ok","f":"read","facts":{"revision":3},\
            "value":{"key":"x","kv":{"key":"x","value":"2","create":2,"mod":3,"version":2}}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"\"1\"; VALID", "null; INVALID"})
    void revisions_place_an_indeterminate_transaction_only_where_its_guards_held(String compared, Verdict verdict) {
        String history = HISTORY.replace("GUARDED", """
                {"ops":[["r","x",null],["w","x","2"]],"if":[{"key":"x","value":%s,"mod":0}]}""".formatted(compared));

        CheckResult result = new LinearizableTxn()
                .check(
                        HistoryReader.read(Path.of("history.jsonl"), new ByteArrayInputStream(history.getBytes(UTF_8))),
                        Budget.unlimited());

        assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
    }
}
