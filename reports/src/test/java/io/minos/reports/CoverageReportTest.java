package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.ApiCoverage.Row;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoverageReportTest {
    private static final Row NEVER = new Row(0, 0, Map.of(), Map.of(), "");

    private static ApiCoverage table() {
        Map<String, Row> rows = new LinkedHashMap<>();
        rows.put("Range", new Row(10, 8, Map.of("kill", 4L), Map.of("kill", 3L), ""));
        rows.put("Range.key", new Row(10, 8, Map.of(), Map.of(), ""));
        rows.put("Range.limit", new Row(2, 0, Map.of("kill", 2L), Map.of(), ""));
        rows.put("Range.sort_order", NEVER);
        rows.put("Range.sort_order=ASCEND", NEVER);
        rows.put("Put", NEVER);
        rows.put("Put.key", NEVER);
        rows.put("Hash", new Row(0, 0, Map.of(), Map.of(), "It is for <tests>."));
        return new ApiCoverage(rows);
    }

    private static Judgement judgement(ApiCoverage coverage) {
        return new Judgement(
                1,
                Verdict.VALID,
                "a reason",
                Map.of(),
                List.of(),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()),
                List.of(),
                Experiment.NONE,
                List.of(),
                coverage);
    }

    @Test
    void the_summary_names_what_is_missing_at_its_highest_level() {
        assertThat(Summary.markdown(judgement(table())))
                .contains(
                        """
                ## Coverage

                Never sent: 2 of 3 RPCs, 3 of 5 fields and enum values. Sent and never answered: 1. \
                Answered: 1 RPC, 1 field; under faults: 1 RPC, 0 fields.
                """,
                        "longer run does. **Range:** `sort_order`  **Put**\n",
                        "not executed. **Range:** `limit`\n",
                        "It is for \\<tests\\>. **Hash**\n");
    }

    @Test
    void the_page_begins_with_what_was_never_asked_and_marks_what_was_never_answered() {
        Markup page = new Markup();
        new CoverageSection(page, table()).write();

        assertThat(page.toString())
                .containsSubsequence(
                        "sort_order",
                        "Put",
                        "It is for &lt;tests&gt;.",
                        "What was asked",
                        ">kill</th>",
                        ">3<span> / 4</span>",
                        "Range.limit",
                        "unanswered\">0<span> / 2</span>")
                .doesNotContain("Put.key");
    }

    @Test
    void a_run_without_a_table_says_nothing_about_coverage() {
        assertThat(Summary.markdown(judgement(ApiCoverage.NONE))).doesNotContainIgnoringCase("coverage");
        assertThat(JudgementFile.toJson(judgement(ApiCoverage.NONE))).doesNotContain("coverage");
    }

    @Test
    void the_table_survives_the_result_file_and_a_damaged_one_is_refused(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("result.json");
        JudgementFile.write(judgement(table()), file);
        assertThat(JudgementFile.read(file).coverage().rows()).containsExactlyEntriesOf(table().rows());

        Files.writeString(file, Files.readString(file).replace("\"Put\" :", "\"Txn\" : null, \"Put\" :"));
        assertThatThrownBy(() -> JudgementFile.read(file)).isInstanceOf(HarnessFailure.class);
    }
}
