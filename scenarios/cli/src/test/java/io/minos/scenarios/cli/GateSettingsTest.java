package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.plan.BuildSettings;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A candidate ships only with the flags, parameters and commands that a counted run has tested. */
class GateSettingsTest extends GateFixture {
    private static final String FILE = """
            name: jar
            parameters: {big: "on", lazy: "off"}
            cluster:
              nodes: 1
              start: env PASSWORD=hunter2 CACHE=1 ./jar {port} {big} {lazy} {flags}
              adapter: ./jar {port}
              profile: profile.yaml
              flags: {}
            workloads: [{kind: register}]
            """;

    private Path store;

    @BeforeEach
    void describe() {
        assertThat(write(directory.resolve("store/jar"), "a program").toFile().setExecutable(true))
                .isTrue();
        write(directory.resolve("store/profile.yaml"), "settings: {draw: [{sync: ['', always, never]}]}");
        store = write(directory.resolve("store/jar.yaml"), FILE);
    }

    /**
     * Returns a run of the store as its file is now. Its password is masked, as in every stored run.
     *
     * @param written the flags that its scenario sets; an option has set the others
     */
    private FakeRun jar(long seed, String query, Map<String, String> flags, Map<String, String> written)
            throws IOException {
        String target = "program:" + store + query;
        var json = new ObjectMapper();
        ObjectNode facts = json.createObjectNode();
        BuildSettings.ofRun(StoreTarget.parse(target), flags, written, BuildSource.of(Stores.program(target)))
                .addTo(facts);
        String stored = facts.get(Provenance.SETTINGS)
                .toString()
                .replace("hunter2", seed % 2 == 0 ? "***" : "MINOS_SECRET_PASSWORD");
        return run("kills", seed)
                .with("target", "jar")
                .with("scenarioSha256", REBUILD)
                .with(Provenance.BUILD, record(store.resolveSibling("jar")))
                .with(Provenance.SETTINGS, json.readValue(stored, Map.class));
    }

    private FakeRun jar(long seed, String query) throws IOException {
        return jar(seed, query, Map.of(), Map.of());
    }

    /** Asserts the decision both with the store's file as the candidate and without any. */
    private void assertDecides(int decision) {
        assertThat(gate("{}", "runs")).as(printed).isEqualTo(decision);
        assertThat(gate("{}", "runs", "--candidate=" + store)).as(printed).isEqualTo(decision);
    }

    @Test
    void runs_with_other_parameters_ship_only_a_candidate_that_names_them() throws IOException {
        jar(1, "?big=off").in("runs/1");

        assertDecides(NOT_ENOUGH);
        assertThat(printed).contains("It ran with big=off, and", "'program:jar.yaml?NAME=VALUE'");
        assertThat(gate("{}", "runs", "--candidate=program:" + store + "?big=off"))
                .as(printed)
                .isEqualTo(SHIP);
        assertThat(gate("{}", "runs", "--candidate=program:" + store + "?big=off&lazy=on"))
                .isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_that_does_not_count_tests_no_value() throws IOException {
        jar(1, "?big=off").in("runs/1");
        jar(2, "")
                .with("durationMillis", 1)
                .with(Provenance.SCENARIO_DURATION, 9000)
                .in("runs/2");

        assertDecides(NOT_ENOUGH);
        jar(3, "").in("runs/3");
        assertDecides(SHIP);
    }

    @Test
    void a_suite_names_each_value_that_it_sets() throws IOException {
        Path suite = write(
                directory.resolve("suite.yaml"),
                "{scenarios: [store/jar.yaml], seeds: 1, set: {big: ['on', 'off'], sync: never}}");
        jar(1, "", Map.of("sync", "never"), Map.of()).in("runs/1");

        assertThat(gate("{}", "runs", "--candidate=" + suite)).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("No counted run tested the store with big=off, lazy=off, sync=never");
        jar(2, "?big=off", Map.of("sync", "never"), Map.of()).in("runs/2");
        assertThat(gate("{}", "runs", "--candidate=" + suite)).as(printed).isEqualTo(SHIP);
    }

    @Test
    void a_run_with_a_flag_from_an_option_meets_no_demand() throws IOException {
        jar(1, "", Map.of("sync", "always"), Map.of()).in("runs/1");
        assertDecides(NOT_ENOUGH);

        jar(2, "").in("runs/2");
        assertDecides(SHIP);
        assertThat(gate("faults: 8", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void the_flags_of_a_scenario_count_beside_a_run_without_them_and_those_of_a_hunt_alone() throws IOException {
        Map<String, String> flags = Map.of("sync", "always");
        jar(1, "", flags, flags).in("runs/1");
        jar(1, "", flags, flags).with("scenario", "hunt").in("hunt/1");

        assertDecides(NOT_ENOUGH);
        jar(2, "").in("runs/2");
        assertThat(gate("faults: 8", "runs", "--candidate=" + store))
                .as(printed)
                .isEqualTo(SHIP);
        assertThat(gate("{}", "hunt", "--candidate=" + store)).as(printed).isEqualTo(SHIP);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flags: {}       | flags: {sync: never}
            CACHE=1         | CACHE=0
            hunter2         | hunter2 FAST=1
            lazy: "off"     | lazy: "on"
            '  flags: {}'   | '  files: {kv.conf: fast}'
            """)
    void a_changed_setting_needs_new_runs(String old, String next) throws IOException {
        jar(1, "").in("runs/1");
        assertDecides(SHIP);

        write(store, FILE.replace(old, next));

        assertDecides(NOT_ENOUGH);
        jar(2, "").in("runs/2");
        assertDecides(SHIP);
    }

    @Test
    void another_password_and_another_adapter_are_the_same_build() throws IOException {
        jar(1, "").in("runs/1");

        write(store, FILE.replace("hunter2", "other").replace("adapter: ./jar", "adapter: ./jar -v"));

        assertDecides(SHIP);
    }

    @Test
    void a_violation_blocks_until_a_setting_that_it_took_from_the_file_has_changed() throws IOException {
        jar(1, "").verdict(Verdict.INVALID).in("runs/1");
        jar(2, "?big=off").in("runs/2");
        assertThat(gate("{}", "runs", "--candidate=program:" + store + "?big=off"))
                .isEqualTo(DO_NOT_SHIP);

        write(store, FILE.replace("flags: {}", "flags: {sync: always}"));
        jar(3, "").in("runs/3");
        assertDecides(SHIP);
        jar(4, "", Map.of("sync", "never"), Map.of()).verdict(Verdict.INVALID).in("runs/4");
        assertDecides(DO_NOT_SHIP);
    }
}
