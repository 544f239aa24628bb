package io.minos.checker.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.LogClock;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogClockTest {
    private static final Instant STARTED = Instant.parse("2026-02-28T23:59:58Z");
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-01 00:00:01.000000 I | etcdserver: starting",
                "2026-03-01 05:30:01,000 [myid:1] - INFO in another time zone",
                "{\"level\":\"info\",\"ts\":\"2026-02-28T16:00:01.000-0800\"}",
                "{\"t\":{\"$date\":\"2026-03-01T00:00:01.000+00:00\"},\"s\":\"I\"}",
                "{\"level\":\"info\",\"ts\":1772323201.0,\"msg\":\"seconds\"}",
                "41:M 01 Mar 2026 00:00:01.000 * Ready to accept connections",
                "[41] 2026/03/01 00:00:01.000000 [INF] Server is ready",
                "raft2026/03/01 00:00:01 INFO: became leader",
                "I0301 00:00:01.000000      41 server.go:12] serving",
                "Mar  1 00:00:01 host store[41]: serving",
                "00:00:01.000 [main] INFO serving"
            })
    void the_usual_timestamps_are_read(String line) {
        assertThat(new LogClock(STARTED, 0).nanos(line)).hasValue(3 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serving",
                "took 00:00:05",
                "mac 00:11:22:33:44:55",
                "2026-13-45 10:00:00 x",
                "2026-03-01 99:00:00",
                "built 2019-05-05 10:00:00",
                "9999-01-01T00:00:00Z",
                "1:"
            })
    void what_only_looks_like_one_is_not(String line) {
        assertThat(new LogClock(STARTED, 0).nanos(line)).isEmpty();
    }

    @Test
    void a_node_that_starts_late_is_not_taken_to_be_in_another_time_zone() {
        assertThat(new LogClock(STARTED, 600 * SECOND).nanos("2026-03-01 00:10:00 starting"))
                .hasValue(602 * SECOND);
    }
}
