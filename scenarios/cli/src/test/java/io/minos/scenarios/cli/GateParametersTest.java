package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.files.Sha256;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A candidate ships only with values of its parameters that a counted run has tested. */
class GateParametersTest extends GateFixture {
    private Path store;
    private String sha256;

    @BeforeEach
    void describe() {
        Path program = write(directory.resolve("store/jar"), "a program");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        sha256 = Sha256.ofFiles(List.of(program)).orElseThrow();
        store = write(directory.resolve("store/jar.yaml"), """
                name: jar
                parameters: {big: "on", lazy: "off"}
                cluster: {nodes: 1, start: "./jar {port} {big} {lazy}", adapter: "./jar {port}", speaks: [lin-kv]}
                workloads: [{kind: register}]
                """);
    }

    private FakeRun jar(long seed) {
        return run("kills", seed).with("target", "jar").of("0.1", sha256).with("started", "9000-01-01T00:00:00Z");
    }

    private FakeRun jar(long seed, String big) {
        return jar(seed).with("targetParameters", Map.of("big", big, "lazy", "off"));
    }

    @Test
    void runs_with_other_values_ship_only_a_candidate_that_names_them() {
        jar(1, "off").in("runs/1");

        assertThat(gate("{}", "runs", "--candidate=" + store)).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("values: big=on, lazy=off.", "--candidate 'program:" + store + "?big=off'");
        assertThat(gate("{}", "runs", "--candidate=program:" + store + "?big=off")).as(printed).isEqualTo(SHIP);
        assertThat(gate("{}", "runs", "--candidate=program:" + store + "?big=off&lazy=on")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_that_does_not_count_tests_no_value() {
        jar(1, "off").in("runs/1");
        jar(2, "on").with("durationMillis", 1).in("runs/2");

        assertThat(gate("{}", "runs", "--candidate=" + store)).isEqualTo(NOT_ENOUGH);
        jar(3, "on").in("runs/3");
        assertThat(gate("{}", "runs", "--candidate=" + store)).as(printed).isEqualTo(SHIP);
    }

    @Test
    void a_suite_names_each_value_that_it_sets() {
        Path suite = write(directory.resolve("suite.yaml"),
                "{scenarios: [store/jar.yaml], seeds: 1, set: {big: ['on', 'off']}}");
        jar(1, "on").in("runs/1");

        assertThat(gate("{}", "runs", "--candidate=" + suite)).as(printed).isEqualTo(NOT_ENOUGH);
        jar(2, "off").in("runs/2");
        assertThat(gate("{}", "runs", "--candidate=" + suite)).as(printed).isEqualTo(SHIP);
    }

    @Test
    void an_older_run_has_its_values_in_its_scenario() {
        jar(1).in("runs/1");

        assertThat(gate("{}", "runs", "--candidate=" + store)).as(printed).isEqualTo(SHIP);
        write(directory.resolve("runs/1/scenario.yaml"), "cluster: {target: \"program:/old/jar.yaml?big=off\"}\n");
        assertThat(gate("{}", "runs", "--candidate=" + store)).isEqualTo(NOT_ENOUGH);
    }
}
