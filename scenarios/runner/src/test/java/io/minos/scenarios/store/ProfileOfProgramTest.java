package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfileOfProgramTest {
    private static final String SCENARIO = """
            name: mine
            cluster: {start: 'true', adapter: 'true', profile: profile.yaml}
            workloads: [{kind: register}, {kind: watch, future: true}]
            """;

    @TempDir
    Path directory;

    @Test
    void store_program_has_stopped_growing() {
        assertThat(StoreProgram.class.getMethods())
                .as("state a new fact about stores as a field of the profile")
                .hasSizeLessThanOrEqualTo(48);
    }

    @Test
    void an_adapter_brings_the_manuals_profile() throws IOException {
        String page = Files.readString(Path.of("..", "..", "docs", "reference", "profile.md"));
        StoreProgram program = program(page.split("```(yaml)?", -1)[1]);
        assertThat(program.documentedPromises().covers("power-cut")).isFalse();
        assertThat(ProgramProfile.of(program.profile()).whole().knownBugs(program.name()))
                .hasSize(1);
    }

    @Test
    void the_methods_of_a_program_read_its_profile() throws IOException {
        StoreProgram program = program("""
                wal: journal/*
                guarantees: {durable: false, strongestWith: {sync: [always]}, notJudged: [hash], detects: {wipe: ['*']}}
                time: {start: 2s, electionTimeout: 1s, electionTimeoutFlag: timeout}
                logs: {routineTraces: false}
                knownBugs: [{name: issue 1, what: a gap, symptoms: [watch], triggers: [watch.future, register.keys]}]
                """);
        assertThat(program.log()).isEqualTo("journal/*");
        assertThat(program.documentedPromises(Map.of("sync", "never")).durable())
                .isFalse();
        assertThat(program.documentedPromises(Map.of("sync", "always"))).isEqualTo(Guarantees.UNSTATED);
        assertThat(program.notJudged()).contains("hash", "revision");
        assertThat(program.detectedDamage()).containsExactly(new Guarantees.Damage("wipe", "*"));
        assertThat(program.startTime()).hasSeconds(2);
        assertThat(program.electionTimeout(Map.of())).contains(Duration.ofSeconds(1));
        assertThat(program.electionTimeout(Map.of("timeout", "300"))).contains(Duration.ofMillis(300));
        assertThat(program.logsRoutineStackTraces()).isFalse();
        assertThat(KnownBugTriggers.of(program).in(ScenarioFile.parse("f", SCENARIO.replaceFirst("cluster.*", ""))))
                .isEqualTo(Map.of("watch.future", "triggers issue 1"));
    }

    @Test
    void a_store_survives_only_the_faults_that_its_profile_lists() throws IOException {
        assertThat(ProgramProfile.of(program("guarantees: {survives: [kill]}").profile())
                        .survives())
                .containsExactly("kill");
        assertThat(ProgramProfile.of(StoreProfile.EMPTY).survives()).isEmpty();
    }

    @Test
    void a_wrong_profile_is_refused_with_its_store() {
        assertThatThrownBy(() -> program("log: {}"))
                .hasMessageContaining("line 1: log is not a field; there are ")
                .hasMessageContaining("(did you mean logs?)");
        assertThatThrownBy(() -> program("guarantees: {survives: [kil]}"))
                .hasMessageContaining("guarantees.survives[0] cannot be \"kil\"");
        assertThatThrownBy(() -> program("guarantees: {except: [power]}"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("profile.yaml line 1: guarantees.except[0] cannot be \"power\"; allowed are");
    }

    @Test
    void a_misspelt_check_is_refused() {
        assertThatThrownBy(() -> program("guarantees: {notJudged: [wach]}"))
                .hasMessageContaining("line 1: guarantees.notJudged[0] names no check; the checks are ");
        assertThatThrownBy(() -> program("knownBugs: [{name: a, what: b, symptoms: [sett/lost]}]"))
                .hasMessageContaining("line 1: knownBugs[0].symptoms[0] names no check");
    }

    @Test
    void a_setting_that_reaches_no_node_is_refused() {
        assertThatThrownBy(() -> program("settings: {draw: [{a: [1]}]}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("has the setting a, which reaches no node");
    }

    private StoreProgram program(String profile) throws IOException {
        Files.writeString(directory.resolve("profile.yaml"), profile);
        return Stores.program("program:" + Files.writeString(directory.resolve("mine.yaml"), SCENARIO));
    }
}
