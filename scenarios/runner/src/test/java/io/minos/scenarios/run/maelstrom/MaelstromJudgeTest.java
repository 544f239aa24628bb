package io.minos.scenarios.run.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** True histories of each workload, and copies of them in which one response is changed. */
class MaelstromJudgeTest {
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofSeconds(60));
    private static final int REQUESTS_AFTER_HEAL = 6;
    private static final int CHANGES_PER_RESPONSE_MAX = 8;

    static Stream<Arguments> workloads() {
        return Workloads.names().stream()
                .flatMap(name -> Stream.of(Arguments.of(name, false), Arguments.of(name, true)));
    }

    private static List<Event> history(String workload, boolean timeouts) {
        return CorrectNode.history(workload, timeouts, JsonNodeFactory.instance.objectNode());
    }

    @ParameterizedTest(name = "{0}, timeouts {1}")
    @MethodSource("workloads")
    @Tag("long")
    void a_true_history_is_valid_and_each_impossible_change_is_found_and_named(String workload, boolean timeouts) {
        List<Event> events = history(workload, timeouts);
        Judgement truth = MaelstromJudge.judge(events, JUDGE);
        assertThat(truth.verdict()).as(truth.reason()).isEqualTo(Verdict.VALID);
        assertThat(ModelSpec.names())
                .as("the names that a policy may ask for")
                .contains(truth.checks().get(0).check());

        List<Event> responses =
                events.stream().filter(event -> event.type() == Event.Type.OK).toList();
        int tried = 0;
        for (int i = 0; i < responses.size(); i += i < responses.size() - 12 ? 6 : 1) {
            Event event = responses.get(i);
            List<JsonNode> changes = impossible(workload, event);
            Collections.shuffle(changes, new Random(i));
            for (JsonNode changed : changes.subList(0, Math.min(changes.size(), CHANGES_PER_RESPONSE_MAX))) {
                Judgement judgement = MaelstromJudge.judge(with(events, event, Event.Type.OK, changed), JUDGE);
                assertThat(judgement.checks().get(0).anomalies())
                        .as("%s as %s: %s", event.value(), changed, judgement.reason())
                        .anyMatch(anomaly -> anomaly.operations().contains(event.index() - 1));
                tried++;
            }
        }
        assertThat(tried).isGreaterThan(30);
    }

    /** Returns copies of the response that no correct node can have given. */
    private static List<JsonNode> impossible(String workload, Event event) {
        ObjectNode response = (ObjectNode) event.value().get(MaelstromHistory.RESPONSE);
        boolean isFinal = event.process().startsWith("final");
        List<JsonNode> changes = new ArrayList<>(List.of(response.deepCopy().put("type", "other_ok")));
        if (response.path("type").asText().equals("error")) return changes;
        for (Map.Entry<String, JsonNode> field : response.properties()) {
            changes.add(response.deepCopy().without(field.getKey()));
            if (workload.equals("unique-ids")) continue;
            // Order and completeness count in transactions and logs; a set must be complete in the end only.
            boolean exact = workload.startsWith("txn") || isFinal && workload.equals("kafka");
            changed(field.getValue(), exact)
                    .forEach(value -> changes.add(response.deepCopy().set(field.getKey(), value)));
            if (isFinal && field.getValue() instanceof ArrayNode set) {
                ArrayNode lacking = set.deepCopy();
                lacking.remove(0);
                changes.add(response.deepCopy().set(field.getKey(), lacking));
            }
        }
        return changes;
    }

    private static List<JsonNode> changed(JsonNode value, boolean exact) {
        List<JsonNode> changes = new ArrayList<>(List.of(new TextNode(value.isNumber() ? value.asText() : "nonsense")));
        if (value.isNumber()) changes.add(new IntNode(value.asInt() + 1_000_000));
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            changed(field.getValue(), exact)
                    .forEach(
                            inner -> changes.add(((ObjectNode) value).deepCopy().set(field.getKey(), inner)));
        }
        for (int i = 0; value instanceof ArrayNode array && i < array.size(); i++) {
            for (JsonNode inner : changed(array.get(i), exact)) {
                changes.add(edited(array, i, (copy, at) -> copy.set(at, inner)));
            }
            changes.add(edited(array, i, (copy, at) -> copy.insert(at, array.get(at))));
            if (!exact) continue;
            changes.add(edited(array, i, ArrayNode::remove));
            if (i > 0 && !array.get(i).equals(array.get(i - 1))) {
                changes.add(edited(array, i, (copy, at) -> copy.insert(at - 1, copy.remove(at))));
            }
        }
        return changes;
    }

    private static JsonNode edited(ArrayNode array, int at, ObjIntConsumer<ArrayNode> edit) {
        ArrayNode copy = array.deepCopy();
        edit.accept(copy, at);
        return copy;
    }

    private static List<Event> with(List<Event> events, Event old, Event.Type type, JsonNode response) {
        JsonNode value = JsonNodeFactory.instance.objectNode().set(MaelstromHistory.RESPONSE, response);
        List<Event> copy = new ArrayList<>(events);
        copy.set(
                (int) old.index(),
                new Event(old.index(), old.timeNanos(), old.process(), old.node(), type, old.f(), value, null, null));
        return copy;
    }

    private static List<Event> failing(List<Event> events, ErrorCode error, Predicate<Event> which) {
        List<Event> copy = events;
        for (Event event : events) {
            if (event.type() == Event.Type.OK && which.test(event)) {
                copy = with(copy, event, Event.Type.FAIL, error.answer(""));
            }
        }
        return copy;
    }

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "g-set", "g-counter", "pn-counter", "kafka"})
    void a_node_without_a_final_read_makes_the_run_unknown(String workload) {
        List<Event> events = failing(
                history(workload, false),
                ErrorCode.TEMPORARILY_UNAVAILABLE,
                event -> event.process().equals("final-n1"));

        Judgement judgement = MaelstromJudge.judge(events, JUDGE);

        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.reason()).contains("there is no final read of n1");
    }

    @ParameterizedTest(name = "{0}, timeouts {1}")
    @MethodSource("workloads")
    void a_run_in_which_nothing_succeeded_is_unknown(String workload, boolean timeouts) {
        List<Event> events = history(workload, timeouts);
        for (Event event : List.copyOf(events)) {
            boolean answered = event.type() == Event.Type.OK || event.type() == Event.Type.FAIL;
            if (answered) events = with(events, event, Event.Type.FAIL, ErrorCode.NOT_SUPPORTED.answer(""));
        }

        assertThat(MaelstromJudge.judge(events, JUDGE).checks()).allMatch(check -> check.verdict() == Verdict.UNKNOWN);
    }

    @Test
    void a_type_of_request_that_never_succeeds_makes_the_run_unknown() {
        List<Event> events = failing(
                history("kafka", false),
                ErrorCode.NOT_SUPPORTED,
                event -> event.f().equals("assign"));

        assertThat(MaelstromJudge.judge(events, JUDGE).reason())
                .isEqualTo("availability: no assign succeeded; the first ended with not-supported");
    }

    @ParameterizedTest
    @CsvSource({"1, VALID", "20, UNKNOWN"})
    void a_store_that_stops_serving_for_good_is_unknown(int unservedRequests, Verdict verdict) {
        List<Event> events = history("unique-ids", false);
        List<Event> responses =
                events.stream().filter(event -> event.type() == Event.Type.OK).toList();
        long first = responses.get(responses.size() - unservedRequests).index();
        List<Event> late = failing(events, ErrorCode.TEMPORARILY_UNAVAILABLE, event -> event.index() >= first).stream()
                .map(event -> new Event(
                        event.index(),
                        event.timeNanos() + (event.index() < first ? 0 : 5_000_000_000L),
                        event.process(),
                        event.node(),
                        event.type(),
                        event.f(),
                        event.value(),
                        null,
                        null))
                .toList();

        Judgement judgement = MaelstromJudge.judge(late, JUDGE);

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
        assertThat(judgement.reason().contains("the store stopped serving")).isEqualTo(verdict == Verdict.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "nobody, , VALID, ''",
        "n, TEMPORARILY_UNAVAILABLE, UNKNOWN, the store did not recover",
        "n1, TEMPORARILY_UNAVAILABLE, VALID, ''",
        "n1, TIMEOUT, UNKNOWN, n1 did not recover",
    })
    void after_the_heal_a_request_must_succeed_and_each_node_must_respond(
            String failingNodes, ErrorCode error, Verdict verdict, String reason) {
        List<Event> events = underPartition(true);
        long heal = events.size() - REQUESTS_AFTER_HEAL * 2 - 2;

        Judgement judgement = MaelstromJudge.judge(
                failing(
                        events,
                        error,
                        event -> event.index() >= heal && event.node().startsWith(failingNodes)),
                JUDGE);

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
        assertThat(judgement.reason()).contains(reason);
    }

    @Test
    void a_partition_over_the_last_requests_does_not_excuse_an_outage_at_the_end() {
        List<Event> events = underPartition(false);
        long first = events.size() - 40;
        List<Event> late = failing(events, ErrorCode.TEMPORARILY_UNAVAILABLE, event -> event.index() >= first).stream()
                .map(event -> new Event(
                        event.index(),
                        event.timeNanos() + (event.index() < first ? 0 : 5_000_000_000L),
                        event.process(),
                        event.node(),
                        event.type(),
                        event.f(),
                        event.value(),
                        null,
                        null))
                .toList();

        assertThat(MaelstromJudge.judge(late, JUDGE).reason()).contains("the store stopped serving");
    }

    /** Returns a true history with one partition, which is healed before the last requests or after them. */
    private static List<Event> underPartition(boolean withRecovery) {
        List<Event> plain = history("unique-ids", false);
        List<Event> events = new ArrayList<>();
        Recorder recorder = CorrectNode.recorder(events);
        FaultJournal journal = new FaultJournal(recorder);
        for (Event event : plain) {
            if (event.index() == plain.size() - 1 - (withRecovery ? REQUESTS_AFTER_HEAL * 2 : 0)) {
                journal.healing("f1");
                journal.healed("f1", List.of(Evidence.proof("messages", "1 message dropped")), true);
                (withRecovery ? Phase.RECOVERY : Phase.HEAL).record(recorder);
            }
            recorder.record(event.process(), event.node(), event.type(), event.f(), event.value(), null, null);
            if (event.index() == 0) {
                Phase.SETUP.record(recorder);
                journal.injecting("f1", FaultSpec.of(FaultKind.PARTITION, new Target.Any()), List.of("n0"));
            }
        }
        Phase.DONE.record(recorder);
        RunEnd.record(recorder, false);
        return events;
    }

    @Test
    void a_run_that_broke_off_is_unknown() {
        List<Event> whole = underPartition(true);
        ((ObjectNode) whole.get(0).value()).put(RunEnd.AWAITED, true);

        Judgement judgement = MaelstromJudge.judge(whole.subList(0, whole.size() - 1), JUDGE);

        assertThat(MaelstromJudge.judge(whole, JUDGE).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.reason()).contains("its history has no closing record");
    }

    @Test
    void partitions_of_nodes_that_never_talk_are_skipped_and_not_counted_as_faults() {
        ObjectNode facts = JsonNodeFactory.instance.objectNode().put(MaelstromJudge.PARTITIONS, 1000);

        Judgement judgement = MaelstromJudge.judge(CorrectNode.history("unique-ids", false, facts), JUDGE);

        assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.skipped()).extracting(SkippedCheck::check).containsExactly("faults");
    }

    @Test
    void a_cas_cannot_miss_a_key_that_exists() {
        List<Event> events = history("lin-kv", false);
        Event refused = events.stream()
                .filter(event -> "precondition-failed".equals(event.error()))
                .findFirst()
                .orElseThrow();

        Judgement judgement = MaelstromJudge.judge(
                with(events, refused, Event.Type.FAIL, ErrorCode.KEY_DOES_NOT_EXIST.answer("")), JUDGE);

        assertThat(judgement.checks().get(0).anomalies().get(0).operations()).contains(refused.index() - 1);
    }

    @ParameterizedTest
    @CsvSource({"1, false, VALID", "1, true, INVALID", "0.5, true, VALID", "0.99, true, INVALID"})
    void the_required_availability_is_checked(double required, boolean timeouts, Verdict verdict) {
        ObjectNode facts = JsonNodeFactory.instance.objectNode().put(MaelstromJudge.AVAILABILITY, required);

        assertThat(MaelstromJudge.judge(CorrectNode.history("echo", timeouts, facts), JUDGE)
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"txn-list-append", "txn-rw-register"})
    void transactions_read_their_own_writes_and_write_a_key_twice(String workload) {
        List<String> requests =
                MaelstromHistory.of("history", history(workload, false)).recording().operations().stream()
                        .map(operation -> operation.asked().toString())
                        .toList();

        assertThat(requests)
                .anyMatch(txn -> txn.matches(".*\\[(?:w|append) (\\d+) .*\\[r \\1 .*"))
                .anyMatch(txn -> txn.matches(".*\\[(?:w|append) (\\d+) .*\\[(?:w|append) \\1 .*"));
    }
}
