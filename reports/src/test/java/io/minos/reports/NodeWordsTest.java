package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeWordsTest {
    private static final Instant STARTED = Instant.parse("2026-01-01T12:00:00.5Z");
    private static final long SECOND = 1_000_000_000;

    private static NodeWords words(Map<String, Supplier<Stream<String>>> logs) {
        var run = JsonNodeFactory.instance.objectNode().put("started", STARTED.toString());
        return new NodeWords(
                logs,
                History.of(List.of(new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null))));
    }

    private static Supplier<Stream<String>> log(String... lines) {
        return () -> Arrays.stream(lines);
    }

    @Test
    void the_lines_of_these_seconds_are_told_in_order_of_time_whichever_node_wrote_them() {
        NodeWords words = words(Map.of(
                "n1",
                        log(
                                "{\"level\":\"info\",\"ts\":\"2026-01-01T12:00:01.000Z\",\"msg\":\"early\"}",
                                "{\"ts\":\"2026-01-01T12:00:03.500Z\",\"msg\":\"second\"}"),
                "n2",
                        log(
                                "2026-01-01 12:00:03.400000 I | first",
                                "    at a line without a time",
                                "2026-01-01 12:00:09.000000 I | late")));

        assertThat(words.around(2 * SECOND, 4 * SECOND, 4 * SECOND).lines())
                .extracting(NodeWords.Line::node, line -> line.nanos() / 1_000_000)
                .containsExactly(tuple("n2", 2_900L), tuple("n2", 2_900L), tuple("n1", 3_000L));
    }

    @Test
    void a_log_in_the_time_of_another_place_is_understood() {
        NodeWords words = words(
                Map.of("n1", log("2026-01-01T17:30:01.500 INFO  begins", "2026-01-01T17:30:05.500 INFO  hears of it")));
        assertThat(words.around(4 * SECOND, 6 * SECOND, 6 * SECOND).lines())
                .extracting(NodeWords.Line::text)
                .containsExactly("2026-01-01T17:30:05.500 INFO  hears of it");
    }

    @Test
    void of_too_many_lines_those_nearest_to_the_moment_are_told_and_most_are_from_before_it() {
        String[] many = IntStream.range(0, 500)
                .mapToObj(i -> "2026-01-01T12:00:02.%03d %d".formatted(i, i))
                .toArray(String[]::new);
        NodeWords.Excerpt excerpt = words(Map.of("n1", log(many))).around(0, 1_600_000_000, 9 * SECOND);
        List<NodeWords.Line> lines = excerpt.lines();
        assertThat(excerpt.count()).isEqualTo(500);
        assertThat(lines).hasSize(40);
        assertThat(lines.getFirst().text()).endsWith(" 71");
        assertThat(lines.getLast().text()).endsWith(" 110");
    }

    @Test
    void a_log_whose_timestamps_cannot_be_read_is_named_and_not_taken_for_silence() {
        NodeWords words = words(
                Map.of("n1", log("7:M 01 Jan 2026 12:00:02.000 * Ready"), "n2", log("tick 17: ready"), "n3", log()));

        NodeWords.Excerpt excerpt = words.around(0, 9 * SECOND, 9 * SECOND);

        assertThat(excerpt.lines()).extracting(NodeWords.Line::node).containsExactly("n1");
        assertThat(excerpt.undated()).containsExactly("n2");
    }

    @Test
    void a_run_that_did_not_say_when_it_began_has_no_words() {
        assertThat(NodeWords.of(Map.of("n1", log("x")), Map.of(), List.of())).isEmpty();
        assertThat(NodeWords.of(Map.of("n1", log("x")), Map.of("started", "yesterday"), List.of()))
                .isEmpty();
        assertThat(NodeWords.of(Map.of(), Map.of("started", STARTED.toString()), List.of()))
                .isEmpty();
    }
}
