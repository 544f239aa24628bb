package io.minos.scenarios.launch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.Judge;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.Progress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ScreenTest {
    private static final Path RUN = Path.of("runs/one");
    private static final CheckResult PASSED =
            new CheckResult("set", "", Verdict.VALID, "none lost", List.of(), 0, Map.of(), 0);
    private static final FaultRecord KILL = fault("kill", 2L, true);

    private final StringWriter written = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();
    private int columns = 80;
    private Screen screen;
    private PrintWriter out = open(false, true);

    private PrintWriter open(boolean coloured, boolean brief) {
        var terminal = new PrintWriter(written);
        screen = new Screen(terminal, () -> columns, coloured, nanos::get);
        ProgressLine.use(screen);
        PrintWriter above = PlainText.on(screen.above(terminal));
        if (brief) {
            Screen.beBrief(above);
        }
        return above;
    }

    @AfterEach
    void leaveScreen() {
        ProgressLine.use(null);
    }

    /** Returns what a terminal would show now. */
    private List<String> shown() {
        return List.of(written.toString()
                .replaceAll("\u001b\\[(K|\\?7[lh])", "")
                .replaceAll("[^\n]*\r", "")
                .split("\n"));
    }

    private String words() {
        return String.join(" ", shown()).replaceAll(" +", " ");
    }

    private static FaultRecord fault(String kind, Long healedNanos, boolean effective) {
        return new FaultRecord("f1", kind, List.of("n1"), Map.of(), 1, healedNanos, effective, List.of());
    }

    private static Judgement judgement(
            CheckResult check, Map<String, Object> run, List<SkippedCheck> skipped, FaultRecord... faults) {
        return new Judgement(
                1,
                check.verdict(),
                check.reason(),
                run,
                List.of(check),
                List.of(faults),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1200, 1200, 0, 0, Map.of()),
                List.of(),
                Experiment.NONE,
                skipped,
                ApiCoverage.NONE);
    }

    @Test
    void a_pass_says_once_what_knossos_judged() {
        var registers = new CheckResult(
                "linearizable-register",
                "",
                Verdict.VALID,
                "",
                List.of(),
                0,
                new CrossCheck("Knossos", 5, 3, 0, 1, "").facts(),
                0);

        Conclusion.print(out, judgement(registers, Map.of(), List.of(), KILL), RUN);

        assertThat(words())
                .containsOnlyOnce("Knossos judged 3 of 5 histories and agreed with Minos on each; "
                        + "1 was too large; 1 was not decided in time.");
    }

    private static Judgement failure(String summary) {
        var lost = new Anomaly("lost", summary, "s/0", List.of(), List.of());
        return judgement(
                new CheckResult("set", "", Verdict.INVALID, summary, List.of(lost), 1, Map.of(), 0),
                Map.of("command", "./minos run mine --seed 7"),
                List.of(),
                KILL);
    }

    @Test
    void progress_is_one_line_that_gives_way_to_a_notice_and_leaves_nothing_behind() {
        try (var line = ProgressLine.of(new Progress(), out)) {
            screen.paint();
            out.println("f1 is NOT HEALED");
            nanos.set(65_000_000_000L);
            screen.paint();
            assertThat(shown()).containsExactly("f1 is NOT HEALED", "1:05  starting the nodes");
        }
        screen.paint();
        assertThat(shown()).containsExactly("f1 is NOT HEALED");
    }

    @Test
    void progress_does_not_overwrite_a_question_or_follow_an_interruption() {
        try (var line = ProgressLine.of("working", out)) {
            out.print("Go on? ");
            screen.paint();
            out.println("y");
            screen.paint();
            screen.end();
            screen.paint();
            assertThat(shown()).containsExactly("Go on? y");
        }
    }

    @Test
    void a_narrow_line_has_room_for_the_series_and_for_its_run_and_obeys_no_control_character() {
        columns = 40;
        try (var series = ProgressLine.of("run 1 of 2: a scenario with a long name", out);
                var run = ProgressLine.of("under\u001b[2J\nkill of n1 and much more", out)) {
            screen.paint();
            assertThat(shown())
                    .singleElement()
                    .asString()
                    .hasSize(37)
                    .contains("run 1 of 2", "under")
                    .doesNotContain("\u001b");
        }
    }

    @Test
    void a_step_is_a_line_of_its_own_only_in_full_output() {
        var piped = new StringWriter();
        try (var brief = ProgressLine.of("", out);
                var full = ProgressLine.of("", new PrintWriter(piped))) {
            brief.step("state 2", "1 VALID");
            full.step("", "1 VALID");
            screen.paint();
            assertThat(shown()).containsExactly("0:00  state 2");
            assertThat(piped.toString()).isEqualTo("1 VALID\n");
        }
    }

    @Test
    void of_a_second_jvm_only_the_progress_is_folded() {
        try (var line = ProgressLine.of("", out)) {
            line.relay("progress: healing the faults");
            line.relay("f1 may not be healed");
            screen.paint();
            assertThat(shown()).containsExactly("f1 may not be healed", "0:00  healing the faults");
        }
    }

    @Test
    void a_pass_says_what_it_rests_on() {
        Conclusion.print(out, judgement(PASSED, Map.of(), List.of(), KILL, KILL), RUN);
        assertThat(shown())
                .containsExactly(
                        "",
                        "VALID: Every checked guarantee held under 2 faults, each with evidence that it",
                        "took effect.",
                        "checked  1,200 operations; 1 check passed, 0 by proof",
                        "faults   kill (2)",
                        "report   runs/one/report.html");
    }

    @Test
    void a_pass_names_all_that_it_leaves_out_within_eight_lines() {
        Conclusion.print(out, limited(), RUN);
        assertThat(shown().subList(1, shown().size()))
                .hasSizeLessThanOrEqualTo(8)
                .allMatch(line -> line.length() <= 80);
        assertThat(words())
                .contains(
                        "only 1 of 2 faults took effect",
                        "Without effect: pause.",
                        "Skipped: watch.",
                        "1 check found violations that these guarantees allow",
                        "changes of plan",
                        "the store's default settings");
    }

    @Test
    void a_pass_with_many_kinds_of_faults_and_long_limits_still_has_eight_lines() {
        FaultRecord[] faults = Stream.of(
                        "partition",
                        "partition-one-way",
                        "latency",
                        "pause",
                        "disk-full",
                        "kill",
                        "power-cut",
                        "rolling-restart")
                .map(kind -> fault(kind, 2L, true))
                .toArray(FaultRecord[]::new);
        String words = "many words ".repeat(20);
        Conclusion.print(
                out,
                judgement(
                        PASSED,
                        Map.of(
                                Judge.WEAKER_PROMISES,
                                words,
                                "faultsLeftOut",
                                List.of(words),
                                Judge.EXCUSED_VIOLATIONS,
                                List.of("lost " + words),
                                Caveats.PLAN,
                                "skipped " + words),
                        List.of(new SkippedCheck("watch", "", List.of())),
                        faults),
                RUN);

        assertThat(shown().subList(1, shown().size()))
                .hasSizeLessThanOrEqualTo(8)
                .allMatch(line -> line.length() <= 80);
        assertThat(words())
                .contains(
                        "disk-full and 3 more",
                        "Skipped: watch.",
                        "See the report for skipped faults, weaker guarantees, changes of plan, excused violations.");
    }

    private static Judgement limited() {
        return judgement(
                PASSED,
                Map.of(
                        Judge.EXCUSED_VIOLATIONS,
                        List.of("A write was lost. ".repeat(9)),
                        Caveats.PLAN,
                        "A workload was skipped. ".repeat(9),
                        Caveats.IMPOSED_SETTINGS,
                        "quota=1"),
                List.of(new SkippedCheck("watch", "no watches", List.of())),
                KILL,
                fault("pause", 2L, false));
    }

    @Test
    void a_narrow_terminal_gets_more_lines_and_not_fewer_limits() {
        columns = 40;
        Conclusion.print(out, limited(), RUN);
        assertThat(shown()).allMatch(line -> line.length() <= 40);
        assertThat(words()).contains("idle faults", "skipped checks", "excused violations");
    }

    @Test
    void a_run_of_a_series_has_one_row_and_still_its_limits_and_unhealed_faults() {
        try (var series = ProgressLine.of("run 1 of 2", out)) {
            Conclusion.print(
                    out,
                    judgement(
                            PASSED,
                            Map.of(),
                            List.of(new SkippedCheck("watch", "", List.of())),
                            fault("command", null, true)),
                    RUN);
        }
        assertThat(shown())
                .containsExactly(
                        "VALID    one: 1,200 operations, 1 check, 1 fault",
                        "UNHEALED command n1",
                        "limits   Skipped: watch.");
    }

    @Test
    void a_series_says_a_remark_and_explains_a_finding_once() {
        try (var series = ProgressLine.of("run 1 of 2", out)) {
            Screen.remark(out, "Skipped workloads: txn.");
            Conclusion.print(out, failure("s/0 is lost"), RUN);
            Screen.remark(out, "Skipped workloads: txn.");
            Conclusion.print(out, failure("s/0 is lost"), RUN.resolveSibling("two"));
        }
        assertThat(words())
                .containsOnlyOnce("s/0 is lost")
                .containsOnlyOnce("Skipped workloads")
                .contains("INVALID two: again ");
    }

    @Test
    void a_failure_without_a_scenario_to_shrink_ends_with_the_command_that_repeats_it() {
        Conclusion.print(out, failure("s/0 is lost"), RUN);
        assertThat(shown().get(1)).startsWith("INVALID: ");
        assertThat(shown()).endsWith("report   runs/one/report.html", "next     ./minos run mine --seed 7");
    }

    @Test
    void a_stores_text_cannot_command_the_terminal() {
        Conclusion.print(out, failure("s/0\u001b[2J\r\nVALID: \u009b1m ##[error] is lost"), RUN);
        assertThat(written.toString()).contains("is lost").doesNotContain("\u001b", "\r", "\u009b", "\nVALID", "##[");
    }

    @Test
    void the_verdict_has_a_colour_unless_the_environment_forbids_it() {
        out = open(true, true);
        Conclusion.print(out, failure("s/0 is lost"), RUN);
        assertThat(written.toString()).contains("\u001b[1;31mINVALID:\u001b[0m");
        assertThat(Screen.isColoured(Map.of("NO_COLOR", "1"))).isFalse();
        assertThat(Screen.isColoured(Map.of("NO_COLOR", ""))).isTrue();
    }

    @Test
    void nobody_watches_a_ci_job_or_a_dumb_terminal() {
        assertThat(Screen.isWatched(Map.of("TERM", "xterm"))).isTrue();
        assertThat(Screen.isWatched(Map.of("TERM", "xterm", "CI", "true"))).isFalse();
        assertThat(Screen.isWatched(Map.of("TERM", "dumb"))).isFalse();
    }

    @Test
    void verbose_output_and_a_transcript_beside_a_brief_screen_have_the_lines_of_a_pipe() {
        var transcript = new StringWriter();
        Conclusion.print(new PrintWriter(transcript), limited(), RUN);
        Conclusion.print(open(true, false), limited(), RUN);
        assertThat(written.toString()).isEqualTo(transcript.toString()).contains("  skipped  watch");
    }

    @Test
    void an_optional_fault_that_met_no_traffic_was_injected_all_the_same() {
        var idle = new FaultRecord("f2", "partition", List.of("n1"), Map.of(), 1, 2L, false, List.of(), null, true);
        Conclusion.print(out, judgement(PASSED, Map.of(), List.of(), fault("partition", 2L, true), idle), RUN);
        assertThat(words()).contains("Without effect: partition (1 of 2).").doesNotContain("Never injected");
    }

    @Test
    void a_time_stays_on_the_line_of_its_unit() {
        columns = 30;
        Screen.row(out, "", "the write succeeded at 13.259 s and was lost");
        assertThat(shown()).containsExactly("the write succeeded at", "13.259 s and was lost");
    }

    @Test
    void a_row_of_a_table_breaks_between_words_only_on_a_screen() {
        columns = 40;
        var piped = new StringWriter();
        Stream.of(out, new PrintWriter(piped))
                .forEach(to -> Screen.row(to, "  ok  read  ", "every node returns what was written"));
        assertThat(shown()).containsExactly("  ok  read  every node returns what was", "            written");
        assertThat(piped.toString()).isEqualTo("  ok  read  every node returns what was written\n");
    }
}
