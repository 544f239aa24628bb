package io.minos.scenarios.gate.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineFileTest {

    private static final Baseline.Accepted CRASH = new Baseline.Accepted(
            "crash: page #: \"x\"", "toy", List.of("dead-node"), "bug 12:\nsee 'there'", "2030-01-01");

    @TempDir
    Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("b.yaml"), text);
    }

    @Test
    void entries_are_appended_to_a_file_as_people_save_it() throws IOException {
        for (String text : List.of(
                "",
                "# ours",
                "accepted:\n",
                "accepted:\r\n- {finding: a, reason: b} # ours",
                "---\naccepted:\n    - finding: a\n      reason: b\n# ours\n")) {
            Path file = file(text);
            BaselineFile.append(file, "", List.of(CRASH));

            assertThat(Files.readString(file)).startsWith(text);
            assertThat(BaselineFile.read(file).entries()).endsWith(CRASH);
        }
    }

    @Test
    void a_file_that_cannot_be_appended_to_stays_as_it_is() throws IOException {
        Path file = file("accepted: [{finding: a, reason: b}]");

        assertThatThrownBy(() -> BaselineFile.append(file, "", List.of(CRASH))).hasMessageContaining("unchanged");
        assertThat(file).hasContent("accepted: [{finding: a, reason: b}]");
    }

    @Test
    void a_wrong_entry_is_refused_with_its_field() {
        Map.of(
                        "finding: a",
                        "reason",
                        "finding: a, reason: b, until: ",
                        "until",
                        "finding: a, reason: b, until: 2030-02-30",
                        "until",
                        "finding: a, reason: b, untl: x",
                        "untl")
                .forEach((entry, field) -> assertThatThrownBy(
                                () -> BaselineFile.read(file("accepted:\n- {" + entry + "}")))
                        .isInstanceOf(ScenarioException.class)
                        .hasMessageContaining(field));
    }

    @Test
    void accepting_more_of_a_finding_extends_its_entry_in_any_layout() throws IOException {
        for (String entry : List.of(
                "finding: a\n    reason: r",
                "{finding: a, reason: r}",
                "finding: a\n    with:\n    - x # old\n    reason: r",
                "finding: a\n    reason: r\n    with: [x]",
                "finding: a\n    reason: r\n    with: []",
                "finding: a\n    reason: r\n    with:\n      - x")) {
            for (String newline : List.of("\n", "\r\n")) {
                Path file = Files.writeString(
                        directory.resolve("extended.yaml"), ("# 🐞\naccepted:\n  - " + entry).replace("\n", newline));

                BaselineFile.append(file, "", List.of(new Baseline.Accepted("a", "", List.of("x", "y: z"), "new", "")));

                assertThat(BaselineFile.read(file).entries())
                        .containsExactly(new Baseline.Accepted("a", "", List.of("x", "y: z"), "r", ""));
                assertThat(Files.readString(file)).startsWith("# 🐞");
            }
        }
    }
}
