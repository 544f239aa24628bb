package io.minos.checker.history.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories as they come from a terminal, a log collector or a web page. */
class PastedTextTest {
    private static final String PREFIX = "INFO [2026-05-06 08:00:00,000] jepsen worker 0 - jepsen.util ";
    private static final String LOG = PREFIX + "0\t:invoke\t:write\t4\n" + PREFIX + "0\t:ok\t:write\t4\n" + PREFIX
            + "1\t:invoke\t:read\tnil\n" + PREFIX + "1\t:ok\t:read\tnil\n";
    private static final List<String> HISTORIES = List.of(LOG, """
            {:process 0, :type :invoke, :f :write, :value 4}
            {:process 0, :type :ok, :f :write, :value 4}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value nil}
            """, """
            {"process": 0, "type": "invoke", "f": "write", "value": 4}
            {"process": 0, "type": "ok", "f": "write", "value": 4}
            {"process": 1, "type": "invoke", "f": "read", "value": null}
            {"process": 1, "type": "ok", "f": "read", "value": null}
            """);

    @TempDir
    Path directory;

    private Recording read(String text) throws IOException {
        return HistoryFile.read(Files.writeString(directory.resolve("history"), text), null);
    }

    private void assertReadAsMeant(String text) throws IOException {
        Recording recording = read(text);
        assertThat(recording.operations())
                .as(text)
                .allMatch(Recorded::ok)
                .map(Recorded::words)
                .containsExactly("write 4", "read");
        assertThat(recording.remarks()).isEmpty();
    }

    private static String around(String history, String code) {
        return history.lines().map(line -> code + line + code + "\n").collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\033[32m",
                "\033[38;5;208m\033[K",
                "\033(B\033[m",
                "^[[0m",
                "#033[1;31m",
                "\\u001b[0m",
                "\\x1b[0m",
                "\u241b[0m",
                "[0m",
                "&nbsp;"
            })
    void a_log_may_have_colours_and_may_spell_their_codes_out(String code) throws IOException {
        assertReadAsMeant(around(LOG, code));
        assertReadAsMeant(LOG.replace(" ", code + " ").replace("\t", "\t" + code));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\033[32m", "\033]8;;a\007", "\u200b", "\ufeff", "\u00a0", "\u202f", "\u2007", "\u3000"})
    void a_stray_character_never_changes_what_a_history_says(String stray) throws IOException {
        for (String history : HISTORIES) {
            for (String text : List.of(
                    around(history, stray),
                    history.replace("\n", stray + "\n"),
                    history.replaceAll("[ \t]", stray),
                    history.replace(" ", stray + " "))) {
                try {
                    assertReadAsMeant(text);
                } catch (HarnessFailure refusal) {
                    assertThat(refusal.getMessage()).hasLineCount(1);
                }
            }
        }
    }

    @Test
    void a_quoted_value_keeps_its_characters() throws IOException {
        String value = "a\u00a0b [1m";
        assertThat(read(LOG.replace("\t4", "\t\"" + value + "\""))
                        .operations()
                        .get(0)
                        .asked())
                .hasToString(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[pod-1] 2 :invoke :read nil",
                "p2\t:invoke\t:read\tnil",
                "2 :invok :read nil",
                "2 :invoke",
                "2\tinvoke\tread\tnil",
                PREFIX + ":invoke :read nil",
                PREFIX + "2\ufffd:invoke\ufffd:read\ufffdnil",
                "{\"log\": \"pod 2\\t:invoke\\t:read\\tnil\"}"
            })
    void a_line_that_can_only_be_meant_as_an_event_is_refused(String line) {
        assertThatThrownBy(() -> read(LOG + line + "\n"))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("line 5: this event is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INFO jepsen.etcd - 2 :invoke :read nil", "{:process 2, :type :invoke, :f :read}"})
    void a_line_that_may_only_mention_an_operation_is_reported(String line) throws IOException {
        assertThat(read(LOG + line + "\n").remarks()).singleElement().asString().startsWith("line 5 looks like");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " :type :ok,",
                " :op {:process 2, :type :ok :f :read}",
                " :ok-count 4, :info-count 0",
                "WARN jepsen.core Process 2 crashed",
                PREFIX + ":nemesis\t:info\t:start\tnil"
            })
    void the_other_lines_of_a_log_are_skipped(String line) throws IOException {
        assertReadAsMeant(LOG + line + "\n");
    }

    @Test
    void an_event_with_something_before_it_is_not_taken_for_a_title() {
        assertThatThrownBy(() -> read("> " + HISTORIES.get(1)))
                .hasMessageContaining("line 1: this looks like an event");
    }
}
