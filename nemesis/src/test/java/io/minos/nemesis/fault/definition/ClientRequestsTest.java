package io.minos.nemesis.fault.definition;

import static io.minos.checker.history.Event.Type.FAIL;
import static io.minos.checker.history.Event.Type.INFO;
import static io.minos.checker.history.Event.Type.INVOKE;
import static io.minos.checker.history.Event.Type.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.nemesis.fault.definition.ClientRequests.Count;
import io.minos.nemesis.fault.definition.ClientRequests.Symptom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a history must show of a fault on the clients of n1, in virtual time. */
final class ClientRequestsTest {
    private static final Action WRITE = new Action.Write("key", "value");

    private long millis;
    private final ClientRequests requests = new ClientRequests(() -> millis * 1_000_000);

    private ClientRequests.Tally started(boolean resets) {
        ClientRequests.Tally tally = requests
        .new Tally(List.of("n1"), new Symptom(Duration.ofMillis(50), Duration.ofMillis(resets ? 0 : 50)));
        tally.start();
        return tally;
    }

    private void record(String process, String node, Event.Type type) {
        requests.observe(new Event(0, 0, process, node, type, WRITE.f(), WRITE, null, null));
    }

    private void send(int times, String node, long takesMillis, Event.Type outcome) {
        for (int i = 0; i < times; i++) {
            record("0", node, INVOKE);
            millis += takesMillis;
            record("0", node, outcome);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no request                             | 0  | 0  | 0    | OK   | false
            all bypass the proxy                   | 40 | 0  | 0    | OK   | false
            a busy machine delays one              | 40 | 1  | 400  | OK   | false
            the store refuses some at once         | 40 | 30 | 1    | FAIL | false
            all time out                           | 0  | 3  | 1000 | INFO | true
            a client gives up early                | 0  | 9  | 100  | FAIL | true
            a client fails over after its timeout  | 40 | 1  | 300  | INFO | true
            a third goes through the proxy, late   | 20 | 10 | 60   | OK   | true
            """)
    void requests_show_a_cut_by_their_waiting(
            String name, int quick, int others, long takesMillis, Event.Type outcome, boolean shows) {
        ClientRequests.Tally tally = started(false);
        send(others, "n1", takesMillis, outcome);
        send(quick, "n1", 1, OK);

        assertThat(tally.count().showsFault()).isEqualTo(shows);
    }

    @ParameterizedTest
    @CsvSource({"110, false", "160, true"})
    void a_slow_store_is_late_only_if_it_takes_longer_than_before(long takesMillis, boolean shows) {
        send(5, "n1", 100, OK);
        ClientRequests.Tally tally = started(false);
        send(20, "n1", takesMillis, OK);

        assertThat(tally.count().showsFault()).isEqualTo(shows);
    }

    @Test
    void a_request_that_was_open_at_the_cut_counts_only_its_wait_under_the_fault() {
        record("0", "n1", INVOKE);
        millis += 500;
        ClientRequests.Tally tally = started(false);
        millis += 10;
        assertThat(tally.count()).isEqualTo(Count.NONE);

        millis += 50;
        assertThat(tally.count()).isEqualTo(new Count(1, 0, 0));
        tally.stop();
        record("0", "n1", INFO);
        assertThat(tally.count()).isEqualTo(new Count(1, 0, 0));
    }

    @Test
    void errors_show_resets_only_while_those_are_in_force() {
        ClientRequests.Tally tally = started(true);
        tally.stop();
        send(5, "n1", 1, FAIL);
        send(50, "n1", 1, OK);
        assertThat(tally.count()).isEqualTo(Count.NONE);

        tally.start();
        send(1, "n1", 1, FAIL);
        assertThat(tally.count().showsFault()).isTrue();
    }

    @Test
    void the_requests_for_other_nodes_count_only_if_the_target_has_none() {
        ClientRequests.Tally tally = started(false);
        send(1, "n2", 1000, INFO);
        assertThat(tally.count().showsFault()).isTrue();

        send(1, "n1", 1, OK);
        assertThat(tally.count().showsFault()).isFalse();
    }
}
