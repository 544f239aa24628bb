package io.minos.checker.rule.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.imported.EdnNotation;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each promise by examples. */
class NamedChecksTest {
    @TempDir
    Path directory;

    private Recording recording(String operations) throws IOException {
        return EdnNotation.read(directory, operations).by(Recording.Keys.NONE);
    }

    private CheckResult judged(String name, String operations, NamedCheck.Terms terms) throws IOException {
        Recording recording = recording(operations);
        return NamedChecks.named(name)
                .orElseThrow()
                .of(recording, terms)
                .check(recording.history(), Budget.unlimited());
    }

    @ParameterizedTest(name = "{0}: {2} is {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "bank; VALID; read -> {0 50, 1 50} | ~transfer {:from 0 :to 1 :amount 20} | read -> {0 50, 1 50} | read -> {0 30, 1 70}",
                "bank; wrong-total; read -> {0 50, 1 50} | read -> {0 30, 1 50} | read -> {0 30, 1 70}",
                "bank; wrong-total; read -> {0 50, 1 50, 2 0} | read -> {0 9223372036854775807, 1 9223372036854775807, 2 102}",
                "bank; overdrawn; read -> {0 110, 1 -10}",
                "bank; UNKNOWN; transfer {:from 0 :to 1 :amount 20}",
                "counter; UNKNOWN; add 1 | ~add 2 | read -> 1 | read -> 3",
                "counter; VALID; add 1 | ?add 2 | read -> 1 | read -> 3 | ?add 5 | read -> 8 | read -> 1 | !add 9 | add -1 | read -> 0",
                "counter; out-of-bounds; add 1 | read -> 0",
                "counter; out-of-bounds; add 1 | !add 2 | read -> 3",
                "counter; out-of-bounds; ?add -2 | read -> -3",
                "counter; UNKNOWN; add 1",
                "pn-counter; UNKNOWN; 1: read -> 0 | add 5 | ?add 3 | add -2 | 1: read -> 8 | 2: read -> 3 | 1: read -> 6",
                "pn-counter; VALID; 1: read -> 0 | add 5 | ?add 3 | add -2 | 1: read -> 8 | 2: read -> 6 | 1: read -> 6",
                "pn-counter; impossible-sum; add 5 | ?add 3 | add -2 | 1: read -> 7 | 2: read -> 6 | 1: read -> 6",
                "pn-counter; wrong-sum; add 5 | ?add 3 | 1: read -> 5 | 2: read -> 7",
                "pn-counter; UNKNOWN; read -> 0 | add 5",
                "set-full; VALID; add 1 | add 2 | read -> [1] | ?add 3 | read -> #{1 2}",
                "set-full; lost; add 1 | add 2 | read -> [1 2] | read -> [1]",
                "set-full; lost; ?add 1 | read -> [1] | read -> []",
                "set-full; UNKNOWN; ~add 1 | read -> []",
                "set-full; duplicate; add 1 | read -> [1 1]",
                "set-full; phantom; add 1 | !add 2 | read -> [1 2]",
                "g-set; lost; add 1 | read -> []",
                "total-queue; VALID; enqueue 1 | enqueue 2 | ?enqueue 3 | dequeue -> 2 | dequeue -> 2 | !dequeue | drain -> [1 3]",
                "total-queue; lost; enqueue 1 | enqueue 2 | drain -> [2]",
                "total-queue; lost; enqueue 1 | enqueue 1 | drain -> [1]",
                "total-queue; phantom; enqueue 1 | dequeue -> 1 | dequeue -> 5",
                "total-queue; UNKNOWN; enqueue 1 | !enqueue 2",
                "total-queue; UNKNOWN; enqueue 1 | enqueue 2 | dequeue -> 1 | ?drain",
                "total-queue; future-read; dequeue -> 1 | enqueue 1",
                "unique-ids; VALID; generate -> 1 | generate -> [1 a] | ?generate",
                "echo; VALID; echo a -> a | ?echo b",
                "echo; other; echo a -> b",
                "unique-ids; duplicate; generate -> 1 | generate -> 2 | generate -> 1",
                "long-fork; VALID; write [[:w 1 1]] | read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]] | write [[:w 2 1]] | read [[:r 2 nil] [:r 1 nil]] -> [[:r 2 1] [:r 1 1]]",
                "long-fork; long-fork; read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 1] [:r 2 nil]] | read [[:r 1 nil] [:r 2 nil]] -> [[:r 1 nil] [:r 2 1]]",
                "long-fork; UNKNOWN; write [[:w 1 1]] | write [[:w 1 2]] | read [[:r 1 nil]] -> [[:r 1 1]]",
                "kafka; VALID; send [[:send k 5]] -> [[:send k [0 5]]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]] | ?send [[:send k 6]] | send [[:send k 7]] -> [[:send k [3 7]]] | 1: poll [[:poll]] -> [[:poll {k [[3 7]]}]]",
                "kafka; lost; send [[:send k 5]] -> [[:send k [0 5]]] | send [[:send k 6]] -> [[:send k [1 6]]] | 1: poll [[:poll]] -> [[:poll {k [[1 6]]}]]",
                "kafka; poll-skip; send [[:send k 5]] -> [[:send k [0 5]]] | send [[:send k 6]] -> [[:send k [1 6]]] | send [[:send k 7]] -> [[:send k [2 7]]] | 2: poll [[:poll]] -> [[:poll {k [[1 6]]}]] | 1: poll [[:poll]] -> [[:poll {k [[0 5] [2 7]]}]]",
                "kafka; nonmonotonic-poll; send [[:send k 5]] -> [[:send k [0 5]]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; VALID; send [[:send k 5]] -> [[:send k [0 5]]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]] | 1: assign [k] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; VALID; 1: subscribe [k] | send [[:send k 5]] -> [[:send k [0 5]]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]] | 1: poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; nonmonotonic-send; 1: send [[:send k 5]] -> [[:send k [3 5]]] | 1: send [[:send k 6]] -> [[:send k [1 6]]] | poll [[:poll]] -> [[:poll {k [[1 6] [3 5]]}]]",
                "kafka; inconsistent-offsets; send [[:send k 5]] -> [[:send k [0 5]]] | send [[:send k 6]] -> [[:send k [0 6]]] | poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; duplicate; send [[:send k 5]] -> [[:send k [0 5]]] | 1: poll [[:poll]] -> [[:poll {k [[0 5] [1 5]]}]]",
                "kafka; aborted-read; !send [[:send k 5]] | poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; phantom; poll [[:poll]] -> [[:poll {k [[0 5]]}]]",
                "kafka; UNKNOWN; send [[:send k 5]] -> [[:send k [0 5]]]",
            })
    void examples(String name, String expected, String operations) throws IOException {
        CheckResult result = judged(name, operations, NamedCheck.Terms.NONE);
        if (expected.equals(expected.toUpperCase(java.util.Locale.ROOT))) {
            assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.valueOf(expected));
        } else {
            assertThat(result.anomalies()).extracting(Anomaly::kind).contains(expected);
        }
    }

    @Test
    void a_bank_may_say_what_it_holds_and_whether_it_lends() throws IOException {
        assertThat(judged("bank", "read -> {0 90}", new NamedCheck.Terms(100L, false))
                        .reason())
                .isEqualTo("#0 read a total of 90, where the accounts hold 100.");
        assertThat(judged("bank", "read -> {0 110, 1 -10}", new NamedCheck.Terms(100L, true))
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void objects_are_judged_apart() throws IOException {
        Recording keyed = recording("add [:a 1] | add [:b 1] | read [:a nil] -> [:a [1]] | read [:b nil] -> [:b []]")
                .by(Recording.Keys.TUPLES);
        CheckResult result = NamedChecks.named("set-full")
                .orElseThrow()
                .of(keyed, NamedCheck.Terms.NONE)
                .check(keyed.history(), Budget.unlimited());
        assertThat(result.reason()).isEqualTo("#2 added 1, and the last read, #6, does not have it.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "counter; add x; x is not a whole number",
                "counter; add 18446744073709551617; 18446744073709551617 does not fit in 64 bits",
                "unique-ids; read -> 5; read is not an operation of this model",
                "kafka; poll [[:jump]]; [jump] is not part of an operation on logs: it is [send key value] or [poll]",
            })
    void what_a_promise_does_not_know_is_refused_with_its_line(String name, String operations, String message) {
        assertThatThrownBy(() -> judged(name, operations, NamedCheck.Terms.NONE))
                .isInstanceOf(HarnessFailure.class)
                .hasMessage(directory.resolve("history.edn") + " line 1: " + message + ".");
    }

    @Test
    void the_manual_has_them_all() throws IOException {
        String manual = Files.readString(Path.of("..", "docs", "reference", "models.md"));
        for (NamedCheck check : NamedChecks.all()) {
            assertThat(manual).contains("`" + check.name() + "`");
            assertThat(check.words()).isNotEmpty();
        }
    }
}
