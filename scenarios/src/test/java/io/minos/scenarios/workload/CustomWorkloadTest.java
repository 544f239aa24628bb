package io.minos.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.SequentialModel;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.generator.Generator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads that a scenario file defines or names by their class, from the command line. */
@Timeout(180)
public class CustomWorkloadTest {
    /** A counter whose only operation returns the new count. */
    public record Tally(int start) implements CustomWorkload, SequentialModel<Integer, Tally.CountUp> {
        public record CountUp(int by) {}

        public Tally() {
            this(0);
        }

        @Override
        public OperationGenerator generator() {
            return Generators.of(context -> new CountUp(1 / start));
        }

        @Override
        public Integer initial() {
            return start;
        }

        @Override
        public Transition<Integer> apply(Integer count, CountUp up) {
            return new Transition<>(count + up.by(), count + up.by());
        }
    }

    @TempDir
    Path directory;

    private static String minos(int exitCode, Object... arguments) {
        var out = new StringWriter();
        var printer = new PrintWriter(out, true);
        assertThat(Cli.execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new), printer, printer))
                .as("%s", out)
                .isEqualTo(exitCode);
        return out.toString();
    }

    private Path scenario(String workload) throws IOException {
        return Files.writeString(directory.resolve("own.yaml"), "name: own\nworkloads: [{" + workload + "}]\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind: stock, writes: [add]                                 | must have either a model or a checker
            kind: stock, reads: [level], model: set                    | under writes
            kind: set, writes: [add], model: set                       | Minos already uses the name set
            kind: stock, writes: [draw], model: set                    | cannot have the name "draw"
            kind: stock, writes: [add], model: fifo-quue               | lists the built-in models
            kind: stock, writes: [add], model: set, keys: 1001         | keys must be 0 to 1000
            kind: stock, writes: [admit], model: fifo-queue            | has only enqueue, dequeue
            kind: com.example.Missing                                  | name its jar with --classpath
            kind: java.lang.String                                     | is not a CustomWorkload
            kind: stock, writes: [add], model: set                     | which the store does not support""")
    void a_wrong_workload_is_refused_in_one_line(String workload, String words) throws IOException {
        assertThat(minos(254, "run", scenario(workload), "--dry-run"))
                .contains(words)
                .hasLineCount(1);
    }

    @Test
    void a_saved_scenario_keeps_its_workloads_and_its_digest_ignores_their_directory() {
        String yaml = "name: own\nworkloads: [{kind: '" + Tally.class.getName() + "', start: 3},"
                + " {kind: stock, writes: [add], checker: sh 'my checker.sh'}]";
        Scenario here = ScenarioFile.parse("here/own.yaml", yaml);
        Scenario there = ScenarioFile.parse("there/own.yaml", yaml);

        assertThat(ScenarioFile.parse("run/scenario.yaml", ScenarioText.full(here)))
                .isEqualTo(here)
                .isNotEqualTo(there);
        assertThat(ScenarioContent.of(here, here)).isEqualTo(ScenarioContent.of(there, there));
    }

    @Test
    @Tag("programs")
    void another_scenario_gets_the_workload_with_the_store() {
        StoreRuns.assumeInstalled("python3");
        String target = "program:" + Manual.ROOT.resolve("examples/inventory/inventory.yaml");

        assertThat(minos(0, "run", "kills", "--target", target, "--dry-run"))
                .contains(": stock", "Skipped workloads: register");
        assertThat(minos(0, "run", "kills", "--target", target, "--workload", "stock", "--dry-run"))
                .doesNotContain("Skipped");
    }

    @Test
    void an_exception_in_a_generator_names_the_workload_and_the_line() {
        assertThatThrownBy(() -> Generator.of(new Tally(), f -> true).next(new SplittableRandom(1)))
                .hasMessageContainingAll("the generator of the workload tally threw", "at CustomWorkloadTest.java:");
    }

    @ParameterizedTest
    @CsvSource({"5, 0, linearizable", "3, 1, the model returns 5"})
    void check_takes_the_class_of_a_model(int second, int exitCode, String words) throws IOException {
        Path history = Files.writeString(directory.resolve("history.edn"), """
                {:process 0 :type :invoke :f :count-up :value [:a 2]} {:process 0 :type :ok :f :count-up :value [:a 2]}
                {:process 0 :type :invoke :f :count-up :value [:b 1]} {:process 0 :type :ok :f :count-up :value [:b 1]}
                {:process 1 :type :invoke :f :count-up :value [:a 3]} {:process 1 :type :ok :f :count-up :value [:a %d]}
                """.formatted(second));

        assertThat(minos(
                        exitCode,
                        "check",
                        history,
                        "--model",
                        Tally.class.getName(),
                        "--out",
                        directory.resolve("report")))
                .contains(words);
    }

    private String recheck(int exitCode, String field, String python) throws IOException {
        Files.writeString(directory.resolve("judge.py"), "import json, sys\n" + python);
        return minos(
                exitCode,
                "recheck",
                directory.resolve("run"),
                "--scenario",
                scenario("kind: stock, writes: [reserve], " + field + ": python3 judge.py"));
    }

    @Test
    @Tag("programs")
    void the_inventory_is_valid_by_its_model_and_can_be_judged_by_other_programs() throws IOException {
        StoreRuns.assumeInstalled("python3");
        Path run = directory.resolve("run");

        assertThat(minos(
                        0,
                        "run",
                        Manual.ROOT.resolve("examples/inventory/inventory.yaml"),
                        "--time-limit",
                        "4s",
                        "--out",
                        run))
                .containsPattern("VALID +workload-stock +demonstrated")
                .doesNotContain("skipped");
        assertThat(run.resolve("report.html")).content().contains("Commonest texts");
        assertThat(minos(254, "recheck", run)).contains("--scenario FILE");
        assertThat(recheck(2, "model", "print('{\"state\": 0}')\njson.loads(input())['amount']"))
                .contains("the model failed on", "KeyError: 'amount'");
        assertThat(recheck(2, "model", "print('{\"state\": 0}')\nfor line in sys.stdin: print('{\"states\": [0]}')"))
                .contains("the model accepts everything");
        assertThat(recheck(
                        2,
                        "model",
                        "print('{\"state\": 0}')\nfor line in sys.stdin: print('{\"state\": 0, \"reslt\": 0}')"))
                .contains("is not a JSON object with just state and result");
        assertThat(recheck(2, "checker", "print('fine')")).contains("printed \"fine\", which is not a JSON object");
        assertThat(recheck(1, "checker", """
                last = [op for op in map(json.loads, sys.stdin) if op["final"]][-1]
                print(json.dumps({"kind": "too-late", "message": "It ends on " + last["node"], "operations": [last["index"]]}))
                """)).contains("Too late: ", "It ends on n3");
        assertThat(run.resolve("result.json")).content().doesNotContain("too-late");
    }

    /** The store keeps everything in memory, so a kill loses it. */
    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"pause, VALID", "kill, INVALID"})
    void queues_logs_and_ids_are_judged_through_an_adapter(String fault, Verdict verdict) throws IOException {
        StoreRuns.assumeInstalled("python3");
        Files.copy(Path.of("src/test/python/queue_store.py"), directory.resolve("store.py"));
        Path file = Files.writeString(directory.resolve("queues.yaml"), """
                name: queues
                cluster:
                  nodes: 1
                  start: python3 store.py serve {port}
                  adapter: python3 store.py adapt {port}
                  speaks: [total-queue, fifo-queue, kafka, unique-ids]
                workloads: [{kind: total-queue, queues: 9}, {kind: fifo-queue, queues: 9}, {kind: kafka}, {kind: unique-ids},
                  {kind: '%s', start: 1}, {kind: jobs, writes: [enqueue, enqueue, dequeue], model: total-queue}]
                concurrency: 2
                rate: 400
                duration: 2s
                faults: [{kind: %s, target: n1, afterOperations: 300, for: 300ms}]
                """.formatted(Tally.class.getName(), fault));

        String console = minos(verdict.exitCode(), "run", file, "--seed", 1, "--out", directory.resolve("run"));

        for (String kind : List.of("total-queue", "fifo-queue", "kafka", "unique-ids", "tally", "jobs")) {
            assertThat(console).containsPattern(" " + verdict + " +workload-" + kind);
        }
    }
}
