package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunSeries;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored run in which a power cut, long healed, lies between a write and the read that misses it. */
class TrueReportsTest {
    private static final String HISTORY = """
            0   runner  info   run          {"historyVersion":1,"scenario":"s","started":"2026-01-01T10:00:00Z","imposedSettings":"tick=200"}
            0   runner  info   node-state   {"node":"n1","state":"started"}
            1   0       invoke write        {"key":"k","value":"kept"}
            1   0       ok     write        {"key":"k","value":"kept"}
            2   nemesis info   fault-inject {"id":"f1","kind":"power-cut","target":["n1"]}
            3   runner  info   node-state   {"node":"n1","state":"started"}
            4   nemesis info   fault-healed {"id":"f1","effective":true}
            40  0       invoke read         {"key":"k"}
            40  0       ok     read         {"key":"k","kv":null}
            """;

    private final StringWriter out = new StringWriter();

    @TempDir
    Path run;

    @Test
    void every_report_has_the_imposed_settings_and_what_came_before_the_violation() throws IOException {
        store(HISTORY, "");
        Files.createDirectory(run.resolve("nodes"));
        Files.writeString(run.resolve("nodes/n1.log"), """
                7:S 01 Jan 2026 10:00:00.100 * Ready
                7:S 01 Jan 2026 10:00:05.000 * MASTER <-> REPLICA sync: Finished with success
                7:S 01 Jan 2026 10:00:39.900 * Just then
                7:S 01 Jan 2026 10:00:45.000 * MASTER <-> REPLICA sync: Finished with success
                """);

        assertThat(execute("recheck", run.toString())).isEqualTo(1);

        List<String> reports = new ArrayList<>(List.of(out.toString()));
        for (String report : List.of(Reports.HTML, Reports.SUMMARY, Reports.JUNIT, Reports.RESULT)) {
            reports.add(Files.readString(run.resolve(report)));
        }
        assertThat(reports)
                .allSatisfy(report -> assertThat(report)
                        .contains("tick=200")
                        .containsSubsequence(
                                "fault f1 (power-cut of n1), healed at 4.000 s",
                                "n1 restarted",
                                "n1 installed a snapshot")
                        .doesNotContain("45.000 s  n1"));
        assertThat(reports.get(1)).contains("at 2.000 s, n1 was cut off from power", "Just then");
        String sentence = JudgementFile.read(run.resolve(Reports.RESULT))
                .checks()
                .get(0)
                .anomalies()
                .get(0)
                .summary();
        assertThat(out.toString()).containsOnlyOnce(sentence);
    }

    @Test
    void the_console_says_that_a_line_was_cut_off_and_refuses_a_whole_one_that_is_wrong() throws IOException {
        String history = run.resolve(Reports.HISTORY).toString();
        for (String[] command : List.of(new String[] {"recheck", run.toString()}, new String[] {"check", history})) {
            store(HISTORY, "{\"index\":9,\"ti");
            assertThat(execute(command)).isEqualTo(1);
            assertThat(out.toString()).contains("The history's last line, line 10, is cut off and was not checked.");

            store(HISTORY, "{\"index\":9,}");
            assertThat(execute(command)).isEqualTo(Main.USAGE);
            assertThat(out.toString().strip())
                    .contains("line 10 is not an event of a history")
                    .hasLineCount(1);
        }
    }

    @Test
    void fail_fast_ends_a_series_at_its_first_invalid_run() throws IOException {
        store(HISTORY, "");
        execute("recheck", run.toString());
        Judgement invalid = JudgementFile.read(run.resolve(Reports.RESULT));
        List<Path> begun = new ArrayList<>();
        PlannedRun part = new PlannedRun() {
            @Override
            public String name() {
                return "s";
            }

            @Override
            public Duration length() {
                return Duration.ZERO;
            }

            @Override
            public Judgement perform(Path directory, PrintWriter terminal) {
                begun.add(directory);
                return invalid;
            }
        };
        var series =
                new RunSeries(List.of(part, part, part), run::resolve, Optional.empty(), new PrintWriter(out, true));

        assertThat(series.failFast(true).perform().conclude().exitCode()).isEqualTo(1);

        assertThat(begun).hasSize(1);
        assertThat(out.toString()).contains("1 run: 0 valid, 1 invalid, 0 unknown; 2 skipped by --fail-fast");
    }

    @Test
    void a_result_file_of_another_kind_is_refused_in_one_line() throws IOException {
        for (String text : List.of("null", "{\"run\":{\"a\":[" + "1,".repeat(3_000_000) + "1]}}")) {
            Path file = Files.writeString(run.resolve(Reports.RESULT), text);

            assertThatThrownBy(() -> JudgementFile.read(file))
                    .hasMessageMatching(".*(nothing but null|exceeds a limit).*");
        }
    }

    private void store(String table, String tail) throws IOException {
        StringBuilder history = new StringBuilder();
        List<String> rows = table.lines().toList();
        for (int i = 0; i < rows.size(); i++) {
            String[] words = rows.get(i).split(" +", 5);
            history.append("{\"index\":%d,\"time\":%d,\"process\":\"%s\",\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n"
                    .formatted(i, Long.parseLong(words[0]) * 1_000_000_000, words[1], words[2], words[3], words[4]));
        }
        Files.writeString(run.resolve(Reports.HISTORY), history + tail);
    }

    private int execute(String... arguments) {
        out.getBuffer().setLength(0);
        return Main.execute(arguments, new PrintWriter(out, true), new PrintWriter(out, true));
    }
}
