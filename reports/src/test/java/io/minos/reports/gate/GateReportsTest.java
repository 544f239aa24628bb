package io.minos.reports.gate;

import static io.minos.reports.gate.GatedRuns.evidence;
import static io.minos.reports.gate.GatedRuns.policy;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.runs.RecordedRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Of a violation that is waived, one whose text is markup, and a scenario that never ran. */
class GateReportsTest {
    private static final String NASTY = "<script>x</script> | [a](b) {0}";

    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {
        Path run = Files.createDirectories(directory.resolve("a run #1"));
        Files.createFile(run.resolve("report.html"));
        var waiver = new Waiver(GatedRuns.STALE, NASTY, "ana", LocalDate.of(2026, 12, 31), "");
        var policy = policy(
                "ci/my policy.yaml",
                Map.of(NASTY, 2),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(),
                null,
                null,
                List.of(waiver));
        RecordedRuns runs = GatedRuns.runs(GatedRuns.stale(run.toString()), GatedRuns.clean("b"));
        Path out = Files.createDirectories(directory.resolve("out"));
        Clock clock = Clock.fixed(Instant.parse("2026-12-21T00:00:00Z"), ZoneOffset.UTC);
        GateReports.write(out, Gate.decide(policy, evidence(runs), List.of(), clock), finding -> 1, warning -> {});
    }

    private String text(String name) throws IOException {
        return Files.readString(directory.resolve("out").resolve(name));
    }

    private static Document xml(Path file) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file.toFile());
    }

    @Test
    void the_page_begins_with_the_decision_and_leads_to_the_runs() throws Exception {
        assertThat(text(GateReports.HTML))
                .containsSubsequence(
                        "NOT ENOUGH EVIDENCE</h1>",
                        "a required scenario has too few runs",
                        "This build has run only smoke.",
                        "Waived: ",
                        "</header>",
                        "What was tested",
                        "<details>",
                        "Waivers in force",
                        "Counted: 2 runs",
                        "Demands that are met")
                .contains("href=\"./../a%20run%20%231/report.html\"")
                .doesNotContain("<script");
    }

    @Test
    void for_a_build_server_what_is_missing_is_red() throws Exception {
        var suite = xml(directory.resolve("out/junit.xml")).getDocumentElement();
        assertThat(suite.getAttribute("errors")).isEqualTo("1");
        assertThat(suite.getAttribute("failures")).isEqualTo("0");
        assertThat(((org.w3c.dom.Element) suite.getElementsByTagName("error").item(0))
                        .getParentNode()
                        .getAttributes()
                        .getNamedItem("name")
                        .getNodeValue())
                .isEqualTo("scenarios " + NASTY);
    }

    @Test
    void in_markdown_all_text_is_text() throws IOException {
        assertThat(text(GateReports.MARKDOWN))
                .startsWith("# NOT ENOUGH EVIDENCE\n")
                .contains("\\<script\\>x\\</script\\> \\| \\[a\\](b) {0}")
                .doesNotContain(" <script");
    }

    @Test
    void sarif_has_what_is_missing_with_all_that_github_requires_and_nothing_that_is_waived() throws IOException {
        JsonNode run = new ObjectMapper()
                .readTree(text(GateReports.SARIF))
                .path("runs")
                .path(0);

        assertThat(run.path("results")).hasSize(1);
        assertThat(run.path("results").path(0).path("message").path("text").asText())
                .startsWith("scenarios <script>x</script> | \\[a\\](b) {{0}}: It was tested in 0 runs");
        assertThat(run.path("results")
                        .path(0)
                        .at("/locations/0/physicalLocation/artifactLocation/uri")
                        .asText())
                .isEqualTo("ci/my%20policy.yaml");
        assertThat(List.of(
                        "/tool/driver/rules/0/shortDescription/text",
                        "/tool/driver/rules/0/fullDescription/text",
                        "/tool/driver/rules/0/help/text",
                        "/results/0/partialFingerprints/primaryLocationLineHash",
                        "/results/0/locations/0/physicalLocation/region/endColumn"))
                .allSatisfy(required -> assertThat(run.at(required).asText()).isNotEmpty());
    }

    @Test
    void programs_read_the_decision() throws IOException {
        JsonNode gate = new ObjectMapper().readTree(text(GateReports.JSON));

        assertThat(gate.path("decision").asText()).isEqualTo("not-enough-evidence");
        assertThat(gate.path("exitCode").asInt()).isEqualTo(2);
        assertThat(gate.path("findings").path(0).path("verdict").asText()).isEqualTo("unknown");
        assertThat(gate.path("waivers").path(0).path("state").asText()).isEqualTo("in-force");
    }
}
