package io.minos.checker.measure.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestCommandsCheckTest {
    private static final String HISTORY = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run",\
            "value":{"historyVersion":1,"testCommands":["serial_driver_a"]}}
            {"index":1,"time":1,"process":"runner","type":"info","f":"%s","value":{"relayed":%s,"responded":%s}}
            {"index":2,"time":2,"process":"1","type":"invoke","f":"test-commands:serial_driver_a",\
            "value":{"key":"test-commands/a.log","readOnly":false,"request":null}}
            {"index":3,"time":3,"process":"runner","type":"info","f":"assertion",\
            "value":{"source":"test-commands/a.log","type":"%s","message":"m","hit":true,"condition":true}}
            {"index":4,"time":4,"process":"1","type":"ok","f":"test-commands:serial_driver_a",\
            "value":{"key":"test-commands/a.log","readOnly":false,"request":null,"result":0}}
            """;

    /** The last row is a run of an older Minos, which has no such note. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            command-traffic, true,  true,  always,    VALID
            command-traffic, true,  false, sometimes, UNKNOWN
            command-traffic, false, false, always,    UNKNOWN
            command-traffic, false, false, sometimes, VALID
            other,           false, false, always,    VALID
            """)
    void a_relayed_driver_needs_a_response_and_any_other_a_sometimes(
            String note, boolean relayed, boolean responded, String assertion, Verdict verdict) {
        byte[] history = HISTORY.formatted(note, relayed, responded, assertion).getBytes(StandardCharsets.UTF_8);

        CheckResult result = new TestCommandsCheck()
                .check(
                        HistoryReader.read(Path.of("history.jsonl"), new ByteArrayInputStream(history)),
                        Budget.unlimited());

        assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"anytime_a, VALID", "serial_driver_a, UNKNOWN"})
    void a_probe_whose_exit_status_decides_needs_no_response_from_the_store(String command, Verdict verdict) {
        byte[] history = HISTORY.formatted("command-traffic", true, false, "always")
                .replace("serial_driver_a", command)
                .replace("\"testCommands\"", "\"nonzeroExit\":\"invalid\",\"testCommands\"")
                .getBytes(StandardCharsets.UTF_8);

        assertThat(new TestCommandsCheck()
                        .check(
                                HistoryReader.read(Path.of("history.jsonl"), new ByteArrayInputStream(history)),
                                Budget.unlimited())
                        .verdict())
                .isEqualTo(verdict);
    }
}
