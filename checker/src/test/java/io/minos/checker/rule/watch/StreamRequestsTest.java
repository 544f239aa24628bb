package io.minos.checker.rule.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.revision.Compactions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The watches of these histories are on keys that nobody writes, unless a test says otherwise. */
class StreamRequestsTest {
    private Script script = Script.ofEtcd();
    private long revision = 1;

    private static Action.Watch watch(long id, String prefix, long start, String stream) {
        return new Action.Watch(
                "w" + id, prefix, start, true, "", "", false, false, false, false, false, 0, true, stream, 0);
    }

    private void request(long id, long start) {
        script.ofWatch("w" + id, Event.Type.INVOKE, watch(id, "x/", start, "s"));
    }

    private void respond(long id, long watchId, String what, String reason) {
        script.ofWatch(
                "w" + id,
                Event.Type.INFO,
                new WatchStream.Message(
                        "w" + id,
                        revision,
                        what.contains("created"),
                        what.contains("canceled"),
                        0,
                        reason,
                        what.equals("progress"),
                        List.of(),
                        watchId,
                        false));
    }

    private void open(long id, long start) {
        request(id, start);
        respond(id, id, "created", "");
    }

    /** Each second has a write, and a notification which shows that the stream is current. */
    private List<String> after(int seconds, Runnable eachSecond) {
        for (int i = 0; i < seconds; i++) {
            eachSecond.run();
            script.pass(1).write(++revision);
            respond(0, 0, "progress", "");
        }
        return script.anomalies(new WatchCheck());
    }

    private void askProgress() {
        script.note(Event.RUNNER, F.WATCH_PROGRESS_REQUEST, "stream", "s");
    }

    @Test
    void a_creation_and_a_cancellation_must_be_answered() {
        open(0, 0);
        request(1, 0);
        assertThat(after(4, () -> {})).isEmpty();
        assertThat(after(2, () -> {})).containsExactly("unanswered");
        respond(1, 1, "created", "");
        script.ofWatch("w1", Event.Type.OK, watch(1, "x/", 0, "s")).pass(60);
        assertThat(after(0, () -> {})).as("behind a backlog").isEmpty();
        assertThat(after(1, () -> {})).containsExactly("unanswered");
        respond(1, 1, "canceled", "");
        assertThat(after(1, () -> {})).isEmpty();
    }

    @Test
    void a_request_waits_for_the_responses_to_earlier_ones() {
        open(0, 0);
        request(1, 0);
        request(2, 0);
        after(9, () -> {});
        respond(1, 1, "created", "");
        assertThat(after(4, () -> {})).isEmpty();
        assertThat(after(2, () -> {})).containsExactly("unanswered");
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 1"})
    void an_event_may_wait_behind_older_responses_to_other_watches(long header, int violations) {
        script.write(2)
                .ofWatch("w0", Event.Type.INVOKE, watch(0, "m/", 3, "s"))
                .ofWatch("w1", Event.Type.INVOKE, watch(1, "m/", 2, "s"));
        respond(0, 0, "created", "");
        respond(1, 1, "created", "");
        var event = new WatchStream.WatchEvent(false, new Kv("m/key", "v2", 2, 2, 1, 0), null);
        script.write(3)
                .pass(4)
                .ofWatch(
                        "w1",
                        Event.Type.INFO,
                        new WatchStream.Message("w1", header, false, false, 0, "", false, List.of(event), 1L, false))
                .pass(4)
                .ofWatch("w0", Event.Type.OK, watch(0, "m/", 3, "s"));
        assertThat(script.anomalies(new WatchCheck())).hasSize(violations).allMatch("live"::equals);
    }

    @Test
    void a_stream_must_not_stay_silent_while_its_node_serves_later_ones() {
        script.ofWatch("w9", Event.Type.INVOKE, watch(9, "x/", 0, "t")).pass(6);
        open(0, 0);
        script.pass(2).ofWatch("w9", Event.Type.OK, watch(9, "x/", 0, "t"));
        assertThat(after(0, () -> {})).containsExactly("unanswered");
    }

    @ParameterizedTest
    @CsvSource({"0, , 1", "1, , 1", "999, , 0", "0, command, 0"})
    void progress_requests_are_ignored_only_for_a_cause(long start, String fault, int violations) {
        open(0, 0);
        open(1, start);
        if (fault != null) script.fault(fault);
        assertThat(after(9, () -> {
                    askProgress();
                    if (revision % 3 == 0) respond(0, WatchStream.NO_WATCH_ID, "progress", "");
                }))
                .isEmpty();
        assertThat(after(9, this::askProgress)).hasSize(violations).allMatch("unanswered-progress"::equals);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "15, 2"})
    void a_reason_to_end_a_watch_needs_a_recent_disturbance(int secondsAfterElection, int violations) {
        open(0, 0);
        request(1, 0);
        script.pass(20).note(Event.RUNNER, F.LEADER, "node", "n2").pass(secondsAfterElection);
        respond(1, WatchStream.NO_WATCH_ID, "created canceled", "no leader");
        respond(0, 0, "canceled", "no leader");
        assertThat(script.anomalies(new WatchCheck())).hasSize(violations).isSubsetOf("wrong-refusal", "unrequested");
    }

    @Test
    void an_automatic_compaction_has_not_removed_a_value_that_a_later_watch_gets() {
        script = new Script().run(Compactions.COMPACTS_ITSELF, "true").write(2).write(3);
        for (long id = 0; id < 2; id++) {
            assertThat(script.anomalies(new WatchCheck())).isEmpty();
            script.ofWatch("w" + id, Event.Type.INVOKE, watch(id, "m/", 3, "s"));
            respond(id, id, "created", "");
            var event = new WatchStream.WatchEvent(
                    false, new Kv("m/key", "v3", 2, 3, 2, 0), id == 0 ? null : new Kv("m/key", "v2", 2, 2, 1, 0));
            script.ofWatch(
                    "w" + id,
                    Event.Type.INFO,
                    new WatchStream.Message("w" + id, 3, false, false, 0, "", false, List.of(event), id, false));
        }
        assertThat(script.anomalies(new WatchCheck())).containsExactly("prev-value");
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "2, 1"})
    void an_event_may_wait_behind_the_responses_to_earlier_progress_requests(int earlier, int violations) {
        script.ofWatch("w0", Event.Type.INVOKE, watch(0, "m/", 0, "s"));
        respond(0, 0, "created", "");
        IntStream.range(0, earlier).forEach(i -> askProgress());
        script.write(2);
        for (int i = 0; i < 9; i++) {
            askProgress();
            script.pass(1);
            respond(0, WatchStream.NO_WATCH_ID, "progress", "");
        }
        script.ofWatch("w0", Event.Type.OK, watch(0, "m/", 0, "s"));
        assertThat(script.anomalies(new WatchCheck())).hasSize(violations).allMatch("live"::equals);
    }
}
