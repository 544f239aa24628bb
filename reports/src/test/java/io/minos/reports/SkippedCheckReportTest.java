package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedCheckReportTest {
    private static final Judgement SKIPPED = judgement(
            Verdict.VALID,
            List.of(check("set", Verdict.VALID, "none lost")),
            List.of(new SkippedCheck("raft-log", "the logs cannot be read")));

    @Test
    void every_report_names_a_skipped_check_and_none_shows_it_as_passed() {
        assertThat(Headline.of(SKIPPED).sentence()).endsWith("Skipped: raft-log.");
        assertThat(Summary.markdown(SKIPPED)).contains("| – skipped | raft-log | the logs cannot be read |");
        assertThat(JunitXml.of(SKIPPED))
                .contains("tests=\"2\"", "skipped=\"1\"", "<skipped message=\"the logs cannot be read\"");
    }

    @Test
    void a_skipped_check_survives_the_result_file(@TempDir Path directory) throws IOException {
        JudgementFile.write(SKIPPED, directory.resolve("result.json"));

        assertThat(JudgementFile.read(directory.resolve("result.json")).skipped())
                .isEqualTo(SKIPPED.skipped());
    }

    @Test
    void the_headline_says_that_the_cluster_stayed_down_whatever_else_was_violated() {
        List<CheckResult> checks = List.of(
                check("node-logs", Verdict.INVALID, "n1 panicked."),
                check("recovery", Verdict.INVALID, "n1 stayed down."));

        assertThat(Headline.of(judgement(Verdict.INVALID, checks, List.of())).sentence())
                .endsWith("node-logs, recovery. n1 stayed down.");
    }

    @Test
    void the_headline_and_the_summary_name_weaker_promises_and_excused_violations() {
        var weaker = new Judgement(
                1,
                Verdict.VALID,
                "a reason",
                Map.of(
                        Judge.WEAKER_PROMISES,
                        "reads are eventual",
                        Judge.EXCUSED_VIOLATIONS,
                        List.of("set: one is lost")),
                SKIPPED.checks(),
                List.of(),
                SKIPPED.availability(),
                SKIPPED.counts());

        assertThat(Headline.of(weaker).sentence())
                .endsWith(
                        "checked against weaker guarantees: reads are eventual. 1 check found violations that these guarantees allow.");
        assertThat(Summary.markdown(weaker)).contains("set: one is lost");
    }

    private static CheckResult check(String name, Verdict verdict, String reason) {
        return new CheckResult(name, "A guarantee.", verdict, reason, List.of(), 0, Map.of(), 1);
    }

    private static Judgement judgement(Verdict verdict, List<CheckResult> checks, List<SkippedCheck> skipped) {
        return new Judgement(
                1,
                verdict,
                "a reason",
                Map.of("scenario", "s"),
                checks,
                List.of(),
                new Availability(List.of(), List.of(), List.of()),
                new Counts(1, 1, 0, 0, Map.of()),
                List.of(),
                Experiment.NONE,
                skipped);
    }
}
