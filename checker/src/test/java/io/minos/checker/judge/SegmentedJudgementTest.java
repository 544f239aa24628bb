package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Seen;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.rule.durability.LongLivedKeys;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SegmentedJudgementTest {
    private static final long MIB = 1 << 20;
    private static final Kv KEPT = new Kv("kept/0001", "segment-1", 5, 5, 1, 0);
    private static final Judge JUDGE = new Judge(Runnable::run, Duration.ofSeconds(60));

    private static SegmentEnd end(Map<String, List<Kv>> seen, long memoryBytes) {
        return new SegmentEnd(List.of(KEPT), seen, Map.of("n1", new SegmentEnd.Usage(memoryBytes, MIB)), MIB, "");
    }

    private static History segment(int number, int of, String read, SegmentEnd end) {
        return segment(number, of, read, end, null);
    }

    /** A write and a read, which take {@code number} milliseconds each. */
    private static History segment(int number, int of, String read, SegmentEnd end, Event.Facts written) {
        List<Event> events = new ArrayList<>();
        long[] now = {0};
        Recorder recorder = (process, node, type, f, value, error, facts) -> {
            events.add(new Event(events.size(), now[0], process, node, type, f, value, error, facts));
            return events.get(events.size() - 1);
        };
        ObjectNode run = new ObjectMapper()
                .createObjectNode()
                .put(SegmentEnd.SEGMENT, number)
                .put(SegmentEnd.SEGMENTS, of)
                .put("durationMillis", 1_000)
                .put("started", Instant.ofEpochSecond(60L * number).toString());
        run.putArray("nodes").add("n1");
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null);
        recorder.record("0", "n1", Event.Type.INVOKE, F.WRITE, new Action.Write("x", "1"), null, null);
        now[0] += number * 1_000_000L;
        recorder.record("0", "n1", Event.Type.OK, F.WRITE, new Action.Write("x", "1"), null, written);
        recorder.record("0", "n1", Event.Type.INVOKE, F.READ, new Action.Read("x"), null, null);
        now[0] += number * 1_000_000L;
        recorder.record(
                "0", "n1", Event.Type.OK, F.READ, new Action.Read("x", false, new Seen(new Kv("x", read))), null, null);
        end.recordIn(recorder);
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.BUILD,
                new ObjectMapper().createObjectNode().put("targetBuild", "files until " + number),
                null,
                null);
        return History.of(events);
    }

    private static History segment(int number, int of, String read) {
        return segment(number, of, read, end(Map.of("n1", List.of(KEPT)), MIB));
    }

    private static Judgement judged(Stream<History> segments) {
        List<History> all = segments.toList();
        var whole = new SegmentedJudgement(all.get(0).run());
        all.forEach(history ->
                whole.add(history, JUDGE.judge(history, List.of(new LinearizableRegister(), new LongLivedKeys()))));
        return whole.judgement();
    }

    @Test
    void the_build_has_the_files_that_the_nodes_used_until_the_last_segment() {
        assertThat(judged(Stream.of(segment(1, 2, "1"), segment(2, 2, "1"))).run())
                .containsEntry("targetBuild", "files until 2");
    }

    @Test
    void the_stores_profile_is_no_fact_of_the_result() {
        ObjectNode first = segment(1, 3, "1").run().deepCopy();
        first.putObject(StoreProfile.FIELD);

        assertThat(new SegmentedJudgement(first).judgement().run()).doesNotContainKey(StoreProfile.FIELD);
    }

    @Test
    void a_run_is_valid_only_when_every_planned_segment_is() {
        Judgement whole = judged(Stream.of(segment(1, 3, "1"), segment(2, 3, "1"), segment(3, 3, "1")));
        Judgement unfinished = judged(Stream.of(segment(1, 3, "1"), segment(2, 3, "1")));

        assertThat(whole.verdict()).isEqualTo(Verdict.VALID);
        assertThat(whole.counts().operations()).isEqualTo(6);
        assertThat(whole.run()).containsEntry("durationMillis", 3_000L);
        assertThat(whole.performance())
                .filteredOn(kind -> kind.f().equals(F.READ))
                .singleElement()
                .extracting(kind -> kind.p50Nanos() / 10_000, kind -> kind.p99Nanos() / 10_000)
                .containsExactly(200L, 300L);
        assertThat(unfinished.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(unfinished.reason()).contains("2 of 3 segments");
    }

    @Test
    void members_that_were_not_shown_to_catch_up_stay_named_until_a_segment_with_a_fault_shows_them() {
        var kill = new FaultRecord("f1", "kill", List.of("n1"), Map.of(), 0, 1L, true, List.of());
        var whole = new SegmentedJudgement(segment(1, 3, "1").run());

        assertThat(unshownAfter(whole, List.of(kill), List.of("n1"))).containsExactly("n1");
        assertThat(unshownAfter(whole, List.of(), List.of())).containsExactly("n1");
        assertThat(unshownAfter(whole, List.of(kill), List.of())).isEmpty();
    }

    private static List<String> unshownAfter(SegmentedJudgement whole, List<FaultRecord> faults, List<String> unshown) {
        History history = segment(whole.segments().size() + 1, 3, "1");
        Judgement plain = JUDGE.judge(history, List.of(new LinearizableRegister()));
        Map<String, Object> facts = new HashMap<>(plain.run());
        var none = new PlanAccount.Tally(0, 0);
        new PlanAccount(none, Map.of(), 0, List.of(), none, none, unshown).addTo(facts);
        whole.add(
                history,
                new Judgement(
                        plain.formatVersion(),
                        plain.verdict(),
                        plain.reason(),
                        facts,
                        plain.checks(),
                        faults,
                        plain.availability(),
                        plain.counts(),
                        plain.performance(),
                        plain.experiment(),
                        plain.skipped(),
                        plain.coverage()));
        return PlanAccount.in(whole.judgement().run()).orElseThrow().unshownNodes();
    }

    @Test
    void a_violation_stands_whatever_follows_and_names_its_first_segment() {
        Judgement judgement =
                judged(Stream.of(segment(1, 9, "1"), segment(2, 9, "7"), segment(3, 9, "8"), segment(4, 9, "1")));

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.reason()).startsWith("linearizable-register: In segment 2 and 1 more: ");
        assertThat(judgement.checks().get(0).violations())
                .singleElement()
                .extracting(Violations::count)
                .isEqualTo(2L);
    }

    @Test
    void a_violation_does_not_hide_that_the_same_check_is_unknown_in_another_segment() {
        Judgement judgement = judged(Stream.of(
                segment(1, 3, "1"),
                segment(2, 3, "1", end(Map.of("n1", List.of()), MIB)),
                segment(3, 3, "1", end(Map.of(), MIB))));

        assertThat(judgement.checks().get(1).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.checks().get(1).facts().get(Ruling.ALSO_UNKNOWN))
                .asString()
                .startsWith("In segment 3: ");
    }

    @Test
    void a_segment_that_is_missing_or_of_another_run_is_refused() {
        assertThatThrownBy(() -> judged(Stream.of(segment(1, 3, "1"), segment(2, 2, "1"))))
                .hasMessageContaining("its field segments differs");
        assertThatThrownBy(() -> judged(Stream.of(segment(1, 3, "1"), segment(3, 3, "1"))))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("its history is that of segment 3");
    }

    @Test
    void a_long_lived_key_must_be_unchanged_on_every_node() {
        Function<Map<String, List<Kv>>, CheckResult> checked =
                seen -> judged(Stream.of(segment(1, 2, "1"), segment(2, 2, "1", end(seen, MIB))))
                        .checks()
                        .get(1);

        assertThat(checked.apply(Map.of("n1", List.of())).reason()).contains("n1 no longer has it");
        assertThat(checked.apply(Map.of("n1", List.of(new Kv("kept/0001", "segment-1", 5, 5, 2, 0))))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(checked.apply(Map.of("n1", List.of(KEPT, new Kv("kept/0002", "x"))))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(checked.apply(Map.of()).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_write_must_be_newer_than_the_keys_of_earlier_segments() {
        Function<Long, CheckResult> checked = revision -> new RevisionMonotonic()
                .check(segment(2, 2, "1", end(Map.of(), MIB), new Event.Facts(revision, 2, null)), Budget.unlimited());

        assertThat(checked.apply(KEPT.mod() + 1).verdict()).isEqualTo(Verdict.VALID);
        assertThat(checked.apply(KEPT.mod()).reason())
                .isEqualTo(
                        "An earlier segment wrote kept/0001 at revision 5, and a later request was given revision 5.");
    }

    @Test
    void steady_growth_is_pointed_out_and_a_sawtooth_or_a_warm_up_is_not() {
        Function<IntFunction<Long>, String> growth = mebibytes -> String.valueOf(judged(IntStream.rangeClosed(1, 30)
                        .mapToObj(number -> segment(
                                number, 30, "1", end(Map.of("n1", List.of(KEPT)), mebibytes.apply(number) * MIB))))
                .run()
                .get(SegmentedJudgement.GROWTH));

        assertThat(growth.apply(number -> 100L + 3 * number + number % 3 * 4))
                .contains("The memory of n1 grows steadily");
        assertThat(growth.apply(number -> 100L + number % 5 * 40))
                .doesNotContain("memory")
                .contains("median latency of n1");
        assertThat(growth.apply(number -> 40L * Math.min(number, 6))).doesNotContain("memory");
    }
}
