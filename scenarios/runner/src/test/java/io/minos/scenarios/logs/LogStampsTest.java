package io.minos.scenarios.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.run.segment.LogSlices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogStampsTest {
    private static final Instant STARTED = Instant.parse("2026-01-01T10:00:00Z");

    private final List<Event> events = new ArrayList<>();
    private Path run;
    private Path log;

    @BeforeEach
    void createRun(@TempDir Path directory) throws IOException {
        run = directory;
        log = Files.createDirectories(run.resolve(RunLogs.NODES)).resolve("n1.log");
        note(0, F.RUN).put("started", STARTED.toString());
    }

    @Test
    void lines_are_stamped_while_the_process_runs_and_its_last_ones_when_it_ends() throws IOException {
        Files.writeString(LogStamps.of(log), "9999 1767261600000000\n");
        long before = Duration.between(STARTED, Instant.now()).toMillis();
        long between;
        try (var stamper = new LogStamper(log)) {
            append(log, "serving\n");
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> LogStamps.of(log).toFile().length() > 0);
            between = Duration.between(STARTED, Instant.now()).toMillis();
            append(log, "the end");
        }

        assertThat(log).hasContent("serving\nthe end");
        assertThat(millis(run).get(0)).isBetween(before, between);
        assertThat(millis(run).get(1)).isGreaterThanOrEqualTo(between);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = ';', textBlock = """
            20500; kill;       serving;                          no timestamp
            20491; kill;       2026-01-01 10:00:20.491 serving;  a precise timestamp
            15001; kill;       2026-01-01 12:00:15.001 serving;  a buffered line in another time zone
            20500; kill;       2026-01-01 10:00:20 serving;      whole seconds
            20500; kill;       2026-01-01T10:00:29.001Z serving; a later time
            20500; kill;       built on 2025-06-01T10:00:01.5Z;  another date
            20500; clock-jump; 2026-01-01 10:00:15.001 serving;  a skewed clock
            """)
    void a_timestamp_refines_the_arrival_only_if_it_can_be_true(long expected, String fault, String line, String what)
            throws IOException {
        note(1, F.FAULT_INJECT)
                .put("id", "f1")
                .put("kind", fault)
                .putArray("target")
                .add("n1");
        arrives(20_500, line + "\n");

        assertThat(millis(run)).containsExactly(expected);
    }

    @Test
    void each_segment_has_the_stamps_of_its_own_lines() throws IOException {
        var slices = new LogSlices(run);
        arrives(1_000, "one\n".repeat(100_000));
        slices.copyTo(run.resolve("first"), false);
        arrives(2_000, "two\n");
        arrives(3_000, "three\nfour\n");
        append(log, "without a stamp\n");
        slices.copyTo(run.resolve("second"), true);

        assertThat(millis(run.resolve("first"))).containsOnly(1_000L);
        assertThat(millis(run.resolve("second"))).containsExactly(2_000L, 3_000L, 3_000L, -1L);
        assertThat(millis(run)).endsWith(1_000L, 2_000L, 3_000L, 3_000L, -1L);
    }

    @ParameterizedTest
    @CsvSource({"25000, VALID", "50000, INVALID"})
    void the_arrival_decides_whether_a_crash_without_a_timestamp_is_excused(long millis, Verdict expected)
            throws IOException {
        note(20, F.FAULT_INJECT)
                .put("id", "f1")
                .put("kind", "disk-full")
                .putArray("target")
                .add("n1");
        note(30, F.FAULT_HEALED).put("id", "f1").put("effective", true);
        arrives(millis, "panic: no space left on device\n");

        assertThat(check().verdict()).isEqualTo(expected);
    }

    @Test
    void an_exit_is_shown_with_the_lines_of_its_own_process() throws IOException {
        arrives(1_000, "serving\n");
        ExitFacts.of(true, 137).writeTo(note(2, F.NODE_STATE).put("node", "n1"));
        note(4, F.NODE_STATE).put("node", "n1").put("state", "started");
        arrives(4_100, "replaying\nKeyError: 7\n");
        ExitFacts.of(false, 1).writeTo(note(5, F.NODE_STATE).put("node", "n1").put(NodeExit.LOGGED, "KeyError: 7"));
        note(7, F.NODE_STATE).put("node", "n1").put("state", "started");
        arrives(7_100, "serving again\n");

        assertThat(check().anomalies().get(0).excerpt().lines()).containsExactly("replaying", "KeyError: 7");
    }

    private CheckResult check() throws IOException {
        return new NodeLogs(RunLogs.in(run)).check(History.of(events), Budget.unlimited());
    }

    private void arrives(long millis, String text) throws IOException {
        append(log, text);
        append(
                LogStamps.of(log),
                Files.size(log) + " " + STARTED.plusMillis(millis).toEpochMilli() + "000\n");
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<Long> millis(Path directory) throws IOException {
        LogClock clock = LogClock.of(History.of(events), "n1");
        try (Stream<String> lines = clock.lines(RunLogs.in(directory).get("n1"))) {
            return lines.map(line -> clock.nanos(line).orElse(-1_000_000) / 1_000_000)
                    .toList();
        }
    }

    private ObjectNode note(long seconds, String f) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        events.add(new Event(
                events.size(), seconds * 1_000_000_000, Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
        return value;
    }
}
