package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Bound;
import io.minos.checker.verdict.Experiment.Driver;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What was to stay true, how much was broken for it, and how busy the clients were. */
class ExperimentsTest {
    private static Judgement judged(History history) {
        return new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(
                        history,
                        CheckRegistry.named(List.of("linearizable-register", "availability", "faults"), Map.of()));
    }

    private static Judgement judged(String line) {
        return judged(Notation.history(line));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   writesAgain=1500 | 0 w x 1 | fault f1 kill n1 | (0 w x 2 | +1000 | 0) | healed f1 true;              writesAgain took 1003 ms at most, and may take 1500 ms
            INVALID; writesAgain=900 | 0 w x 1 | fault f1 kill n1 | (0 w x 2 | +1000 | 0) | healed f1 true;               For 1001 ms from 0.005 s on
            UNKNOWN; writesAgain=1500 | 0 w x 1 | fault f1 kill n1 | (0 w x 2 | +1000 | 0) | healed f1 false;             has no evidence that it took effect
            UNKNOWN; writesAgain=1500 | 0 w x 1 | fault f1 kill n1 | 0 w x 2 | healed f1 true | abort why;          The run was aborted after
            VALID;   writesAgain=1500 | 0 w x 1 | fault f1 kill n1 | 0 r x - | 0 w x 2 | healed f1 true;            writesAgain took
            """)
    void a_hypothesis_holds_if_its_limits_do_and_the_faults_were_there(Verdict outcome, String line, String why) {
        assertThat(judged("hypothesis quick " + line).experiment().hypothesis()).satisfies(stated -> {
            assertThat(stated.text()).isEqualTo("quick");
            assertThat(stated.outcome()).isEqualTo(outcome);
            assertThat(stated.why()).contains(why);
        });
    }

    @Test
    void without_limits_all_checks_decide_on_it() {
        String lost = "hypothesis nothing-is-lost | 0 w x 1 | fault f1 kill n1 | healed f1 true | 0 r x -";
        Judgement judgement = new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(Notation.history(lost), CheckRegistry.named(List.of("linearizable-register"), Map.of()));

        assertThat(judgement.experiment().hypothesis())
                .isEqualTo(new Hypothesis("nothing-is-lost", Verdict.INVALID, judgement.reason()));
    }

    @Test
    void a_run_that_was_aborted_is_no_pass_and_hides_no_violation() {
        String run = "limits withoutSuccess=9000 | 0 w x 1 | fault f1 kill n1 | healed f1 true | abort slow";
        assertThat(judged(run)).satisfies(judgement -> {
            assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(judgement.reason()).isEqualTo("The run was aborted after 0.0 s: slow.");
        });
        assertThat(judged(run + " | 0 r x -")).satisfies(judgement -> {
            assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
            assertThat(judgement.reason())
                    .startsWith("linearizable-register: ")
                    .endsWith("The run was aborted after 0.0 s: slow.");
        });
    }

    @Test
    void a_load_that_fail_fast_ended_is_no_pass_if_the_violation_is_not_confirmed() {
        String run = "limits withoutSuccess=9000 | 0 w x 1 | fault f1 kill n1 | healed f1 true";
        ObjectNode stopped =
                JsonNodeFactory.instance.objectNode().put("check", "watch").put("reason", "an event is missing");

        assertThat(judged(withFailFast(run, stopped))).satisfies(judgement -> {
            assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(judgement.reason())
                    .isEqualTo("--fail-fast ended the load 0.0 s into the run, at a violation that the check"
                            + " of the whole history did not confirm (watch: an event is missing).");
        });
        assertThat(judged(withFailFast(run + " | 0 r x -", stopped)).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judged(withFailFast(
                                run, JsonNodeFactory.instance.objectNode().put("gaveUp", "no memory")))
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    private static History withFailFast(String line, ObjectNode note) {
        List<Event> events = new ArrayList<>(Notation.events(line));
        events.add(new Event(
                events.size(),
                events.get(events.size() - 1).timeNanos(),
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.FAIL_FAST,
                note,
                null,
                null));
        return History.of(events);
    }

    @Test
    void the_blast_radius_is_what_was_broken_at_a_time_and_what_went_there_meanwhile() {
        String both = "fault f2 pause n1 n2 | 1:n2 w x 3 | 0:n3 w x 4 | healed f2 true";
        Experiment experiment = judged("nodes n1 n2 n3 | 0 w x 1 | fault f1 kill n1 | 0 w x 2 | " + both
                        + " | 1:n2 w x 5 | healed f1 true | fault f3 kill n3 | healed f3 true | 0 w x 6")
                .experiment();

        assertThat(experiment.blastRadius()).isEqualTo(new Experiment.BlastRadius(2, 3, 2, 6));
        assertThat(experiment.sentences())
                .containsExactly(
                        "At most 2 of 3 nodes were under faults at a time, and 33% of the load went to them meanwhile.");
        assertThat(judged("nodes n1 | 0 w x 1").experiment()).isEqualTo(Experiment.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "190, 0.9, 0, 1.9, 1, NONE, the driver took 1.9 of 2 processors",
        "95, 0.97, 0, 0.4, 0.6, STORE, The store was the bottleneck: the clients waited for responses 97% of the time",
        "95, 0.5, 0.4, 0.4, 0.6, STORE, waited for responses 50% of the time and backed off after errors 40%",
        "95, 0.97, 0, 0.4, 0.95, MACHINE, This machine was the bottleneck: its processors were busy 95%",
        "95, 0.97, 0, 1.9, 1, DRIVER, The driver was the bottleneck: it took 1.9 of 2 processors",
        "95, 0.2, 0, 1, 0.5, DRIVER, its clients waited for responses 20% of the time",
        "95, 0.6, 0, 0.4, 0.5, STORE, the clients waited for responses 60% of the time"
    })
    void what_kept_the_load_from_its_rate_follows_from_who_was_busy(
            double reached,
            double waiting,
            double resting,
            double processors,
            double machine,
            Bound bound,
            String words) {
        Driver driver = new Driver(200, reached, waiting, resting, processors, 2, machine);

        assertThat(driver.bound()).isEqualTo(bound);
        assertThat(driver.sentence())
                .startsWith("200 operations a second were requested, and ")
                .contains(words);
    }

    @Test
    void the_file_has_it_all_again(@TempDir Path directory) throws Exception {
        List<Event> events = new ArrayList<>(
                Notation.events(
                        "hypothesis quick writesAgain=1500 | 0 w x 1 | fault f1 kill n1 | 0 w x 2 | healed f1 true | abort slow"));
        ((ObjectNode) Objects.requireNonNull(events.get(0).value())).put("rate", 200);
        ObjectNode rate = ((ObjectNode)
                        Objects.requireNonNull(events.get(events.size() - 1).value())
                                .deepCopy())
                .removeAll()
                .put("reached", 95)
                .put("waiting", 0.9)
                .put("ofProcessors", 2);
        events.add(new Event(
                events.size(),
                events.get(events.size() - 1).timeNanos(),
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.RATE,
                rate,
                null,
                null));
        Judgement judgement = judged(History.of(events));
        Path file = directory.resolve("result.json");
        JudgementFile.write(judgement, file);

        assertThat(judgement.experiment().driver()).isEqualTo(new Driver(200, 95, 0.9, 0, 0, 2, 0));
        assertThat(JudgementFile.read(file).experiment()).isEqualTo(judgement.experiment());
        assertThat(Files.readString(file)).contains("\"bound\" : \"store\"");
    }
}
