package io.minos.reports.serve.shelf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.judge.BoundedJson;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.compare.ComparisonFile;
import io.minos.reports.compare.ComparisonPage;
import io.minos.reports.gate.GateReports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report of a command that judges many runs.
 *
 * @param page its path below the directory that is served
 * @param verdict empty if the file with the report's data cannot be read
 */
public record ManyRuns(String page, Optional<Verdict> verdict, String sentence) {
    /** The page of each command, by the file with its data. */
    static final Map<String, String> PAGES = Map.of(
            "hunt.json",
            "hunt.html",
            "campaign.json",
            Reports.SUMMARY,
            GateReports.JSON,
            GateReports.HTML,
            ComparisonFile.NAME,
            ComparisonPage.NAME);

    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory());

    static ManyRuns read(Path file, String page) {
        try {
            JsonNode data = BoundedJson.read(JSON, file, JsonNode.class);
            return new ManyRuns(
                    page,
                    Stream.of(Verdict.values())
                            .filter(verdict ->
                                    verdict.exitCode() == data.path("exitCode").asInt(-1)
                                            || verdict.name()
                                                    .equalsIgnoreCase(
                                                            data.path("verdict").asText()))
                            .findAny(),
                    (data.has("headline") ? data.path("headline").asText() + ": " : "")
                            + data.path("sentence").asText(data.path("reason").asText()));
        } catch (IOException e) {
            return new ManyRuns(page, Optional.empty(), file.getFileName() + " cannot be read.");
        }
    }
}
