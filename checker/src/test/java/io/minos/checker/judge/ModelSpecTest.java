package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.imported.EdnNotation;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The rules that all named models share, and what each asks of final reads and responses. Histories are in {@link
 * EdnNotation}.
 */
class ModelSpecTest {
    @TempDir
    Path directory;

    /** @param model its name, and after a space the consistency models or {@code =} and the initial value */
    private CheckResult judged(String model, Recording recording) {
        String[] words = model.split(" ", 2);
        String initial = words.length == 2 && words[1].startsWith("=") ? words[1].substring(1) : null;
        List<ConsistencyModel> consistency =
                words.length == 2 && initial == null ? ConsistencyModel.allNamed(words[1]) : List.of();
        ModelSpec spec =
                new ModelSpec(words[0], initial, consistency, NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
        Recording prepared = spec.prepare(recording);
        return spec.check(prepared).check(prepared.history(), Budget.unlimited());
    }

    private CheckResult judged(String model, String operations) throws IOException {
        return judged(model, EdnNotation.read(directory, operations));
    }

    @ParameterizedTest
    @CsvSource({"1, '', VALID", "2, '', INVALID", "1, {:process, UNKNOWN"})
    void a_program_judges_a_file_as_the_command_does(int read, String cutOff, Verdict expected) throws IOException {
        EdnNotation.read(directory, "write 1 | read -> " + read);
        Path file = Files.writeString(directory.resolve("history.edn"), cutOff, StandardOpenOption.APPEND);

        assertThat(ModelSpec.of("cas-register")
                        .judge(file, Duration.ofMinutes(1))
                        .verdict())
                .isEqualTo(expected);
    }

    /** For each model a write that may succeed or fail, and a read of the empty object. */
    private static final Map<String, String> WRITE_AND_READ = Map.ofEntries(
            Map.entry("register", "write 1 | read -> nil"),
            Map.entry("cas-register", "cas [nil 1] | read -> nil"),
            Map.entry("versioned-register", "write [nil 1] | read -> [0 nil]"),
            Map.entry("multi-register", "txn [[:w x 1]] | txn [[:r x nil]]"),
            Map.entry("kv", "append a | get -> nil"),
            Map.entry("set", "add 1 | read -> []"),
            Map.entry("fifo-queue", "enqueue 1 | dequeue -> nil"),
            Map.entry("unordered-queue", "enqueue 1 | dequeue -> nil"),
            Map.entry("mutex", "acquire"),
            Map.entry("reentrant-mutex", "acquire"),
            Map.entry("fenced-mutex", "acquire"),
            Map.entry("reentrant-fenced-mutex", "acquire"),
            Map.entry("ownerless-mutex", "acquire"),
            Map.entry("etcd", "put {key a, value b} | range {key a} -> {header {revision 1}}"),
            Map.entry("list-append", "txn [[:append x 1]] | txn [[:r x nil]]"),
            Map.entry("rw-register", "txn [[:w x 1]] | txn [[:r x nil]]"),
            Map.entry("bank", "transfer {from 0, to 1, amount 1} | read -> {0 5, 1 5}"),
            Map.entry("counter", "add 1 | read -> 0"),
            Map.entry("pn-counter", "add 0 | read -> 0"),
            Map.entry("set-full", "add 1 | read -> []"),
            Map.entry("g-set", "add 1 | read -> []"),
            Map.entry("total-queue", "enqueue 1 | drain -> []"),
            Map.entry("unique-ids", "generate"),
            Map.entry("echo", "echo a"),
            Map.entry("long-fork", "write [[:w 1 1]] | read [[:r 1 nil]]"),
            Map.entry("comments", "write 1 | read -> []"),
            Map.entry("sequential", "add [1 a] | read [1 nil] -> [1 [nil nil]]"),
            Map.entry("kafka", "send [[:send k 1]] | poll [[:poll]] -> [[:poll {}]]"));

    static List<String> models() {
        return ModelSpec.names();
    }

    @ParameterizedTest
    @MethodSource("models")
    void a_history_in_which_no_write_succeeded_is_unknown_in_every_model(String model) throws IOException {
        for (String outcome : List.of("!", "?")) {
            CheckResult result = judged(model, outcome + WRITE_AND_READ.get(model));

            assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
            assertThat(result.reason()).matches("no (write|operation) succeeded, of 1.*");
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "register; read -> nil; the history has no write",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll]] -> [[:poll {k []}]]; may have lagged",
                "comments; write 1 | write 2 | read -> []; no read shows a write",
                "comments; write [k 1] | read [k nil] -> [k []]; no read shows a write",
                "sequential; write 6 | read 6 -> [6 [1 0]]; which no add names",
                "sequential; write k | read k -> [k [k_0 nil]]; newest first",
                "sequential; write k | read k -> [k [k_2 k_1]]; no read shows a subkey with the number 0",
                "kafka; ?txn [[:send k 1] [:send k 2]] | poll [[:poll]] -> [[:poll {k [[0 1]]}]]; 1 committed message",
                "register; write 1 | !read because :timeout; no read succeeded, of 1 (most often timeout)",
                "register =0; ?write 0 | read -> 0; no write succeeded",
                "cas-register; write 1 | read -> 1 | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8] | ?cas [7 8]; no cas succeeded, of 10",
                "set; add 1 | read -> [1] | add 2; there is no final read",
                "set-full; add 1 | read -> [1] | add 2; there is no final read",
                "g-set; add 1 | read -> [1] | add 2 | read -> [1] | add 3; there is no final read",
                "g-set; add 1 | read -> [1] | !$read; there is no final read",
                "g-set; 0: add 1 | 1: read -> [1] | 0: $read -> [1] | 1: !$read; the final read of process 1 (#6) did not succeed",
                "g-set; 0@n0: add 1 | 1@n1: add 2 | 0@n0: read -> [1 2]; there is no final read of n1",
                "pn-counter; 0@n0: add 1 | 1@n1: ?add 2 | 2@n1: read -> 3 | 0@n0: read -> 1; the final reads disagree",
                "g-set; 0@n0: add 1 | 1@n1: ?add 2 | 0@n0: read -> [1] | 2@n1: read -> [1 2]; the final reads disagree",
                "total-queue; enqueue 1 | enqueue 2 | dequeue -> 1; the queue was not drained",
                "total-queue; enqueue 1 | drain -> [1] | enqueue 2; the queue was not drained",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll]] | poll [[:poll]] -> [[:poll nil]]; no final poll reached the end of log k",
                "bank; read -> [5 5] | transfer {from 1, to 2, amount 3} | read -> [2 8]; the account 2, which no read shows",
                "counter; add 1 | read -> 1 | add 1; there is no final read",
                "pn-counter; 0@n0: add 1 | 1@n1: read -> 1; there is no final read of n0",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll]] -> [[:poll {k [[0 1]]}]] | send [[:send k 2]] -> [[:send k [1 2]]]; no final poll reached the end of log k",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | send [[:send k 2]] -> [[:send k [1 2]]] | poll [[:poll]] -> [[:poll {k [[0 1]]}]]; no final poll reached the end of log k",
                "kafka; 0@n0: send [[:send k 1]] -> [[:send k [0 1]]] | 1@n1: poll [[:poll]] -> [[:poll {k [[0 1]]}]]; there is no final read of n0",
            })
    void a_history_without_evidence_is_unknown_and_says_what_is_missing(String model, String operations, String reason)
            throws IOException {
        CheckResult result = judged(model, operations);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains(reason);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "register; ?write 4 | read -> 4",
                "counter; read -> nil | add 4 | read -> 4",
                "counter; add 1 | add 1 | add 1 | add 1 | add 1 | add 1 | add 1 | add 1 | add 1 | read -> 9 | add 1",
                "counter =7; add 4 | read -> 11",
                "counter sequential; 0: add 1 | 1: read -> 0 | 1: read -> 1",
                "bank; read -> [5 5] | transfer {from 0, to 1, amount 3} | read -> [[1 8] [0 2]]",
                "bank; ~transfer {from 0, to 1, amount 3} | read -> [1 9] | read -> [1 9]",
                "bank serializable; read -> [5 5] | transfer {from 0, to 1, amount 3} | read -> [5 5] | read -> [2 8]",
                "bank sequential; read -> [5 0] | transfer {from 0, to 1, amount 3} | !transfer {from 1, to 0, amount 2} -> [:negative 1 -2]",
                "bank; read -> [5 0] | transfer {from 0, to 1, amount 3} | !transfer {from 1, to 0, amount 2} because :conflict",
                "cas-register sequential; 0: write 1 | 0: cas [1 2] | 1: read -> 1 | 1: read -> 2",
                "comments; write 1 | write 2 | read -> [1] | read -> [2 1]",
                "sequential; write 6 | read 6 -> [6 [nil \"6_1\" \"6_0\"]]",
                "sequential; add [6 a] | add [6 b] | read 6 -> [6 [nil b a]]",
                "sequential; !add [6 a] | add [6 b] | read 6 -> [6 [b nil]]",
                "sequential; read -> [nil [nil nil]] | write 6 | read 6 -> [6 [\"6_1\" \"6_0\"]]",
                "bank; read -> [9 9] | !transfer {from 0, to 1, amount 3} because \"NegativeArraySizeException\" | transfer {from 0, to 1, amount 1} | read -> [8 10]",
                "bank; read -> [9 9] | !transfer {from 0, to 1, amount 3} because \"timeout is negative\" | transfer {from 0, to 1, amount 1} | read -> [8 10]",
                "comments; write [j 1] | write [k 2] | read [j nil] -> [j []] | read [k nil] -> [k [2]]",
                "cas-register; write false | cas [false 2] -> true | read -> 2",
                "kafka; txn [[:send a 1]] -> [[:send a [0 1]]] | txn [[:send a 2] [:poll]] -> [[:send a [1 2]] [:poll {a [[0 1]]}]] | poll [[:poll]] -> [[:poll {a [[1 2]]}]]",
                "register =3; read -> 3",
                "multi-register; write [[:w a 4] [:w b 2]] | ?read | read [[:r a nil] [:r b nil]] -> [[:r a 4] [:r b 2]]",
                "multi-register =0; write [k [[:w a 4]]] | read [k [[:r a nil] [:r b nil]]] -> [k [[:r a 4] [:r b 0]]]",
                "rw-register; write [[:w a 4]] | read [[:r a nil]] -> [[:r a 4]]",
                "list-append; write [[:append a [4 5]]] | read [[:r a nil]] -> [[:r a [[4 5]]]]",
                "register; write {:a 1, :b #{1 2}} | read -> {:b #{2 1}, :a 1}",
                "register; write [k {:a 1}] | write [j [2]] | read [k nil] -> [k {:a 1}]",
                "register =[1 2 3]; read -> [1 2 3] | write 4",
                "register ={:a 1}; read -> {:a 1} | write {:a 2}",
                "cas-register; cas [nil [1 2]] | cas [[1 2] {:a []}] | read -> {:a []}",
                "versioned-register; write [nil {:a 1}] -> [1 {:a 1}] | read -> [1 {:a 1}]",
                "rw-register; txn [[:w [t 1] {:a 1}]] | txn [[:r [t 1] nil]] -> [[:r [t 1] {:a 1}]]",
                "set; add {:a 1} | add [1 2 3] | read -> #{[1 2 3] {:a 1}}",
                "knossos-mutex; 0: acquire | 1: release",
                "elle-list-append; txn [[:append x 1]] | txn [[:r x nil]] -> [[:r x [1]]]",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | ?send [[:send k 2]] | !txn [[:poll]] -> [[:poll {k [[0 1] [1 2]]}]] | poll [[:poll]] -> [[:poll {k [[0 1] [1 2]]}]]",
                "register; write 4 -> OK | read -> 4",
                "lin-kv; write [a 1] | cas [a 1 2] | read [a nil] -> [a 2]",
                "broadcast; 0: broadcast 5 | 1: read -> [] | 0: $read -> [5] | 1: $read -> [5]",
                "g-set; 0: add 5 | 0: ?$read | 3: $read -> [5]",
                "set-full; add 5 | read -> [] | final-read -> [5]",
                "set-full; add [a 5] | read [a nil] -> [5]",
                "g-counter; add 2 | add 3 | read -> 2 | $read -> 5",
                "echo; echo hi -> {:type echo_ok, :echo hi, :in_reply_to 1}",
                "unique-ids; generate -> [\"a b\" c] | generate -> [a \"b c\"]",
                "rw-register read-uncommitted; ~txn [[:w x 2]] | txn [[:w x 1] [:r x nil]] -> [[:w x 1] [:r x 2]] | txn [[:r x nil]] -> [[:r x 2]]",
                "kafka; ?txn [[:send a 1] [:send b 2]] -> [[:send a [0 1]] [:send b [0 2]]] | send [[:send b 3]] -> [[:send b [1 3]]] | poll [[:poll]] -> [[:poll {b [[1 3]]}]]",
                "kafka; send [[:send k 1]] -> [[:send k [4 1]]] | assign [k] -> {k 0} | poll [[:poll {k 0}]] -> [[:poll {k [[4 1]]}]] | commit {k 4} | assign [k] -> {k 5}",
            })
    void these_are_valid(String model, String operations) throws IOException {
        CheckResult result = judged(model, operations);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "multi-register; write [[:w a 4]] | read [[:r a nil]]; nonlinearizable; 0 2",
                "register; write {:a 1} | write {:a 2} | read -> {:a 1}; nonlinearizable; 0 2 4",
                "register; write [1 2] | write [3 4] | read -> [1 2]; nonlinearizable; 0 2 4",
                "register; write [\"a b\" c d] | read -> [a \"b c\" d]; nonlinearizable; 2",
                "fifo-queue; enqueue [p 1] | enqueue [q 1] | dequeue -> [q 1]; nonlinearizable; 0 2 4",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | !txn [[:poll]] -> [[:poll {k [[3 1]]}]]; duplicate; 0 2",
                "kafka; send [[:send k 1]] | ?txn [[:poll]] -> [[:poll {k [[0 1] [1 1]]}]]; duplicate; 2",
                "bank; transfer {from a, to b, amount 1} | read -> {}; wrong-total; 0 2",
                "long-fork; read [[:r 1 nil]] -> [[:r 1 1]] | write [[:w 1 1]]; future-read; 0 2",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | $poll [[:poll]] -> [[:poll {k []}]]; lost; 0 2",
                "total-queue; enqueue 1 | dequeue -> nil; lost; 0",
                "sequential; write k | read k -> [k [j_1 j_0]]; phantom; 2",
                "sequential; write k | read k -> [k [k_2 k_0]]; trailing-nil; 2",
                "sequential; write k | read k -> [k [k_0]] | read k -> [k [k_2 k_1]]; trailing-nil; 4",
                "bank; read -> [9 9] | !transfer {from 0, to 1, amount 3} because \"NegativeBalanceException\" | transfer {from 0, to 1, amount 1} | read -> [8 10]; wrong-refusal; 2",
                "bank; read -> {a 1, b 1, z 1} | read -> {a 1, b 1} | read -> {a 1, b 1}; wrong-total; 0 2",
                "sequential; read k -> [k [k_0]] | write k; phantom; 0",
                "sequential; write j | read k -> [j [j_0]]; malformed-response; 2",
                "register; write 1 -> 2 | read -> 1; malformed-response; 0",
                "cas-register; write [a 1] | write [b 1] | read [a nil] -> [b 1]; malformed-response; 4",
                "cas-register; write 1 | cas [1 2] -> [1 3]; malformed-response; 2",
                "set; add 1 | read -> [1 1]; malformed-response; 2",
                "fenced-mutex; acquire -> -4; malformed-response; 0",
                "pn-counter; add 1 | read -> nil; wrong-sum; 2",
                "bank; transfer {from a, to b, amount 1} | read -> {a 9, b nil}; malformed-response; 2",
                "rw-register; txn [[:w x 1] [:r y nil]] -> [[:r y nil]]; malformed-response; 0",
                "rw-register; txn [[:w x 1]] -> [[:w x 2]]; malformed-response; 0",
                "multi-register; txn [[:w x 1]] | txn [[:r x nil]] -> [[:r y nil]]; malformed-response; 2",
                "kafka; send [[:send k 1]] -> [[:send k [0 2]]]; malformed-response; 0",
                "counter; add 1 | ?add 5 | read -> 1 | read -> 6 | read -> 1; nonlinearizable; 0 2 6 8",
                "counter sequential; 0: add 1 | 1: read -> 1 | 1: read -> 0; non-monotonic-read; 0 2 4",
                "bank; read -> [5 5] | transfer {from 0, to 1, amount 3} | read -> [2 5] | read -> [2 5]; wrong-total; 0 4",
                "bank; read -> [5 5] | !transfer {from 0, to 1, amount 3} | read -> [2 8]; out-of-bounds; 2 4",
                "bank =5; transfer {from 0, to 1, amount 3} | read -> [5 5]; out-of-bounds; 2",
                "bank sequential; read -> [5 0] | 0: transfer {from 0, to 1, amount 3} | 0: !transfer {from 1, to 0, amount 2} -> [:negative 1 -2]; wrong-refusal; 4",
                "comments; ~read -> [2] | write 1 | write 2; causal-reverse; 0 1 3",
                "sequential; add [6 a] | add [6 b] | read [6 nil] -> [6 [b nil]]; trailing-nil; 4",
                "kafka; txn [[:send a 1] [:poll]] -> [[:send a [0 1]] [:poll {a [[0 1]]}]]; precommitted-read; 0",
                "kafka; ~txn [[:send a 1] [:poll]] -> [[:send a [0 1]] [:poll {b [[0 2]]}]] | txn [[:send b 2] [:poll]] -> [[:send b [0 2]] [:poll {a [[0 1]]}]]; G1c; 0 1",
                "echo; echo hi -> nil; other; 0",
                "echo; echo hi -> {:type echo_ok, :echo ho}; other; 0",
                "bank; read -> {a 9, b 1} | read -> {a 9, b 1} | read -> {a 9, b 1, z 0}; unexpected-account; 4",
                "long-fork; write [[:w 1 1]] | read [[:r 1 nil]] -> [[:r 1 7]]; phantom; 2",
                "broadcast; broadcast 1 | broadcast 2 | $read -> [2] | $read -> [1 2]; lost; 0 4",
                "g-set; 0: add 1 | 0: read -> [] | 1: read -> [1]; lost; 0 2",
                "set-full; 0@n0: add 1 | 1@n1: read -> [] | 0@n0: read -> [1]; lost; 0 2",
                "set-full; add 1 | final-read -> [] | final-read -> [1]; lost; 0 2",
                "g-set; read -> [1] | add 1 | read -> [1]; future-read; 0 2",
                "pn-counter; add 1 | read -> 3 | add 2 | read -> 3; out-of-bounds; 2",
                "pn-counter; add 1 | $read -> 0 | $read -> 1; wrong-sum; 2",
                "rw-register read-uncommitted; txn [[:w x 1]] | txn [[:r x nil]] -> [[:r x 9]]; garbage-read; 2",
                "rw-register read-committed; txn [[:w x 1] [:r x nil]]; internal; 0",
                "rw-register read-committed; !txn [[:w x 2]] | txn [[:w x 1] [:r x nil]] -> [[:w x 1] [:r x 2]]; G1a; 0 2",
                "rw-register read-committed,serializable; txn [[:r x nil] [:w x 1]] | txn [[:r x nil] [:w x 2]]; lost-update; 0 2",
                "kafka; ?txn [[:send a 1] [:send b 2]] | send [[:send b 3]] -> [[:send b [1 3]]] | 1: poll [[:poll]] -> [[:poll {a [[0 1]], b [[1 3]]}]] | 1: poll [[:poll]] -> [[:poll {}]]; lost; 0 6",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | send [[:send k 2]] -> [[:send k [1 2]]] | 1: $assign [k] | 1: poll [[:poll]] -> [[:poll {k [[0 1]]}]] | 1: poll [[:poll]] -> [[:poll {k []}]]; lost; 2 8",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | !txn [[:poll]] -> [[:poll {k [[0 1] [1 2]]}]] | send [[:send k 3]] -> [[:send k [2 3]]] | poll [[:poll]] -> [[:poll {k [[0 1] [2 3]]}]]; phantom; 2",
                "kafka; poll [[:poll]] -> [[:poll {k [[0 1]]}]] | send [[:send k 1]] -> [[:send k [0 1]]]; future-read; 0 2",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll {k 1}]] -> [[:poll {k [[0 1]]}]]; nonmonotonic-poll; 2",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll {j 0}]] -> [[:poll {k [[0 1]]}]]; unrequested-key; 2",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | assign [k] -> {k 1}; uncommitted-offset; 2",
            })
    void these_are_invalid_and_name_their_operations(String model, String operations, String kind, String indices)
            throws IOException {
        Anomaly first = judged(model, operations).anomalies().get(0);

        assertThat(first.kind()).as(first.summary()).isEqualTo(kind);
        assertThat(first.operations().stream().map(String::valueOf)).containsExactly(indices.split(" "));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "register; !write 6 because :no-quorum | write 5 | read -> 6",
                "cas-register; !cas [k [nil 6]] | write [j 6] | read [k nil] -> [k 6]",
                "cas-register; !write 6 | write 5 | cas [6 7]",
                "multi-register; !txn [[:w x 6]] | txn [[:w y 6]] | txn [[:r x nil]] -> [[:r x 6]]",
                "kv; !append b | append a | get -> ab",
                "set; !add 6 | add 5 | read -> [5 6]",
                "fifo-queue; !enqueue 6 | enqueue 5 | dequeue -> 6",
                "etcd; !put {key a, value b} | put {key z, value b} -> {} | range {key a} -> {count 1, kvs [{key a, value b, version 1}]}",
                "g-set; !add 6 | add 5 | read -> [5 6]",
                "total-queue; !enqueue 6 | enqueue 5 | drain -> [5 6]",
                "long-fork; !write [[:w 1 1]] | write [[:w 2 1]] | read [[:r 1 nil]] -> [[:r 1 1]]",
                "counter; !add 6 | add 5 | read -> 11",
                "rw-register; !txn [[:w x 6]] | txn [[:w y 6]] | txn [[:r x nil]] -> [[:r x 6]]",
            })
    void a_read_of_a_failed_write_shows_that_write(String model, String operations) throws IOException {
        CheckResult result = judged(model, operations);

        assertThat(result.anomalies().get(0).operations()).as(result.reason()).containsExactlyInAnyOrder(0L, 4L);
        assertThat(result.reason()).contains("failed");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = ';',
            value = {
                "register; read -> nil; write N; no response shows a written value",
                "kv; get -> nil; append N; no response shows a written value",
                "fifo-queue; dequeue -> nil; enqueue N; no response shows a written value",
                "multi-register; txn [[:r y nil]]; txn [[:w x N]]; no response shows a written value",
                "list-append; txn [[:r y nil]]; txn [[:append x N]]; no response shows a written value",
                "rw-register; txn [[:r y nil]]; txn [[:w x N]]; no response shows a written value",
                "bank; read -> {a 99, b 1} | read -> {a 99, b 1}; transfer {from a, to b, amount N}; all reads have the same",
            })
    void many_writes_that_no_response_shows_are_no_evidence(String model, String reads, String write, String reason)
            throws IOException {
        StringBuilder operations = new StringBuilder(reads);
        for (int value = 1; value <= 10; value++) operations.append(" | ").append(write.replace("N", "" + value));

        CheckResult result = judged(model, operations.toString());

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains(reason);
    }

    @Test
    void a_read_of_a_value_that_was_never_written_says_so() throws IOException {
        assertThat(judged("register", "write 1 | read -> 2").reason())
                .isEqualTo("#2 read 2, which no operation had written.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "cas-register; cas [1 2] -> false",
                "cas-register; cas [1 2] -> {:success false}",
                "mutex; acquire -> false",
                "cas-register; write [k 1] | cas [k [1 2]] -> [k false]",
                "fifo-queue; enqueue 1 -> :failed",
            })
    void an_ok_that_denies_its_success_is_refused(String model, String operations) {
        assertThatThrownBy(() -> judged(model, operations)).hasMessageContaining("that had no effect as fail");
    }

    @Test
    void an_explanation_invents_neither_a_state_nor_a_response() throws IOException {
        assertThat(judged("set", "add 1 | add 2 | read -> [1 2] | read -> nil").reason())
                .contains("impossible")
                .doesNotContain("set is [");
        assertThat(judged("counter", "add 1 | read -> nil | read -> 1").reason())
                .startsWith("#2 read nil");
    }

    @Test
    void a_history_of_completions_may_have_times() throws IOException {
        Path file = Files.writeString(directory.resolve("completions.edn"), """
                {:process 0 :type :ok :f :write :value 1 :time 10}
                {:process 1 :type :ok :f :write :value 2 :time 20}
                {:process 0 :type :ok :f :read :value 2 :time 30}
                """);

        assertThat(judged("register", HistoryFile.read(file, null)).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_stale_read_is_not_blamed_on_a_failed_write_of_the_same_value() throws IOException {
        assertThat(judged("register", "write 1 | !write 1 | write 2 | read -> 1")
                        .reason())
                .startsWith("No order");
    }

    @ParameterizedTest(name = "{0} is {1}")
    @CsvSource(
            delimiter = ';',
            value = {
                "''; INVALID",
                "[:precondition-failed \"timeout was 3\"]; INVALID",
                ":not-found; INVALID",
                "[:temporarily-unavailable \"precondition unknown\"]; VALID",
                "[:node-not-found nil]; VALID",
                "indeterminate: Connection refused (a; VALID",
            })
    void in_a_log_the_error_of_a_failed_cas_says_whether_it_compared(String error, Verdict verdict) throws IOException {
        String log = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:cas\t[1 2]\n0\t:fail\t:cas\t[1 2]\t"
                + error + "\n";
        Recording recording = HistoryFile.read(Files.writeString(directory.resolve("history.txt"), log), null);

        assertThat(judged("cas-register", recording).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "counter; add 1 | add many; line 3: many is not a whole number.",
                "pn-counter; add 9223372036854775807 | add 1 | read -> 0; line 3: the additions exceed a 64-bit counter.",
                "register; write 1 | jump -> 2; line 3: jump is not an operation of this model (register).",
                "cas-register; write [a 1] | read [a nil] -> [a 1] | cas [a 1 2 3]; line 5: a pair of a key and a value is needed: [a 1 2 3] are not 2 values.",
            })
    void a_request_that_the_model_cannot_read_is_an_error_in_the_file(String model, String operations, String message) {
        assertThatThrownBy(() -> judged(model, operations))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageMatching(".*" + Pattern.quote(message) + "( The model " + model + " reads: .*)?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "register; write 1 | read -> [1 2 3]; 3",
                "versioned-register; write [nil 1] -> [1 1] | read -> [one 1]; 3",
                "set; add 1 | contains 1 -> perhaps; 3",
                "counter; add 1 | read -> 1.5; 3",
                "g-set; add 1 | read -> 1; 3",
                "comments; write 1 | read -> [{:id 1}]; 3",
                "sequential; write k | read k -> [k [[k_1] []]]; 3",
                "sequential; write k | read k -> [k [true false]]; 3",
                "unique-ids; generate -> 1 | generate -> nil; 3",
                "etcd; put {key a, value b} -> {header {revision two}}; 1",
                "list-append; txn [[:append x 1]] | txn [[:r x nil]] -> [[:r x 1]]; 3",
                "kafka; send [[:send k 1]] -> [[:send k [0 1]]] | poll [[:poll]] -> [[:poll {k [[nil 1]]}]]; 3",
                "counter; add 1 | add 1 -> 2; 3",
                "bank; read -> [5 5] | read -> nil; 3",
                "rw-register; txn [[:w x 1]] | txn [[:r x nil]] -> nil; 3",
            })
    void a_response_of_an_unknown_shape_is_the_stores_fault_only_if_minos_recorded_it(
            String model, String operations, int line) throws IOException {
        Recording imported = EdnNotation.read(directory, operations);
        assertThatThrownBy(() -> judged(model, imported))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContainingAll("line " + line + ": ", "The model " + model + " reads: ");
        Recording own = new Recording("run", Format.MINOS, imported.operations());
        var spec = new ModelSpec(model, null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.NONE, null);
        assertThat(spec.check(own).check(own.history(), Budget.unlimited()).verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_file_that_is_cut_off_does_not_pass() throws IOException {
        EdnNotation.read(directory, "write 1 | read -> 1 | read -> 2");
        Path file = directory.resolve("history.edn");
        Recording cut =
                HistoryFile.read(Files.writeString(file, Files.readString(file).replaceAll("}\n$", "")), null);
        var spec = new ModelSpec("register", null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.NONE, null);
        assertThat(new Judge(Runnable::run, Duration.ofMinutes(1))
                        .judge(cut.history(Map.of()), List.of(spec.check(cut)))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }
}
