package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckCommandTest {
    private static final String VALID = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 1}
            """;
    private static final String INVALID = VALID.replace(":read, :value 1", ":read, :value 2");
    /** A value that is written twice is not for zones. */
    private static final String TWICE = VALID + VALID;
    private static final String HEADER = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private int check(String... arguments) {
        return Main.execute(Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(err, true));
    }

    /** The model's state is a number, and its only operation adds 1 and returns the sum. */
    private String counterModel() throws IOException {
        return "sh " + file("model.sh", """
                echo '{"state":0}'
                while read -r step; do
                  state=${step#*'"state":'}; next=$((${state%%,*} + 1))
                  echo "{\\"state\\":$next,\\"result\\":$next}"
                done
                """);
    }

    private static String increments(int... results) {
        var lines = new StringBuilder(HEADER);
        for (int i = 0; i < 2 * results.length; i++) {
            lines.append(("{'index':%d,'time':%<d,'process':'0','type':'%s','f':'tally:next','value':{'key':'n','readOnly':false,'request':null%s}}%n")
                    .formatted(i + 1, i % 2 == 0 ? "invoke" : "ok", i % 2 == 0 ? "" : ",'result':" + results[i / 2]).replace('\'', '"'));
        }
        return lines.toString();
    }

    @Test
    void a_program_is_the_model_of_histories_in_any_format() throws IOException {
        String edn = "{:process 0, :type :invoke, :f :next}\n{:process 0, :type :ok, :f :next, :value %d}\n";
        String model = counterModel();

        assertThat(check(file("a.edn", edn.formatted(1) + edn.formatted(2)), file("a.jsonl", increments(1, 2)), "--model", model)).as("%s%s", out, err).isZero();
        assertThat(check(file("b.edn", edn.formatted(1) + edn.formatted(1)), "--model", model)).isEqualTo(1);
        assertThat(check(file("b.jsonl", increments(1, 1)), "--model", model)).isEqualTo(1);
        assertThat(check(file("b.jsonl", increments(1, 1)))).isEqualTo(2);
        assertThat(check(file("b.edn", ""), "--model", "./no-such-model")).isEqualTo(254);
    }

    @Test
    void a_baseline_decides_the_exit_code_of_a_history_in_the_own_format() throws IOException {
        String history = file("stale.jsonl", HEADER + """
                {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"a"}}
                {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"a"}}
                {"index":3,"time":3,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
                {"index":4,"time":4,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":null}}
                {"index":5,"time":5,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
                {"index":6,"time":6,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":{"key":"x","value":"a"}}}
                """);
        String entry = "accepted:\n  - {finding: %s, reason: known, with: [%<s without a fault]}\n";

        assertThat(check(history, "--baseline", file("stale.yaml", entry.formatted("stale-read")))).as("%s%s", out, err).isZero();
        assertThat(check(history, "--baseline", file("lost.yaml", entry.formatted("lost-write")))).isEqualTo(1);
        assertThat(check(file("bad.edn", INVALID), "--model", "register", "--baseline", file("stale.yaml", entry.formatted("stale-read")))).isEqualTo(254);
    }

    @Test
    void a_transaction_that_misses_its_own_write_is_not_said_to_keep_a_weaker_level() throws IOException {
        String history = file("own.edn", """
                {:process 0, :type :invoke, :f :txn, :value [[:append 4 7] [:r 4 nil]]}
                {:process 0, :type :ok, :f :txn, :value [[:append 4 7] [:r 4 nil]]}
                """);

        assertThat(check(history, "--model", "list-append", "--consistency-model", "snapshot-isolation")).isEqualTo(1);
        assertThat(out.toString()).contains("The store violated").doesNotContain("does not rule out");
    }

    @Test
    void a_valid_history_is_one_line() throws IOException {
        assertThat(check(file("good.edn", VALID), "--model", "register")).isZero();
        assertThat(out.toString()).matches("VALID +\\S+good.edn  (demonstrated|no anomaly found): 2 operations on register, linearizable \\([\\d,.]+ ms\\)\\R");
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "wgl", "justintime", "zones"})
    void every_engine_tells_an_invalid_one_with_its_counterexample(String engine) throws IOException {
        assertThat(check(file("bad.edn", INVALID), "--model", "register", "--engine", engine)).isEqualTo(1);
        assertThat(out.toString()).startsWith("INVALID").contains("#2 process 1: read → 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--output", "-v"})
    void prints_the_lines_that_scripts_for_elle_cli_parse(String option) throws IOException {
        String good = file("good.edn", VALID);
        String bad = file("bad.edn", INVALID);
        assertThat(check(option, "text", good, bad, "--model", "register")).isEqualTo(1);
        assertThat(out.toString().lines()).containsExactly(good + " \t true", bad + " \t false");
    }

    @Test
    void the_lines_for_scripts_come_with_a_warning_about_a_cut() throws IOException {
        String cut = file("cut.edn", VALID + "{:process 1, :type");
        assertThat(check("--output", "text", cut, "--model", "register")).isEqualTo(2);
        assertThat(out.toString().lines()).containsExactly(cut + " \t unknown");
        assertThat(err.toString()).startsWith("minos: " + cut + ": ");
    }

    @Test
    void a_file_that_is_cut_off_can_fail_and_cannot_pass() throws IOException {
        String read = "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 1";
        assertThat(check(file("whole.edn", VALID + read + "}"), "--model", "register")).isZero();
        assertThat(check(file("cut.edn", VALID + read), "--model", "register")).isEqualTo(2);
        assertThat(check(file("bad.edn", INVALID + read), "--model", "register")).isEqualTo(1);
    }

    @Test
    void a_verdict_that_depends_on_the_type_of_a_value_says_so() throws IOException {
        String mixed = file("mixed.edn", VALID.replace(":read, :value 1", ":read, :value \"1\""));
        assertThat(check(mixed, "--model", "register")).isEqualTo(1);
        assertThat(out.toString()).contains("whether \"1\" equals 1: with --compare-as-text the history is VALID");
        assertThat(check(mixed, "--model", "register", "--compare-as-text")).isZero();
        assertThat(out.toString()).contains("without --compare-as-text the history is INVALID");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"1\"", "[\"1\" 1]"})
    void strings_that_are_not_compared_with_numbers_need_no_note(String value) throws IOException {
        String strings = VALID.replace(":value 1", ":value " + value)
                .replace(":value nil", value.startsWith("[") ? ":value [\"1\" nil]" : ":value nil");
        assertThat(check(file("strings.edn", strings), "--model", "register")).isZero();
        assertThat(out.toString()).hasLineCount(1);
    }

    @Test
    void a_counter_says_that_it_reads_a_string_as_a_number() throws IOException {
        String mixed = VALID.replace(":write", ":add").replace(":read, :value 1", ":read, :value \"1\"");
        assertThat(check(file("counter.edn", mixed), "--model", "counter")).isZero();
        assertThat(out.toString()).contains("the model counter takes \"1\" for 1");
    }

    /** The history is a shuffled serial one, and the search may use hardly any memory. */
    @Test
    void a_history_whose_search_gave_up_is_unknown() throws IOException {
        var random = new Random(1);
        int[] state = new int[5];
        List<String> events = new ArrayList<>();
        for (int txn = 1; txn <= 150; txn++) {
            int read = random.nextInt(5);
            int written = (read + 1 + random.nextInt(4)) % 5;
            state[written] = txn;
            events.add("{:process %d :type :ok :f :txn :value [[:r %d %s] [:w %d %d]]}%n"
                    .formatted(txn, read, state[read] == 0 ? "nil" : state[read], written, txn));
        }
        Collections.shuffle(events, random);
        String hard = file("hard.edn", String.join("", events));

        assertThat(check(hard, "--model", "rw-register", "-c", "serializable", "--memory", "1KiB")).isEqualTo(2);
        assertThat(out.toString()).contains("the search for an order ran out");
        assertThat(check(hard, "--model", "rw-register", "-c", "serializable")).isZero();
    }

    @Test
    void a_misspelt_kind_of_fault_is_refused() throws IOException {
        assertThat(check(file("history.jsonl", """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"promises":\
                {"reads":"eventual","isolation":"causal","durable":true,"settleMillis":1,"faults":["kill","kil"]}}}
                """))).isEqualTo(Main.USAGE);
        assertThat(err.toString()).contains("line 1: promises.faults has \"kil\"");
    }

    @Test
    void what_an_engine_cannot_decide_is_unknown() throws IOException {
        assertThat(check(file("twice.edn", TWICE), "--model", "register", "--engine", "zones")).isEqualTo(2);
        assertThat(check(file("twice.edn", TWICE), "--model", "register", "--engine", "auto")).isZero();
    }

    @Test
    void of_several_files_the_worst_counts_and_all_are_counted() throws IOException {
        String good = file("good.edn", VALID);
        String bad = file("bad.edn", INVALID);
        String broken = file("broken.edn", VALID + "}\n");
        assertThat(check(good, broken, bad, "--model", "register")).isEqualTo(1);
        assertThat(out.toString().lines()).hasSize(4).last().isEqualTo("3 files: 1 valid, 1 invalid, 0 unknown, 1 not readable");
        assertThat(err.toString().strip()).startsWith("minos: " + broken + " line 5: ").hasLineCount(1);
        assertThat(check(good, broken, "--model", "register")).isEqualTo(Main.USAGE);
        assertThat(check(good, good, "--model", "register")).isZero();
    }

    @Test
    void verdicts_are_data_too() throws IOException {
        assertThat(check(file("good.edn", VALID), file("bad.edn", INVALID), "--model", "register", "--json")).isEqualTo(1);
        JsonNode json = new ObjectMapper().readTree(out.toString());
        assertThat(json.path("model").asText()).isEqualTo("register");
        assertThat(json.path("exitCode").asInt()).isEqualTo(1);
        assertThat(json.path("files").findValuesAsText("verdict")).contains("valid", "invalid");
        assertThat(json.at("/files/1/result/anomalies/0/operations/0").asInt()).isEqualTo(2);
    }

    @Test
    void transactions_are_judged_by_what_depends_on_what() throws IOException {
        String circle = """
                {:process 0 :type :invoke :f :txn :value [[:append :x 1] [:r :y nil]]}
                {:process 1 :type :invoke :f :txn :value [[:append :y 1] [:r :x nil]]}
                {:process 0 :type :ok :f :txn :value [[:append :x 1] [:r :y [1]]]}
                {:process 1 :type :ok :f :txn :value [[:append :y 1] [:r :x [1]]]}
                """;
        assertThat(check(file("txn.edn", circle), "--model", "list-append")).isEqualTo(1);
        assertThat(out.toString()).contains("T1 appended 1 to x");
    }

    @Test
    void a_history_goes_to_another_tool_and_back() throws IOException {
        String txns = """
                {:process 0 :type :invoke :f :txn :value [[:append :x 1] [:r "a b" nil]]}
                {:process 0 :type :ok :f :txn :value [[:append :x 1] [:r "a b" [2]]]}
                {:process 1 :type :invoke :f :txn :value [[:append "a b" 2]]}
                """;
        assertThat(check(file("txn.edn", txns), "--to", "json")).isZero();
        assertThat(out.toString()).contains("{\"index\":1,\"time\":0,\"type\":\"ok\",\"process\":0,\"f\":\"txn\",\"value\":[[\"append\",\"x\",1],[\"r\",\"a b\",[2]]]}");
        String json = file("txn.json", out.toString());
        out.getBuffer().setLength(0);
        assertThat(check(json, "--to", "edn")).isZero();
        assertThat(out.toString()).contains("{:index 1, :time 0, :type :ok, :process 0, :f :txn, :value [[:append \"x\" 1] [:r \"a b\" [2]]]}").hasLineCount(4);
        String edn = file("again.edn", out.toString());
        out.getBuffer().setLength(0);
        assertThat(check(edn, json, "--model", "list-append")).isEqualTo(check(file("txn.edn", txns), "--model", "list-append"));
    }

    @Test
    void the_reports_of_a_run_can_be_had_of_any_history() throws IOException {
        String bad = file("bad.edn", INVALID);
        Path report = directory.resolve("report");
        assertThat(check(bad, "--model", "register", "--out", report.toString())).isEqualTo(1);
        String again = "./minos check " + bad + " --model register";
        assertThat(Files.readString(report.resolve("report.html"))).contains("INVALID", "read → 2", again).doesNotContain("minos recheck");
        assertThat(Files.readString(report.resolve("junit.xml"))).contains("failures=\"1\"");
        assertThat(report.resolve("timeline.html")).content().contains("operations-columns-0");
        assertThat(Main.execute(new String[] {"recheck", report.toString()}, new PrintWriter(out, true), new PrintWriter(err, true))).isEqualTo(Main.USAGE);
        assertThat(err.toString()).contains("has a history that another tool recorded: check it again with " + again);
    }

    @Test
    void a_store_is_held_against_what_it_promises() throws IOException {
        String stale = VALID.replace(":f :write, :value 1", ":f :txn, :value [[:w :x 1]]").replace(":read, :value nil", ":txn, :value [[:r :x nil]]").replace(":read, :value 1", ":txn, :value [[:r :x nil]]");
        assertThat(check(file("stale.edn", stale), "--model", "rw-register")).isEqualTo(1);
        assertThat(check(file("stale.edn", stale), "--model", "rw-register", "--consistency-model", "serializable")).isZero();
        assertThat(out.toString()).contains("VALID ", "2 transactions, serializable, which allows the observed");
    }

    @Test
    void an_object_may_have_held_something_at_first() throws IOException {
        String held = VALID.replace(":write, :value 1", ":read, :value 0").replace(":read, :value 1", ":read, :value 0");
        assertThat(check(file("held.edn", held), "--model", "register")).isEqualTo(1);
        assertThat(out.toString()).contains("note: if it held something at first, say what: --initial VALUE");
        assertThat(check(file("held.edn", held), "--model", "register", "--initial", "0")).isZero();
        assertThat(check(file("held.edn", held), "--model", "rw-register", "--initial", "0")).isEqualTo(Main.USAGE);
        assertThat(check(file("held.edn", held), "--model", "register", "--initial", "{x 0}")).isEqualTo(Main.USAGE);
    }

    @Test
    void each_key_of_transactions_may_have_held_something_of_its_own() throws IOException {
        String held = "[{:process 0, :type :ok, :f :txn, :value [[:r :x 0] [:r :y 1]]}]";
        assertThat(check(file("keys.edn", held), "--model", "multi-register", "--initial", "{:x 0, :y 1}")).isZero();
        assertThat(check(file("keys.edn", held), "--model", "multi-register", "--initial", "{:x 0}")).isEqualTo(1);
    }

    @Test
    void one_engine_checks_another() throws IOException {
        assertThat(check(file("good.edn", VALID), "--model", "register", "--cross-check", "wgl", "--json")).isZero();
        JsonNode facts = json().at("/files/0/result/facts");
        assertThat(facts.path("cross-checked").asInt()).isEqualTo(1);
        assertThat(facts.path("disagreements").asInt()).isZero();
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(out.toString());
    }

    @Test
    void keys_are_judged_apart_and_side_by_side() throws IOException {
        StringBuilder keyed = new StringBuilder();
        for (int key = 0; key < 20; key++) {
            keyed.append(VALID.replaceAll(":value (\\w+)", ":value [" + key + " $1]"));
        }
        assertThat(check(file("keyed.edn", keyed.toString()), "--model", "register", "--jobs", "3")).isZero();
        assertThat(out.toString()).contains("40 operations on 20 objects, each linearizable");
        assertThat(check(file("keyed.edn", keyed.toString()), "--model", "register", "--keys", "none")).isZero();
        assertThat(out.toString()).as("one register that holds vectors").contains("40 operations on register, linearizable");
    }

    @Test
    void the_directory_of_a_run_stands_for_its_history_and_maelstroms_says_the_model() throws IOException {
        assertThat(check(directory.toString(), "--model", "register")).isEqualTo(Main.USAGE);
        assertThat(err.toString()).contains("is a directory without a history");

        file("history.edn", """
                {:process 0, :type :invoke, :f :txn, :value [[:w :x 1]]}
                {:process 0, :type :ok, :f :txn, :value [[:w :x 1]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
                {:process 1, :type :ok, :f :txn, :value [[:r :x nil]]}
                """);
        assertThat(check(directory.toString(), "--model", "rw-register")).isEqualTo(1);

        file("jepsen.log", "INFO jepsen.core: Command line:\nlein run test -w txn-rw-register --bin node --consistency-models read-committed\n");
        assertThat(check(directory.toString())).isZero();
        assertThat(out.toString()).contains("2 transactions, read-committed");
    }

    @Test
    void models_are_listed_with_their_operations() {
        assertThat(check("--models")).isZero();
        assertThat(out.toString()).contains("cas-register", "cas [old new]", "list-append");
    }

    @Test
    void a_history_of_our_own_needs_no_model() throws IOException {
        String own = """
                {"index": 0, "time": 0, "process": "runner", "type": "info", "f": "run", "value": {"historyVersion": 1, "target": "mine"}}
                {"index": 1, "time": 1, "process": "0", "type": "invoke", "f": "write", "value": {"key": "x", "value": "1"}}
                {"index": 2, "time": 2, "process": "0", "type": "ok", "f": "write", "value": {"key": "x", "value": "1"}}
                {"index": 3, "time": 3, "process": "1", "type": "invoke", "f": "read", "value": {"key": "x"}}
                {"index": 4, "time": 4, "process": "1", "type": "ok", "f": "read", "value": {"key": "x", "kv": {"key": "x", "value": "1"}}}
                """;
        String good = file("good.jsonl", own);
        String bad = file("bad.jsonl", own.replace("{\"key\": \"x\", \"value\": \"1\"}}}", "null}}"));
        Path report = directory.resolve("report");

        assertThat(check(good, "--out", report.toString())).isZero();
        assertThat(out.toString()).contains("VALID    linearizable-register", "VALID: Every checked guarantee held", "report " + report);
        assertThat(Files.readString(report.resolve("report.html"))).contains("mine", "./minos recheck " + report).doesNotContain("Run it again", "unnamed");
        assertThat(report.resolve("junit.xml")).exists();

        assertThat(check(good, bad)).isEqualTo(1);
        assertThat(out.toString()).contains("read x → missing", "2 files: 1 valid, 1 invalid, 0 unknown");
        out.getBuffer().setLength(0);
        assertThat(check(bad, "--json")).isEqualTo(1);
        assertThat(json().at("/files/0/checks").findValuesAsText("check")).contains("linearizable-register");

        assertThat(check(good, file("jepsen.edn", VALID))).isEqualTo(Main.USAGE);
        assertThat(err.toString()).startsWith("minos: --model is missing; ");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of("FILE", "--model is missing; there are register,"),
                Arguments.of("FILE --model towel", "there is no model towel; there are register,"),
                Arguments.of("--model register", "which history? give one FILE or more"),
                Arguments.of("FILE --model register --engine steam", "--engine cannot be \"steam\"; allowed are auto, wgl, justintime, zones, knossos, knossos-linear"),
                Arguments.of("FILE --model list-append --engine wgl", "--engine and --cross-check do not apply to list-append, which has a search of its own; leave them out"),
                Arguments.of("FILE --model register --format xml", "There is no format xml; there are edn, json, jepsen-log, minos."),
                Arguments.of("FILE --to xml", "--to cannot be \"xml\"; allowed are edn and json"),
                Arguments.of("FILE FILE --to edn", "--to writes one history: give one FILE"),
                Arguments.of("FILE --model mutex --initial 0", "--initial is not for mutex, which begins as it is"),
                Arguments.of("FILE --model register --initial [0", "The initial value must be one value, such as 0 or [1 2], not \"[0\"."),
                Arguments.of("FILE --model register --consistency-model serializable", "--consistency-model of a register must be linearizable or sequential"),
                Arguments.of("FILE --model rw-register --consistency-model eventual", "--consistency-model: there is no consistency model eventual; there are read-uncommitted, "),
                Arguments.of("FILE --model counter --total 5", "--total is for bank, not for counter"),
                Arguments.of("FILE --model register --jobs 0", "--jobs must be positive, not 0"),
                Arguments.of("FILE --model register --memory much", "--memory must be a size such as 512MiB, not \"much\""),
                Arguments.of("FILE --model register --memory 4000GiB", "--memory 4000GiB is more than the heap of "),
                Arguments.of("FILE --model register --time-limit soon", "--time-limit: \"soon\" is not a duration; write 500ms, 10s or 2m"),
                Arguments.of("FILE --model register --cross-check knossos --knossos-classpath /no/such.jar", "The class path of Knossos names /no/such.jar, which does not exist."));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line_and_the_exit_code_of_wrong_usage(String line, String message) throws IOException {
        String file = file("good.edn", VALID);
        assertThat(check(line.replace("FILE", file).split(" "))).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).startsWith("minos: " + message).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void a_history_without_times_is_drawn_in_the_order_of_its_events() throws IOException {
        String stale = file("stale.edn", VALID.replace(":read, :value 1", ":read, :value nil"));

        assertThat(check(stale, "--model", "register", "--out", directory.resolve("report").toString())).isEqualTo(1);

        assertThat(Files.readString(directory.resolve("report/report.html")))
                .containsSubsequence("#0, process 0", "left:0%;width:33.3", "#2, process 1", "left:66.", "has no times");
    }

    @Test
    void an_unreadable_file_does_not_hide_the_violation_of_a_run() throws IOException {
        String run = file("run.jsonl", """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"1"}}
                {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"1"}}
                {"index":3,"time":3,"process":"0","type":"invoke","f":"read","value":{"key":"x"}}
                {"index":4,"time":4,"process":"0","type":"ok","f":"read","value":{"key":"x","kv":null}}
                """);

        assertThat(check(file("empty.edn", ""), run)).isEqualTo(1);
        assertThat(err.toString()).contains("empty.edn");
    }
}
