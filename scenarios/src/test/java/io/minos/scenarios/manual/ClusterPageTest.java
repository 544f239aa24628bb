package io.minos.scenarios.manual;

import static io.minos.scenarios.manual.GeneratedPart.assertGenerated;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.format.FormatTables;
import io.minos.format.Key;
import io.minos.format.Section;
import io.minos.scenarios.run.maelstrom.workload.Topology;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.MaelstromSection;
import io.minos.scenarios.scenario.section.ProgramKeys;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of the sections {@code cluster} and {@code simulation} are generated from the keys' declarations. */
class ClusterPageTest {
    private static final Path PAGE = Manual.ROOT.resolve("docs/reference/cluster.md");
    private static final Path SIMULATOR = Manual.ROOT.resolve("docs/reference/simulator.md");
    private static final Section<?> SCENARIO = SimulatedScenarioFile.format();
    private static final Section<?> CLUSTER = inner(SCENARIO, "cluster");
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    @Test
    void the_tables_of_cluster_are_generated() throws IOException {
        Section<?> general = Section.of("general");
        List<String> ofProgram =
                ProgramKeys.SECTION.keys().stream().map(Key::name).toList();
        CLUSTER.keys().stream().filter(key -> !ofProgram.contains(key.name())).forEach(general::key);
        Section<?> operators = inner(CLUSTER, "operators");
        Set<Section<?>> apart = FormatTables.sections(CLUSTER);
        apart.remove(inner(CLUSTER, "timeouts"));

        assertGenerated(PAGE, "cluster", FormatTables.of("cluster.", general, apart));
        assertGenerated(PAGE, "host", FormatTables.of("hosts.NODE.", inner(CLUSTER, "hosts"), apart));
        assertGenerated(PAGE, "program", FormatTables.of("cluster.", ProgramKeys.SECTION, apart));
        assertGenerated(PAGE, "list", FormatTables.of("lists.NAME.", inner(CLUSTER, "lists"), apart));
        assertGenerated(PAGE, "role", FormatTables.of("roles.NAME.", inner(CLUSTER, "roles"), apart));
        assertGenerated(PAGE, "operators", FormatTables.of("operators.", operators, apart));
        assertGenerated(PAGE, "action", FormatTables.of("operators.ACTION.", inner(operators, "snapshot"), apart));
        assertGenerated(PAGE, "compose", FormatTables.of("compose.", inner(CLUSTER, "compose"), apart));
        assertGenerated(PAGE, "maelstrom", FormatTables.of("maelstrom.", inner(CLUSTER, "maelstrom"), apart));

        assertThat(Files.readString(PAGE))
                .contains(FormatTables.sections(CLUSTER).stream()
                        .flatMap(section -> section.keys().stream())
                        .map(FormatTables::row)
                        .toList());
    }

    @Test
    void the_table_of_simulation_is_generated() throws IOException {
        assertGenerated(SIMULATOR, "simulation", FormatTables.of("", inner(SCENARIO, "simulation"), List.of()));
    }

    @Test
    void every_example_can_be_read() throws IOException {
        assertThat(examples(PAGE, "cluster"))
                .isNotEmpty()
                .allSatisfy(example -> assertThat(ScenarioFile.parse("cluster.md", SMALL + example)
                                .cluster())
                        .isNotEqualTo(ScenarioFile.parse("small", SMALL).cluster()));
        assertThat(examples(SIMULATOR, "simulation"))
                .isNotEmpty()
                .allSatisfy(example -> assertThat(SimulatedScenarioFile.parse("simulator.md", SMALL + example))
                        .isNotEqualTo(SimulatedScenarioFile.parse("small", SMALL)));
    }

    @Test
    void a_file_can_name_exactly_the_workloads_and_topologies_of_maelstrom() {
        assertThat(MaelstromSection.WORKLOADS).isEqualTo(Workloads.names());
        assertThat(MaelstromSection.TOPOLOGIES)
                .isEqualTo(Stream.of(Topology.values())
                        .map(each -> each.name().toLowerCase(Locale.ROOT))
                        .toList());
    }

    private static List<String> examples(Path page, String section) throws IOException {
        return Pattern.compile("(?s)```yaml\n(" + section + ":.*?)```")
                .matcher(Files.readString(page))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static Section<?> inner(Section<?> outer, String name) {
        return outer.keys().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow()
                .type()
                .nested()
                .get(0)
                .section();
    }
}
