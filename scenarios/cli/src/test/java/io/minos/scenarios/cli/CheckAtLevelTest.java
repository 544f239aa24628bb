package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.txn.ConsistencyModel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks a write skew, which snapshot isolation allows and serializability forbids. */
class CheckAtLevelTest {
    private static final String RUN = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,"promises":{"reads":"sequential","isolation":"snapshot-isolation","durable":true,"settleMillis":1000}}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"txn","value":{"ops":[["r","x",null],["w","y","1"]]}}
            {"index":2,"time":2,"process":"1","type":"invoke","f":"txn","value":{"ops":[["r","y",null],["w","x","2"]]}}
            {"index":3,"time":3,"process":"0","type":"ok","f":"txn","value":{"ops":[["r","x",null],["w","y","1"]]}}
            {"index":4,"time":4,"process":"1","type":"ok","f":"txn","value":{"ops":[["r","y",null],["w","x","2"]]}}
            {"index":5,"time":5,"process":"2","type":"invoke","f":"txn","value":{"ops":[["r","x",null],["r","y",null]]}}
            {"index":6,"time":6,"process":"2","type":"ok","f":"txn","value":{"ops":[["r","x","2"],["r","y","1"]]}}
            """;
    private static final String STALE_READ = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"x","value":"1"}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"x","value":"1"}}
            {"index":3,"time":3,"process":"1","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":4,"time":4,"process":"1","type":"ok","f":"read","value":{"key":"x","kv":null}}
            {"index":5,"time":5,"process":"1","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":6,"time":6,"process":"1","type":"ok","f":"read","value":{"key":"x","kv":{"key":"x","value":"1"}}}
            """;
    private static final String LISTS = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"list-txn","value":{"ops":[{"key":"x"},{"key":"y","append":"1"}]}}
            {"index":2,"time":2,"process":"1","type":"invoke","f":"list-txn","value":{"ops":[{"key":"y"},{"key":"x","append":"2"}]}}
            {"index":3,"time":3,"process":"0","type":"ok","f":"list-txn","value":{"ops":[{"key":"x"},{"key":"y","append":"1"}],"lists":[{"elements":[]}]}}
            {"index":4,"time":4,"process":"1","type":"ok","f":"list-txn","value":{"ops":[{"key":"y"},{"key":"x","append":"2"}],"lists":[{"elements":[]}]}}
            {"index":5,"time":5,"process":"2","type":"invoke","f":"list-txn","value":{"ops":[{"key":"x"},{"key":"y"}]}}
            {"index":6,"time":6,"process":"2","type":"ok","f":"list-txn","value":{"ops":[{"key":"x"},{"key":"y"}],"lists":[{"elements":["2"]},{"elements":["1"]}]}}
            """;
    private static final String DIRTY_READ = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","type":"invoke","f":"txn","value":{"ops":[["w","x","1"]]}}
            {"index":2,"time":2,"process":"0","type":"ok","f":"txn","value":{"ops":[["w","x","1"]]}}
            {"index":3,"time":3,"process":"0","type":"invoke","f":"txn","value":{"ops":[["w","x","2"]]}}
            {"index":4,"time":4,"process":"1","type":"invoke","f":"txn","value":{"ops":[["r","x",null]]}}
            {"index":5,"time":5,"process":"1","type":"ok","f":"txn","value":{"ops":[["r","x","2"]]}}
            {"index":6,"time":6,"process":"0","type":"fail","f":"txn","value":{"ops":[["w","x","2"]]}}
            {"index":7,"time":30000000000,"process":"1","type":"invoke","f":"txn","value":{"ops":[["r","x",null]]}}
            {"index":8,"time":30000000001,"process":"1","type":"ok","f":"txn","value":{"ops":[["r","x","1"]]}}
            {"index":9,"time":30000000002,"process":"2","type":"invoke","f":"txn","value":{"ops":[["r","x",null]]}}
            {"index":10,"time":30000000003,"process":"2","type":"ok","f":"txn","value":{"ops":[["r","x","1"]]}}
            """;
    private static final String EDN = """
            {:process 0 :type :invoke :f :txn :value [[:r :x nil] [:append :y 1]]}
            {:process 1 :type :invoke :f :txn :value [[:r :y nil] [:append :x 2]]}
            {:process 0 :type :ok :f :txn :value [[:r :x []] [:append :y 1]]}
            {:process 1 :type :ok :f :txn :value [[:r :y []] [:append :x 2]]}
            {:process 2 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}
            {:process 2 :type :ok :f :txn :value [[:r :x [2]] [:r :y [1]]]}
            """;

    private String printed = "";

    @TempDir
    Path directory;

    @BeforeEach
    void write_the_histories() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("run")).resolve("history.jsonl"), RUN);
        Files.writeString(directory.resolve("stale.jsonl"), STALE_READ);
        Files.writeString(directory.resolve("lists.jsonl"), LISTS);
        Files.writeString(directory.resolve("dirty.jsonl"), DIRTY_READ);
        Files.writeString(directory.resolve("skew.edn"), EDN);
    }

    /** Runs a command line in which {@code @} stands for the test's directory. */
    private int minos(String line) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code = Main.execute(line.replace("@", directory + "/").split(" "), out, out);
        printed = text.toString();
        return code;
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check @run                                                | 0   | isolation
            check @run --consistency-model serializable               | 1   | G2-item
            check @run --consistency-model read-committed,causal      | 0   | transactions are causal
            check @run --consistency-model prefix,cursor-stability    | 254 | a run is checked at one level
            recheck @run --consistency-model strict-serializable      | 1   | not the run's own result
            check @stale.jsonl                                        | 1   | linearizable-register
            check @stale.jsonl --reads sequential --settle 1m         | 0   | reads are sequential
            check @stale.jsonl --reads sequential --durable false     | 0   | acknowledged writes may be lost
            check @stale.jsonl --reads sequential --durable false --lost-under kill,pause | 0 | lost under kill, pause
            check @stale.jsonl --durable false --lost-under kil       | 254 | takes kinds or traits of faults
            check @stale.jsonl --lost-under kill                      | 254 | needs --durable false
            check @dirty.jsonl --reads eventual                       | 2   | state promises.isolation
            check @dirty.jsonl --reads eventual -c read-uncommitted   | 0   | allows the observed G1a
            check @stale.jsonl --reads fresh                          | 254 | allowed are linearizable, sequential
            check @stale.jsonl --consistency-model serializable       | 254 | the history has none
            check @stale.jsonl --model register --reads eventual      | 254 | without --model
            check @lists.jsonl -m list-append                         | 1   | G2-item
            check @lists.jsonl -m list-append -c snapshot-isolation   | 0   | demonstrated: 3 transactions
            check @skew.edn -m list-append -c consistent-view         | 0   | allows the observed G2-item
            check @skew.edn -m list-append -c update-serializable     | 254 | name serializable, which implies it
            check @run -c PL-FCV                                      | 254 | or consistent-view, which is weaker
            check @run -c monotonic-view                              | 254 | name consistent-view, which implies it
            check @run -c monotonic-snapshot-read                     | 254 | or read-committed, which is weaker
            check @run -m rw-register                                 | 1   | G2-item
            check -m rw-register -c causal --require-proof @run       | 0   | demonstrated: 3 transactions
            levels @stale.jsonl                                       | 254 | has no transactions
            levels @run --model list-append                           | 254 | has no transactions of list-append
            check --require-proof @run                                | 254 | --require-proof=linearizable-register
            check @run --require-proof=isolatoin                      | 254 | there is no check isolatoin
            check @run --require-proof=evidence                       | 0   | measured:
            check @run --require-proof=evidence,watch                 | 2   | a proof is required
            """)
    void a_run_is_checked_against_the_guarantees_of_the_command_line(String line, int code, String words) {
        assertThat(minos(line)).as(printed).isEqualTo(code);
        assertThat(printed).contains(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lists.jsonl", "skew.edn"})
    void levels_names_the_strongest_level_that_holds_and_the_weakest_that_does_not(String file) throws IOException {
        assertThat(minos("levels @" + file)).as(printed).isZero();
        assertThat(printed)
                .containsPattern("\n  snapshot-isolation +demonstrated +demonstrated +demonstrated\\R")
                .containsPattern("\n  serializable( +violated: G2-item){3}\\R")
                .contains(
                        "Strongest levels that hold: strong-snapshot-isolation (demonstrated)",
                        "Violated: repeatable-read. T1 ");

        assertThat(minos("levels --json @" + file)).isZero();
        assertThat(json().get("strongestSatisfied")).hasToString("[\"strong-snapshot-isolation\"]");
        assertThat(json().get("levels"))
                .hasSize(ConsistencyModel.values().length)
                .first()
                .hasToString("{\"level\":\"read-uncommitted\",\"verdict\":\"valid\",\"passed\":\"proved\"}");
    }

    @Test
    void levels_judges_reads_at_replicas_apart() throws IOException {
        Files.writeString(
                directory.resolve("replica.jsonl"),
                RUN.replace("\"durable\"", "\"replicas\":{\"reads\":\"eventual\",\"isolation\":\"prefix\"},\"durable\"")
                        + """
                {"index":7,"time":7,"process":"2","type":"invoke","f":"txn","value":{"ops":[["r","x",null]]}}
                {"index":8,"time":8,"process":"2","type":"ok","f":"txn","value":{"ops":[["r","x",null]]},"facts":{"replica":true}}
                """);

        assertThat(minos("levels @replica.jsonl")).as(printed).isZero();
        assertThat(printed)
                .contains(
                        "Strongest levels that hold: strong-snapshot-isolation",
                        "with them, the strongest levels that hold are snapshot-isolation",
                        "G2-item (write skew), for example");
    }

    @Test
    void a_history_without_evidence_leaves_every_level_undecided() throws IOException {
        Files.writeString(
                directory.resolve("silent.edn"), EDN.lines().findFirst().orElseThrow());

        assertThat(minos("levels @silent.edn")).as(printed).isEqualTo(2);
        assertThat(printed)
                .contains("Strongest levels that hold: none", "Undecided: ")
                .doesNotContain("demonstrated");
    }

    @Test
    void a_recheck_at_another_level_leaves_the_result_of_the_run_alone() throws IOException {
        assertThat(minos("recheck @run")).isZero();
        String result = Files.readString(directory.resolve("run/result.json"));

        assertThat(minos("recheck @run --consistency-model serializable")).isEqualTo(1);
        assertThat(minos("recheck @run --consistency-model serializable --out @other"))
                .isEqualTo(1);

        assertThat(directory.resolve("run/result.json")).hasContent(result);
        assertThat(directory.resolve("run/history.jsonl")).hasContent(RUN);
        assertThat(directory.resolve("other/result.json")).content().contains("\"recordedWith\"", "snapshot-isolation");
        assertThat(minos("recheck @other")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -m list-append -f edn -c snapshot-isolation -s 1000 -p svg -t 5000 -b 65536 | 0   | VALID
            -m list-append -c serializable --plot-format png --cycle-search-timeout 1   | 1   | INVALID
            -m list-append -c snapshot-isolation -a G0,G1,G-single-item,GSIb,internal   | 0   | VALID
            -m list-append -c serializable --anomalies G2,write-skew,lost-update        | 1   | INVALID
            -m list-append -c snapshot-isolation --anomalies G0,G2                      | 254 | add repeatable-read
            -m list-append -c serializable --anomalies G1c-realtime                     | 254 | add strong-read-committed
            -m list-append --anomalies G7                                               | 254 | no anomaly of this name
            -m list-append --allow-negative-balances                                    | 254 | is for bank
            """)
    void the_options_of_elle_cli_are_honoured_or_refused(String options, int code, String words) {
        assertThat(minos("check " + options + " @skew.edn")).as(printed).isEqualTo(code);
        assertThat(printed).contains(words);
    }

    @Test
    void as_in_elle_cli_verbose_prints_json_and_the_directory_gets_only_violations() throws IOException {
        String line = "check --model list-append --verbose --directory @results @skew.edn --consistency-models ";

        assertThat(minos(line + "snapshot-isolation")).isZero();
        assertThat(json().get("valid?").booleanValue()).isTrue();
        assertThat(directory.resolve("results")).doesNotExist();

        assertThat(minos(line + "serializable")).isEqualTo(1);
        assertThat(minos(line + "serializable")).isEqualTo(1);
        assertThat(json().get("valid?").toString()).isEqualTo("false");
        assertThat(directory.resolve("results/skew.edn/report.html")).exists();
        assertThat(directory.resolve("results/skew.edn-2/report.html")).exists();
    }
}
