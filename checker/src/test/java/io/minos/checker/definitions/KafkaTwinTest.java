package io.minos.checker.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.definitions.LogCall.Message;
import io.minos.checker.definitions.LogCall.Step;
import io.minos.checker.definitions.SimulatedBroker.Bug;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the model {@code kafka} with its definition, on the histories of a simulated broker.
 * {@code -Dminos.histories=N} sets their number for each bug, and prints the counts.
 */
@Tag("oracle")
class KafkaTwinTest {
    private static final int HISTORIES = Oracles.histories(30, 500);

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(Bug.class)
    void a_history_is_invalid_exactly_if_its_bug_is_observable(Bug bug) throws IOException {
        List<String> wrong = new ArrayList<>();
        int observable = 0;
        int undecided = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<LogCall> calls =
                    SimulatedBroker.history(Oracles.seed(1_000_000L * bug.name().hashCode() + seed), bug, true);
            boolean isLegal = KafkaDefinition.allows(calls);
            boolean isEmpty = calls.stream()
                    .allMatch(call -> !call.type.equals("ok") || call.polled().isEmpty());
            Verdict expected = !isLegal ? Verdict.INVALID : isEmpty ? Verdict.UNKNOWN : Verdict.VALID;
            CheckResult result = ImportedVerdicts.of("kafka", LogCall.edn(calls), directory);
            if (!isLegal) observable++;
            // Nobody can tell a loss between two final readers from a lag of the second.
            if (!isLegal
                    && result.verdict() == Verdict.UNKNOWN
                    && result.reason().startsWith("the last final poll")) {
                undecided++;
            } else if (result.verdict() != expected) {
                wrong.add(expected + ", not " + describe(result, calls));
            }
        }
        if (System.getProperty("minos.histories") != null) {
            System.out.printf(
                    "%s: %d histories, %d observable, %d undecided, %d wrong%n",
                    bug, HISTORIES, observable, undecided, wrong.size());
        }

        assertThat(wrong.stream().min(Comparator.comparingInt(String::length))).isEmpty();
        assertThat(undecided).isLessThanOrEqualTo(HISTORIES / 100);
        assertThat(observable > 0).as("some history shows a bug").isEqualTo(bug != Bug.NONE);
    }

    @Test
    void a_correct_history_without_a_drain_is_never_invalid() throws IOException {
        for (int seed = 0; seed < 3 * HISTORIES; seed++) {
            List<LogCall> calls = SimulatedBroker.history(Oracles.seed(seed), Bug.NONE, false);
            CheckResult result = ImportedVerdicts.of("kafka", LogCall.edn(calls), directory);

            assertThat(result.verdict()).as(() -> describe(result, calls)).isNotEqualTo(Verdict.INVALID);
        }
    }

    /** One log has the messages 1, 2 and 3 at the offsets 0, 1 and 2, and a final consumer reads them. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            poll-skip; assign | ok 0 | fail 1 | ok 2
            VALID; assign | ok 0 | fail 1 | ok 1 2
            poll-skip; assign | fail 0 | ok 1
            poll-skip; assign | ok 0 | assign | ok 2
            nonmonotonic-poll; assign | ok 0 1 | assign | ok 1
            VALID; assign | ok 0 1 | seek | ok 0
            poll-skip; seek | ok 1
            nonmonotonic-poll; subscribe | ok 0 1 / 1 2
            VALID; subscribe | rebalanced 0 1 / 1 2
            poll-skip; subscribe | rebalanced 0 2
            VALID; subscribe | ok 0 | ok 2 | ok 1
            """)
    void a_consumer_moves_only_by_a_committed_poll_a_seek_or_a_rebalance(String expected, String steps)
            throws IOException {
        List<LogCall> calls = new ArrayList<>();
        LogCall producer = call(calls, 0, "txn", "ok");
        for (int offset = 0; offset < 3; offset++) producer.steps.add(new Step(true, messages("" + offset), true));
        for (String step : steps.split(" \\| ", -1)) add(calls, 1, step);
        List.of("seek", "ok 0 1 2", "ok ").forEach(step -> add(calls, 2, step));

        CheckResult result = ImportedVerdicts.of("kafka", LogCall.edn(calls), directory);

        assertThat(
                        result.anomalies().isEmpty()
                                ? result.verdict().name()
                                : result.anomalies().get(0).kind())
                .as(result.reason())
                .isEqualTo(expected);
        assertThat(KafkaDefinition.allows(calls)).isEqualTo(expected.equals("VALID"));
    }

    private static void add(List<LogCall> calls, int process, String step) {
        String[] words = step.split(" ", 2);
        if (words.length == 1) {
            LogCall assign = call(calls, process, step.replace("seek", "assign"), "ok");
            assign.keys.add(0);
            assign.seeksToBeginning = step.equals("seek");
            return;
        }
        LogCall txn = call(calls, process, "txn", words[0].replace("rebalanced", "ok"));
        if (words[0].equals("rebalanced")) txn.rebalanced.add(0);
        for (String offsets : words[1].split(" / ", -1)) txn.steps.add(new Step(false, messages(offsets), true));
    }

    private static LogCall call(List<LogCall> calls, int process, String f, String type) {
        var call = new LogCall(process, f, 2 * calls.size());
        call.type = type;
        call.completed = call.invoked + 1;
        calls.add(call);
        return call;
    }

    private static List<Message> messages(String offsets) {
        return offsets.chars()
                .filter(Character::isDigit)
                .map(Character::getNumericValue)
                .mapToObj(offset -> new Message(0, offset + 1, offset))
                .toList();
    }

    private static String describe(CheckResult result, List<LogCall> calls) {
        return result.verdict() + ": " + result.reason() + "\n" + LogCall.edn(calls);
    }
}
