package io.minos.scenarios.manual;

import static io.minos.scenarios.manual.GeneratedPart.assertGenerated;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the marked parts of the references of faults and workloads. {@code -Drewrite=true} writes them. */
class ReferencePagesTest {
    private static final Path FAULTS = Manual.ROOT.resolve("docs/reference/faults.md");
    private static final Path WORKLOADS = Manual.ROOT.resolve("docs/reference/workloads.md");

    @Test
    void the_faults_are_those_of_the_code() throws IOException {
        StringBuilder text = new StringBuilder();
        Stream.of(FaultKind.values())
                .collect(Collectors.groupingBy(FaultKind::heading, LinkedHashMap::new, Collectors.toList()))
                .forEach((heading, kinds) -> text.append("\n### ")
                        .append(heading)
                        .append("\n\n| kind | effect | parameters | [traits](history.md#events-of-the-nemesis) |\n")
                        .append("|---|---|---|---|\n")
                        .append(kinds.stream().map(ReferencePagesTest::faultRow).collect(Collectors.joining())));

        assertGenerated(FAULTS, "kinds", text.toString());
    }

    @Test
    void every_schedule_in_the_guide_can_be_read() throws IOException {
        String guide = Files.readString(Manual.ROOT.resolve("docs/faults.md"));
        assertThat(Pattern.compile("(?s)```yaml\n(.*?)```").matcher(guide).results())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(ScenarioFile.parse(
                                "faults.md", "name: example\nworkloads: [{kind: register}]\n" + block.group(1)))
                        .matches(scenario -> !scenario.faults().isEmpty()
                                || !scenario.episodes().isEmpty()));
    }

    /** The sentence about each workload is written in the page, and is kept. */
    @Test
    void the_workloads_are_those_of_the_code() throws IOException {
        List<String> page = Files.readAllLines(WORKLOADS);
        StringBuilder text = new StringBuilder("\n| kind | what happens | needs |\n|---|---|---|\n");
        for (WorkloadDefinition workload : ScenarioFile.workloads()) {
            String sentence = page.stream()
                    .filter(line -> line.startsWith("| `" + workload.kind() + "` |"))
                    .map(line -> line.split("\\|", -1)[2].strip())
                    .findFirst()
                    .orElse("");
            assertThat(sentence)
                    .as("the sentence about %s in %s", workload.kind(), WORKLOADS)
                    .endsWith(".");
            text.append(row(workload.kind(), sentence, workload.asks().stream()));
        }

        assertGenerated(WORKLOADS, "kinds", text.toString());
    }

    @Test
    void the_defaults_of_the_workloads_are_those_of_the_code() throws Exception {
        StringBuilder yaml = new StringBuilder("workloads:\n");
        for (WorkloadDefinition workload : ScenarioFile.workloads()) {
            yaml.append("  - {kind: ").append(workload.kind());
            for (RecordComponent parameter : workload.getClass().getRecordComponents()) {
                Object value = parameter.getAccessor().invoke(workload);
                yaml.append(", ")
                        .append(parameter.getName())
                        .append(": ")
                        .append(value instanceof Duration time ? time.toSeconds() + "s" : value);
            }
            yaml.append("}\n");
        }

        assertThat(ScenarioFile.parse("workloads.md", "name: example\n" + yaml).workloads())
                .isEqualTo(ScenarioFile.workloads());
        assertGenerated(WORKLOADS, "defaults", "\n```yaml\n" + yaml + "```\n");
    }

    private static String faultRow(FaultKind kind) {
        // In the manual, a target is always the store under test.
        return row(
                                kind.text(),
                                kind.deed().replace("target", "chosen node"),
                                kind.parameters().stream()
                                        .map(each -> each.name()
                                                + (each.otherwise().isEmpty() ? "" : ": " + each.otherwise())))
                        .stripTrailing()
                + Stream.of(FaultTrait.values())
                        .filter(kind.definition()::has)
                        .map(trait -> "`" + trait.text() + "`")
                        .collect(Collectors.joining(", ", " ", " |\n"));
    }

    private static String row(String kind, String sentence, Stream<String> names) {
        return "| `" + kind + "` | " + sentence + " | "
                + names.map(name -> "`" + name + "`").collect(Collectors.joining(", ")) + " |\n";
    }
}
