package io.minos.checker.history.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits, line ends, and what may be dropped from the end of a file. */
class HistoryLimitsTest {
    private static final String EDN =
            "{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :value 1, :process 0}\n"
                    + "{:type :invoke, :f :read, :process 0}\n";
    private static final String JSON =
            EDN.replaceAll(":(type|f|value|process) ", "\"$1\": ").replaceAll(":(invoke|ok|read)", "\"$1\"");
    private static final String LOG = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1\n0\t:invoke\t:read\tnil\n";
    private static final Map<String, String> FORMATS = Map.of("edn", EDN, "json", JSON, "log", LOG);

    @TempDir
    Path directory;

    private Recording read(String text) throws IOException {
        return HistoryFile.read(Files.writeString(directory.resolve("history"), text), null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"edn", "json", "log"})
    void lines_may_end_with_cr_or_cr_lf(String format) throws IOException {
        String text = "; a title\n".replace(";", format.equals("edn") ? ";" : "") + FORMATS.get(format);
        List<Recorded> expected = read(text).operations();

        assertThat(expected).extracting(Recorded::line).containsExactly(2L, 4L);
        assertThat(read(text.replace('\n', '\r')).operations()).isEqualTo(expected);
        assertThat(read(text.replace("\n", "\r\n")).operations()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "edn|{:type :ok, :f :read, :process 0, :error \"\\u00e9\", :value [12 nil]}",
                "json|{\"type\": \"ok\", \"f\": \"read\", \"process\": 0, \"took\": -1.5, \"value\": [true, null]}",
                "log|0\t:ok\t:read\t[12 nil]",
            })
    void a_last_line_that_is_cut_off_anywhere_is_dropped_with_a_remark(String format, String line) throws IOException {
        for (int length = 1; length < line.length(); length++) {
            Recording recording = read(FORMATS.get(format) + line.substring(0, length));

            assertThat(recording.remarks()).as(line.substring(0, length)).hasSize(1);
            assertThat(recording.operations())
                    .extracting(Recorded::outcome)
                    .containsExactly(Event.Type.OK, Event.Type.INFO);
        }
        assertThat(read(FORMATS.get(format) + line).remarks()).isEmpty();
    }

    static Stream<Arguments> refusals() {
        String numbers = "1,".repeat(BoundedText.VALUES_PER_EVENT_MAX);
        return Stream.of(
                Arguments.of(
                        "edn",
                        "{:type :ok, :f :read, :process 0\n{:type :invoke, :f",
                        "line 5: this is not EDN: } is missing"),
                Arguments.of(
                        "edn", "{:type :ok, :f :read, :process 0, :value}", "line 4: this is not EDN: the field value"),
                Arguments.of(
                        "json", "{\"type\": \"ok\", \"f\": \"read\", \"process\": 0,}", "line 4: this is broken JSON"),
                Arguments.of(
                        "json", "{\"type\": \"ok\", \"f\": \"read\", \"value\": nul}", "line 4: this is broken JSON"),
                Arguments.of("json", "{\"type\": \"ok\",\n\"f\": \"re", "line 4: what begins here has no end"),
                Arguments.of("log", "0\t:ok\t:read\t[1 2\n", "line 4: the value is not EDN"),
                Arguments.of("log", "0\t:okay\t:read\t1\n" + LOG, "line 4: this event is damaged"),
                Arguments.of(
                        "edn", "#_".repeat(20_000) + "1", "line 4: this is not EDN: values are nested deeper than 500"),
                Arguments.of(
                        "edn",
                        "#a ".repeat(20_000) + "1",
                        "line 4: this is not EDN: values are nested deeper than 500"),
                Arguments.of(
                        "log",
                        "0\t:ok\t:read\t" + "#_ ".repeat(20_000),
                        "line 4: the value is not EDN: values are nested deeper"),
                Arguments.of(
                        "edn",
                        "{:value [" + numbers + "1]}",
                        "line 4: this is not EDN: an event has more than 2 million values"),
                Arguments.of(
                        "json", "{\"value\": [" + numbers + "1]}", "line 4: an event has more than 2 million values"),
                Arguments.of("edn", "[" + "1 ".repeat(10_000) + "]", "line 4: this is not an event: [1 1"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("refusals")
    void any_other_damage_is_refused_in_one_short_line(String format, String end, String message) {
        assertThatThrownBy(() -> read(FORMATS.get(format) + end))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining(message)
                .satisfies(e -> assertThat(e.getMessage()).hasSizeLessThan(500));
    }

    @Test
    void nothing_may_follow_a_json_array() {
        assertThatThrownBy(() -> read("[" + JSON.strip().replace("\n", ",") + "]\n" + JSON))
                .hasMessageContaining("line 2: there is more after");
    }

    @Test
    @Tag("long")
    void a_line_without_an_end_is_refused_at_its_limit() {
        Reader endless = new Reader() {
            @Override
            public int read(char[] into, int from, int length) {
                Arrays.fill(into, from, from + length, ' ');
                return length;
            }

            @Override
            public void close() {}
        };
        Pairs pairs = new Pairs("endless");
        BoundedText text = new BoundedText(endless, pairs);

        assertThatThrownBy(() -> EdnHistory.read(text, text, 0, pairs))
                .hasMessage("endless line 1: an event or a line is longer than 64 MiB.");
    }

    @Test
    void more_operations_than_the_heap_can_judge_are_refused() {
        Pairs pairs = new Pairs("long", 15_000);
        BoundedText text =
                new BoundedText(new StringReader("0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1\n".repeat(20)), pairs);

        assertThatThrownBy(() -> JepsenLog.read(text, pairs))
                .hasMessageContaining("too small to check more than 10 operations");
    }

    @Test
    void a_log_is_recognised_by_its_preamble_however_late_its_events_begin() throws IOException {
        String preamble = "2024-01-02 03:04:05,678{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n{:a\n"
                + " :b 1\n".repeat(20_000);

        assertThat(read(preamble + LOG).operations()).hasSize(2);
    }
}
