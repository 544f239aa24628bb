package io.minos.checker.measure.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs in which everything is optional. {@code kill} takes effect, {@code kill-} has none, and {@code kill?} is never
 * injected. {@code [} begins an episode or a storm, {@code 1]} completes episode 1, and {@code 1-]} ends it early.
 */
final class OptionalPartsTest {
    private final List<Event> events = new ArrayList<>();
    private final ObjectNode run = object();
    private long beganNanos;

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private void note(String f, ObjectNode value) {
        events.add(new Event(
                events.size(),
                events.size(),
                f.startsWith("fault") ? Event.NEMESIS : Event.RUNNER,
                null,
                Event.Type.INFO,
                f,
                value,
                null,
                null));
    }

    private void add(String word) {
        switch (word) {
            case "regression" -> run.putObject("repeatRate").put("failed", 9).put("runs", 10);
            case "sweep" -> run.put("sweeps", true);
            case "skipped" -> run.put("faultsLeftOut", "power-cut");
            case "three-planned" -> note("planned-load", object().put("episodes", 3));
            case "[" -> beganNanos = events.size();
            case "storm]" ->
                note(
                        PlayedRound.EVENT,
                        object().put("rate", 1).put("beganNanos", beganNanos).put("endedNanos", events.size()));
            case "1]", "2]", "1-]", "2-]" ->
                note(
                        PlayedEpisode.EVENT,
                        new PlayedEpisode(
                                        word.charAt(0) - '0',
                                        "e",
                                        true,
                                        beganNanos,
                                        events.size(),
                                        List.of(),
                                        List.of(),
                                        word.contains("-") ? "no sign came" : "",
                                        true)
                                .json());
            default -> addFault(word);
        }
    }

    private void addFault(String word) {
        ObjectNode fault = object().put("id", "f" + events.size())
                .put("kind", word.replaceAll("[-?]$", ""))
                .put("optional", true);
        fault.putArray("target").add("n1");
        note(word.endsWith("?") ? F.FAULT_MISSED : F.FAULT_INJECT, fault);
        if (!word.endsWith("?")) {
            note(F.FAULT_HEALED, fault.deepCopy().put("effective", !word.endsWith("-")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [ pause 1-] [ pause 1-]                     | no episode was completed in 2 attempts: no sign came
            [ pause kill- 1]                            | no episode was completed in 1 attempt: fault f3 (kill of n1)
            [ 1-]                                       | no episode was completed
            [ pause 1-] [ pause kill 2]                 |
            [ pause 1-] [ kill storm]                   |
            pause kill- partition?                      |
            regression [ pause 1-] [ pause 1-] kill     | episode 1 of this regression test was never completed in 2
            regression [ pause 1-] [ pause kill 1]      |
            regression [ pause 1] [ kill 2-] [ kill 2-] | episode 2 of this regression test was never completed
            regression [ pause kill- 1] [ pause- kill 1]| episode 1 of this regression test was never completed
            regression three-planned [ kill 1]          | before all episodes of this regression test had their turn
            regression pause kill- kill-                | no kill of this regression test took effect
            regression pause kill?                      | no kill of this regression test took effect
            regression pause kill- kill                 |
            regression skipped pause                    | this regression test needs power-cut
            regression [ pause kill- storm]             |
            regression sweep pause kill-                |
            """)
    void optional_parts_may_miss_unless_the_run_then_tests_nothing(String words, String doubt) {
        note(F.RUN, run);
        List.of(words.split(" ")).forEach(this::add);
        History history = History.of(events);

        CheckResult result = new FaultsEffective().check(history, Budget.unlimited());

        assertThat(new FaultsEffective().concerns(history)).isTrue();
        assertThat(result.verdict()).as(result.reason()).isEqualTo(doubt == null ? Verdict.VALID : Verdict.UNKNOWN);
        assertThat(result.reason()).contains(doubt == null ? "with evidence" : doubt);
    }
}
