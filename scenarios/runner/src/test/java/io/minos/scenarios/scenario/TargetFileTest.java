package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.hunt.draw.Feature;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario takes what it does not state from the file that its target names. */
class TargetFileTest {
    private static final RunEnvironment ENVIRONMENT = new RunEnvironment() {};
    private static final String SIX =
            "nodes: 6, profile: p.yaml, hosts: namespaces, disk: 2GiB, flags: {sync: always, cache: 1}";

    @TempDir
    Path directory;

    private String store(String cluster) throws IOException {
        Files.writeString(directory.resolve("p.yaml"), "settings: {draw: [sync: [always, never], cache: [1, 9]]}");
        return "program:"
                + Files.writeString(
                        directory.resolve("kv.yaml"),
                        "name: kv{size}\nparameters: {size: 2}\n"
                                + "promises: {reads: eventual}\ncluster: {start: 'echo {flags}', adapter: cat, "
                                + cluster + "}");
    }

    private String scenario(String cluster, String more) throws IOException {
        return Files.writeString(
                        directory.resolve("s.yaml"),
                        "name: s\ncluster: {" + cluster + "}\nworkloads: [{kind: register}]\n" + more)
                .toString();
    }

    @Test
    void the_option_and_the_field_both_bring_the_whole_store() throws IOException {
        String target = store(SIX);
        String fault = "faults: [{kind: kill, target: n6}]";

        assertThat(List.of(
                        new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, target)).scenario("kills"),
                        new RunPlanner(ENVIRONMENT, RunOptions.NONE)
                                .scenario(scenario("target: '" + target + "'", fault)),
                        new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, target))
                                .scenario(scenario("start: other, adapter: cat, nodes: 2", fault))))
                .allSatisfy(scenario -> {
                    assertThat(scenario.cluster())
                            .isEqualTo(new Scenario.Cluster(
                                    StoreTarget.parse(target),
                                    6,
                                    Map.of("sync", "always", "cache", "1"),
                                    2L << 30,
                                    Optional.of(new Hosts(List.of()))));
                    assertThat(scenario.promises().reads()).hasToString("eventual");
                });
    }

    @Test
    void the_scenario_overrides_the_store_and_an_option_overrides_both() throws IOException {
        String file = scenario(
                "target: '" + store(SIX) + "', nodes: 3, flags: {sync: never}", "promises: {reads: linearizable}");
        Scenario scenario = new RunPlanner(ENVIRONMENT, RunOptions.NONE.setting(Map.of("cache", "9"))).scenario(file);

        assertThat(scenario.cluster().nodes()).isEqualTo(3);
        assertThat(scenario.cluster().flags()).isEqualTo(Map.of("sync", "never", "cache", "9"));
        assertThat(scenario.promises().reads()).hasToString("linearizable");
        assertThat(new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.NODES, 4))
                        .scenario(file)
                        .cluster()
                        .nodes())
                .isEqualTo(4);
        assertThat(new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, "reference"))
                        .scenario(file)
                        .cluster()
                        .hosts())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "default, 6, 6",
        "default, 2, 2",
        "storm, 6, 6",
        "storm, 3, 5",
        "storm, 1, 1",
        "storm, 1..5, 5",
        "kills, 1..5, 3",
        "kills, 4..5, 4",
        "kills, {size}, 2"
    })
    void a_built_in_scenario_fits_its_nodes_to_the_store(String name, String allowed, int nodes) throws IOException {
        assertThat(new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, store("nodes: " + allowed)))
                        .scenario(name)
                        .cluster()
                        .nodes())
                .isEqualTo(nodes);
    }

    @Test
    void fewer_nodes_take_the_first_hosts_and_the_plan_says_that_they_are_fewer() throws IOException {
        String target = store("hosts: {n1: env a=1, n2: env a=2}");
        Scenario one = new RunPlanner(
                        ENVIRONMENT,
                        RunOptions.NONE.with(RunOption.TARGET, target).with(RunOption.NODES, 1))
                .scenario(scenario("", ""));

        assertThat(new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, target))
                        .scenario("kills")
                        .cluster()
                        .nodes())
                .isEqualTo(2);
        assertThat(one.cluster().hosts().orElseThrow().places())
                .map(Hosts.Place::run)
                .containsExactly("env a=1");
        assertThat(Plan.of(one, Stores.program(target), false).differences())
                .contains("The store's file says nodes: 2, and this run has 1.");
    }

    @Test
    void a_maelstrom_program_brings_its_nodes() throws IOException {
        String file = scenario("nodes: 25, maelstrom: {command: cat, workload: echo}", "");

        assertThat(new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, "maelstrom:" + file))
                        .scenario("partitions")
                        .cluster()
                        .nodes())
                .isEqualTo(25);
    }

    @Test
    void a_hunt_draws_from_the_range_of_the_store() throws IOException {
        String file = scenario("target: '" + store("nodes: 4..5") + "'", "");

        assertThat(DrawnRuns.of(ENVIRONMENT, Optional.of(file), List.of(), RunOptions.NONE)
                        .described()
                        .possible())
                .filteredOn(feature -> feature.dimension().equals(Feature.NODES))
                .map(Feature::value)
                .containsExactly("4", "5");
    }

    @Test
    void the_flags_of_the_store_leave_a_built_in_scenario_the_same_for_a_gate() throws IOException {
        Scenario kills = Catalogue.scenario("kills");

        assertThat(ScenarioContent.of(
                        kills,
                        new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, store(SIX)))
                                .scenario("kills")))
                .isEqualTo(ScenarioContent.of(kills, kills));
    }

    @Test
    void a_mistake_is_reported_with_its_line_in_the_file_of_the_store() throws IOException {
        String file = scenario("target: '" + store("nodes: many") + "'", "");

        assertThatThrownBy(() -> new RunPlanner(ENVIRONMENT, RunOptions.NONE).scenario(file))
                .hasMessageContainingAll("kv.yaml line 4", "cluster.nodes");
    }
}
