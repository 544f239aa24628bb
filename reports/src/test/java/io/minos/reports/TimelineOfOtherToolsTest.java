package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.reports.TimelineTab.Pixel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the timelines of histories that other tools recorded. */
@Tag("programs")
class TimelineOfOtherToolsTest extends TimelineFixture {
    @TempDir
    private static Path runs;

    private static void check(Path file, String model) throws Exception {
        ModelSpec spec =
                new ModelSpec(model, null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.NONE, Set.of("cas"));
        Recording recording = spec.prepare(io.minos.checker.history.imported.HistoryFile.read(file, null));
        History history = recording.history(Map.of("file", "history.edn"));
        HistoryWriter.write(file.resolveSibling(Reports.HISTORY), history.events());
        Reports.write(
                file.getParent(),
                JUDGE.judge(history, List.of(spec.check(recording))),
                new ForeignHistory(recording, spec.orders(recording)));
    }

    /** @param operations each as {@code f|request|response|outcome}, by one client, a millisecond apart */
    private static Path checked(String name, String model, String... operations) throws Exception {
        StringBuilder history = new StringBuilder();
        long nanos = 0;
        for (String operation : operations) {
            String[] words = operation.split("\\|");
            String line = "{:process 0 :type :%s :f :%s :value %s :time %d}\n";
            nanos += 2_000_000;
            history.append(line.formatted("invoke", words[0], words[1], nanos));
            if (words.length > 2) history.append(line.formatted(words[3], words[0], words[2], nanos + 1_000_000));
        }
        Path run = Files.createDirectory(runs.resolve(name));
        check(Files.writeString(run.resolve("history.edn"), history), model);
        return run;
    }

    @Test
    void a_history_of_jepsen_without_times_has_an_axis_of_events_keys_writes_and_its_nemesis() throws Exception {
        Path run = Files.createDirectory(runs.resolve("jepsen"));
        Path file = Files.writeString(run.resolve("history.edn"), """
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process :nemesis :type :info :f :start :value "cut off n1"}
                {:process 1 :type :invoke :f :cas :value [1 2]}
                {:process 1 :type :info :f :cas :value [1 2]}
                {:process :nemesis :type :info :f :stop :value nil}
                {:process 2 :type :invoke :f :read :value nil}
                {:process 2 :type :ok :f :read :value 2}
                """);
        check(file, "cas-register");

        tab.open(run, "#key=object");
        assertThat(tab.operation(0).x()).isLessThan(tab.operation(2).x());
        tab.awaitText("#explanation", "#2 cas [1 2]\nthen object is 2");
        tab.click(tab.operation(4));
        tab.awaitText("#details", "#2 cas [1 2]");
        assertThat(tab.text("#details"))
                .contains("Events\n#4 to #5", "Request\nnil", "Response\n2", "line 7 of the original");
        tab.click(new Pixel(tab.scene("s.xOfTime(2.5)"), tab.strip("faults", 0).y()));
        tab.awaitText("#details h2", "start cut off n1");
    }

    @Test
    void a_valid_history_of_any_model_shows_its_linearization() throws Exception {
        Path run = Files.createDirectory(runs.resolve("queue"));
        check(Files.writeString(run.resolve("history.edn"), """
                {:process 0 :type :invoke :f :enqueue :value 1}
                {:process 1 :type :invoke :f :enqueue :value 2}
                {:process 0 :type :ok :f :enqueue :value 1}
                {:process 1 :type :ok :f :enqueue :value 2}
                {:process 0 :type :invoke :f :dequeue :value nil}
                {:process 0 :type :ok :f :dequeue :value 2}
                """), "fifo-queue");
        tab.open(run, "#op=4");
        tab.awaitText("#details .writer", "#1 enqueue 2");
        assertThat(browser.evaluate(
                        "timeline.scene.points.steps.map(step => timeline.scene.run.operations.index[step.row])"))
                .isEqualTo("1,0,4");
        assertThat(tab.text("#details")).containsPattern("State before\n.*2.*1.*\nState after\n[^2]*1[^2]*\n");
    }

    @Test
    void a_read_of_a_value_that_nobody_wrote_opens_with_the_order_of_its_object() throws Exception {
        Path run = Files.createDirectory(runs.resolve("unwritten"));
        check(Files.writeString(run.resolve("history.edn"), """
                {:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :ok :f :write :value 1}
                {:process 1 :type :invoke :f :read :value nil}
                {:process 1 :type :ok :f :read :value 9}
                """), "cas-register");
        tab.open(run, "#violation=1&op=2");
        assertThat(tab.shown()).containsExactly(0L, 2L);
        tab.awaitText("#explanation .step", "#0 write 1");
        tab.awaitText("#details", "No operation wrote this value.");
    }

    @Test
    void only_values_and_elements_are_traced_to_writes() throws Exception {
        tab.open(checked("sum", "counter", "add|1|1|ok", "add|2|2|ok", "read|nil|3|ok"), "#op=4");
        tab.awaitText("#details", "not traced to one write");
        tab.open(checked("twice", "fifo-queue", "enqueue|1|1|ok", "enqueue|1|1|ok", "dequeue|nil|1|ok"), "#op=4");
        tab.awaitText("#details", "Any of 2 writes");
        // These two have the same String.hashCode().
        String first = '"' + "x".repeat(300) + "Aa\"";
        String second = '"' + "x".repeat(300) + "BB\"";
        tab.open(
                checked(
                        "long",
                        "register",
                        "write|" + first + "|" + first + "|ok",
                        "write|" + second + "|" + second + "|ok",
                        "read|nil|" + first + "|ok"),
                "#op=4");
        tab.awaitText("#details .writer", "#0 write");
    }

    @Test
    void following_the_key_of_a_wrong_refusal_keeps_its_order_and_a_last_open_operation_shows() throws Exception {
        Path run =
                checked("refused", "cas-register", "write|1|1|ok", "cas|[1 2]|[1 2]|fail", "read|nil|1|ok", "write|3");
        tab.open(run, "#violation=1&scope=all&key=object");
        tab.awaitText("#explanation", "A longest valid order");
        tab.open(run, "");
        assertThat(tab.scene("s.to - s.axis.start[s.run.operations.rowOf(6)]")).isPositive();
    }
}
