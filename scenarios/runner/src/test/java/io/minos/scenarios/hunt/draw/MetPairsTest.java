package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.HistoryReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each word of a history is one event, 100 ms after the last. A write comes before and after them all. */
class MetPairsTest {
    private final List<String> lines = new ArrayList<>();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            overlap;           kill + partition;       +kill, +partition, -kill, -partition
            one after another; ;                       +kill, -kill, +partition, -partition
            no effect;         ;                       +kill, +partition, -kill, !partition
            one family;        ;                       +partition, +clog, -partition, -clog
            a slow restart;    ;                       +kill, ~kill, +partition, -partition, -kill
            an answered action;;                       +compact, =compact, +kill, -kill, -compact
            an action;         maintenance + stall;    +pause, +compact, =compact, -compact, -pause
            a failed action;   ;                       +pause, +compact, =compact, !compact, -pause
            missed writes;     catching-up + stall;    +kill, write, -kill, +pause, -pause
            no missed write;   ;                       +kill, -kill, +pause, -pause
            aged;              aged-store + kill;      aged, +kill, -kill
            aged too late;     ;                       +kill, -kill, aged
            a large value;     large-values + stall;   +pause, large, -pause
            a usual value;     ;                       +pause, write, -pause
            a bare majority;   bare-majority + kill;   +kill, -kill, majority
            """)
    void two_conditions_meet_only_if_the_history_shows_both_at_once(String name, String pair, String words) {
        note("runner", "run", "{\"historyVersion\": 1, \"nodes\": [\"n1\", \"n2\", \"n3\"]}");
        Stream.of(("write, " + words + ", write").split(", ", -1)).forEach(this::add);
        var text = new ByteArrayInputStream((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        List<Condition> possible = Stream.concat(
                        Stream.of(FaultFamily.values()).map(FaultFamily::condition),
                        Stream.of(
                                Condition.AGED, Condition.CATCHING_UP, Condition.LARGE_VALUES, Condition.BARE_MAJORITY))
                .toList();

        assertThat(MetPairs.of(HistoryReader.read(Path.of("history.jsonl"), text), Map.of(), possible))
                .isEqualTo(pair == null ? Set.of() : Set.of(pair));
    }

    private void add(String word) {
        String id = "{\"id\": \"" + word.substring(1) + "\"";
        switch (word.charAt(0)) {
            case '+' ->
                note(
                        "nemesis",
                        "fault-inject",
                        id + ", \"kind\": \"" + word.substring(1) + "\", \"target\": [\"n1\"]}");
            case '=' -> note("nemesis", "fault-active", id + "}");
            case '~' -> note("nemesis", "fault-heal", id + "}");
            case '-', '!' -> note("nemesis", "fault-healed", id + ", \"effective\": " + word.startsWith("-") + "}");
            case 'a' -> note("runner", "aged", "{}");
            case 'm' -> note("runner", "majority", "{\"nodes\": [\"n1\", \"n2\"]}");
            default ->
                Stream.of("invoke", "ok")
                        .forEach(type -> event(
                                "\"0\", \"node\": \"n2\"",
                                type,
                                "write",
                                "{\"key\": \"x\", \"value\": \"" + "v".repeat(word.equals("large") ? 1_025 : 1_024)
                                        + "\"}"));
        }
    }

    private void note(String process, String f, String value) {
        event("\"" + process + "\"", "info", f, value);
    }

    private void event(String process, String type, String f, String value) {
        lines.add("{\"index\": %d, \"time\": %d, \"process\": %s, \"type\": \"%s\", \"f\": \"%s\", \"value\": %s}"
                .formatted(lines.size(), lines.size() * 100_000_000L, process, type, f, value));
    }
}
