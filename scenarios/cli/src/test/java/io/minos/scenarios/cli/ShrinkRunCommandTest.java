package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.LostWriteRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code minos shrink} does before its first run, for which a second leaves no time. */
class ShrinkRunCommandTest {
    @TempDir
    private Path temporary;

    private final StringWriter printed = new StringWriter();

    private int shrink(boolean lost, String facts, String... options) {
        LostWriteRun.write(temporary.resolve("run"), lost, "e1", facts);
        return shrink(options);
    }

    private int shrinkCrashes(String... options) throws IOException {
        LostWriteRun.crashing(temporary.resolve("run"), "lease 7 is missing", "index out of range [3]");
        Files.writeString(temporary.resolve("run/scenario.yaml"), "{name: mine, workloads: [{kind: set}]}");
        return shrink(options);
    }

    private int shrink(String... options) {
        String[] words = Stream.concat(
                        Stream.of(
                                "shrink",
                                temporary.resolve("run").toString(),
                                "--time-limit",
                                "1s",
                                "--out",
                                temporary.resolve("out").toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        return Main.execute(words, new PrintWriter(printed, true), new PrintWriter(printed, true));
    }

    private void assertRefused(int code, String reason) {
        assertThat(code).isEqualTo(Main.USAGE);
        assertThat(printed.toString()).hasLineCount(1).contains(reason);
        assertThat(temporary.resolve("out")).doesNotExist();
    }

    @Test
    void a_run_without_its_scenario_is_found_again_by_its_command_with_its_planted_bug() throws IOException {
        String command = "./minos --mutant quorum-is-half run kills --nodes 5 --time-limit 21s --seed 7";
        int code = shrink(true, ",\"command\":\"" + command + "\"", "--fingerprint", "set");
        assertThat(code).as(printed.toString()).isEqualTo(Verdict.UNKNOWN.exitCode());
        Scenario scenario = ScenarioFile.read(temporary.resolve("out/scenario.yaml"));
        assertThat(scenario.cluster().nodes()).isEqualTo(5);
        assertThat(scenario.duration()).hasSeconds(21);
        assertThat(Files.readString(temporary.resolve("out/issue.md"))).contains("minos --mutant quorum-is-half run");
        assertThat(Launcher.mutant()).isEmpty();
    }

    @Test
    void the_first_crash_is_preserved_unless_matching_chooses_another() throws IOException {
        shrinkCrashes();
        assertThat(printed.toString()).containsPattern("shrinking crash: .*lease # is missing");

        FileTrees.delete(temporary.resolve("out"));
        shrinkCrashes("--fingerprint", "node-logs");
        assertThat(printed.toString())
                .contains("shrinking node-logs/none/panic", "(--matching): panic: lease # is missing");

        FileTrees.delete(temporary.resolve("out"));
        shrinkCrashes("--matching", "out of range");
        assertThat(Files.readString(temporary.resolve("out/issue.md"))
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .contains("out of range");
    }

    @Test
    void a_sweep_stands_for_its_first_state_that_failed() throws IOException {
        for (String state : List.of("recording", "states/2", "states/9", "states/10")) {
            Path directory = temporary.resolve("run").resolve(state);
            LostWriteRun.write(directory, state.matches(".*/(9|10)"), "e1", "");
            Files.writeString(directory.resolve("scenario.yaml"), "{name: mine, workloads: [{kind: set}]}");
        }

        assertRefused(shrink("--finding", "leak"), "no crash state of the sweep");
        assertThat(shrink()).isEqualTo(Verdict.UNKNOWN.exitCode());
        assertThat(temporary.resolve("out/shrink.json")).content().contains("\"run\" : \"../run/states/9\"");
    }

    @Test
    void a_text_that_no_crash_has_is_refused() throws IOException {
        assertRefused(shrinkCrashes("--matching", "disk"), "has no crash whose message contains 'disk'");
    }

    @Test
    void a_scenario_that_has_changed_since_the_run_is_refused() {
        assertRefused(
                shrink(true, ",\"command\":\"./minos run kills\",\"scenarioSha256\":\"00\""),
                "kills has changed since");
    }

    @Test
    void a_run_whose_scenario_is_gone_is_refused() {
        assertRefused(shrink(true, ",\"command\":\"./minos run gone.yaml\""), "has no scenario.yaml");
    }

    @Test
    void a_run_without_a_violation_is_refused() {
        assertRefused(shrink(false, ""), "only an INVALID run can be shrunk");
    }

    @Test
    void an_unknown_fingerprint_is_refused_with_those_that_the_run_has() {
        assertRefused(shrink(true, "", "--fingerprint", "watch"), "set/read/lost");
    }

    @Test
    void a_new_finding_is_preferred_to_a_known_one_unless_that_is_named() throws IOException {
        String facts = """
                ,"command":"./minos run kills",\
                "profile":{"logs":{"crashes":[{"kind":"panic","message":"nobody asks"}]},\
                "knownBugs":[{"name":"issue 12","what":"a loss","symptoms":["set/lost"]}]}""";

        shrink(true, facts);
        assertThat(temporary.resolve("out/shrink.json")).content().contains("\"finding\" : \"crash: ");

        FileTrees.delete(temporary.resolve("out"));
        shrink("--finding", "12");
        assertThat(temporary.resolve("out/shrink.json")).content().contains("\"finding\" : \"issue 12");
        assertThat(temporary.resolve("out/issue.md")).content().contains("Its symptoms match issue 12, ");
    }

    @Test
    void an_unknown_finding_is_refused_with_those_that_the_run_has() {
        assertRefused(shrink(true, "", "--finding", "leak"), "it has lost-write");
    }
}
