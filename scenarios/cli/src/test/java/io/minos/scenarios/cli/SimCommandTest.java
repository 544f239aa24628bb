package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.sim.SimulationOptions;
import io.minos.scenarios.sim.search.SimulationDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

class SimCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @Test
    void one_seed_is_drawn_played_and_told_between_two_lines_with_the_seed() {
        assertThat(execute("sim", "--seed", "3", "--nodes", "3", "--rate", "50")).as(err + "" + out).isZero();

        assertThat(out.toString().lines()).first().isEqualTo("SEED=3");
        assertThat(out.toString().lines()).last().isEqualTo("SEED=3");
        assertThat(out.toString()).contains("3 members").containsPattern("VALID +hash [0-9a-f]{16}, \\d+ operations, \\d+\\.\\d s simulated");
    }

    @Test
    void rate_max_is_refused_in_one_line() {
        assertThat(execute("sim", "smoke", "--rate", "max")).isEqualTo(254);

        assertThat(err.toString().lines()).singleElement().asString().contains("rate cannot be max in the simulator");
    }

    @Test
    void a_seed_is_chosen_when_none_is_given() {
        execute("sim", "smoke", "--seconds-simulated", "2"); // No test can know the verdict of a seed that Minos chooses.

        List<String> lines = out.toString().lines().toList();
        assertThat(lines.get(0)).matches("SEED=\\d+").isEqualTo(lines.get(lines.size() - 1));
    }

    @Test
    void every_event_goes_to_the_log_and_a_run_directory_is_kept_on_demand() throws IOException {
        Path log = directory.resolve("events.txt");
        assertThat(execute("sim", "smoke", "--seed", "3", "--seconds-simulated", "3", "--log", log.toString(), "--keep", "--out", directory.toString())).as("%s", out).isZero();

        Path run = runs().get(0);
        assertThat(run.getFileName().toString()).startsWith("sim-").endsWith("-smoke-3");
        assertThat(Files.readAllLines(run.resolve(SimulationDirectory.EVENTS))).endsWith(Files.readAllLines(log).toArray(String[]::new));
        assertThat(JudgementFile.read(run.resolve(Reports.RESULT)).verdict()).isEqualTo(Verdict.VALID);
        assertThat(execute("recheck", run.toString())).as("%s", out).isZero();
    }

    @Test
    void the_scenario_of_a_run_directory_replays_it() throws IOException {
        execute("sim", "--seed", "3", "--seconds-simulated", "3", "--keep", "--out", directory.toString());
        String hash = hash();
        out.getBuffer().setLength(0);

        execute("sim", runs().get(0).resolve(SimulationDirectory.SCENARIO).toString());
        assertThat(out.toString()).startsWith("SEED=3");
        assertThat(hash()).isEqualTo(hash);
    }

    @Test
    void many_seeds_end_with_a_total() {
        assertThat(execute("sim", "smoke", "--seeds", "1..4", "--jobs", "2", "--seconds-simulated", "2", "--nodes", "3")).as("%s", out).isZero();

        assertThat(out.toString().lines()).first().isEqualTo("SEEDS=1..4");
        assertThat(out.toString().lines()).last().isEqualTo("SEEDS=1..4");
        assertThat(out.toString()).containsPattern("4 seeds, \\d+ s simulated, \\d+ operations in ").contains("no guarantee was violated");
    }

    @Test
    void a_search_ends_with_its_time_when_nothing_fails() {
        assertThat(execute("sim", "smoke", "--until-failure", "--seed", "1", "--time-limit", "1ms", "--seconds-simulated", "2", "--nodes", "1")).as("%s", out).isZero();

        assertThat(out.toString()).startsWith("SEEDS=1..").contains("no guarantee was violated");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            checks: [durability, wach]                  | line 4, column 22: checks[1] cannot be "wach"
            checks: [node-logs, raft-log]               | line 4, column 1: checks names no check that the simulator has
            faults: [{kind: kill, at: 9s}]              | faults[0].at is 9s, and the load ends after 2s
            faults: [{kind: pause, target: n4, at: 1s}] | faults[0] cannot name n4: the cluster has 3 nodes
            """)
    void a_scenario_that_would_test_less_than_it_says_is_refused(String line, String why) throws IOException {
        assertThat(execute("sim", scenario(line), "--seed", "1")).isEqualTo(Main.USAGE);

        assertThat(err.toString().strip()).contains(why).hasLineCount(1);
    }

    @Test
    void a_named_check_with_nothing_to_judge_is_no_pass() throws IOException {
        assertThat(execute("sim", scenario("checks: [lock, node-logs]"), "--seed", "1")).isEqualTo(2);

        assertThat(out.toString()).contains("lock: the scenario names this check, but its history has nothing for it").containsPattern("skipped +node-logs");
    }

    private String scenario(String line) throws IOException {
        return Files.writeString(directory.resolve("s.yaml"), "name: s\nworkloads: [{kind: register}]\nduration: 2s\n" + line).toString();
    }

    @Test
    void its_subcommands_help_with_examples() {
        assertThat(execute("sim", "shrink", "--help")).isZero();
        assertThat(out.toString()).contains("Usage: minos sim shrink", "Examples:");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(new String[] {"sim", "nothing"}, "minos: there is no scenario nothing; there are "),
                Arguments.of(new String[] {"sim", "--seeds", "9..1"}, "minos: --seeds must look like 1..1000, not \"9..1\""),
                Arguments.of(new String[] {"sim", "--seeds", "many"}, "minos: --seeds must look like 1..1000, not \"many\""),
                Arguments.of(new String[] {"sim", "--seeds", "1..2", "--jobs", "0"}, "minos: --jobs must be positive, not 0"),
                Arguments.of(new String[] {"sim", "--seeds", "1..2", "--keep"}, "minos: --log and --keep are for one seed"),
                Arguments.of(new String[] {"sim", "--seed", "1", "--seeds", "1..2"}, "minos: --seed and --seeds are mutually exclusive"),
                Arguments.of(new String[] {"sim", "--seed", "1", "--time-limit", "2s"}, "minos: --time-limit and --jobs are for many seeds: --seeds or --until-failure"),
                Arguments.of(new String[] {"sim", "--seed", "1", "--nodes", "0"}, "minos: --nodes must be 1 to 9"),
                Arguments.of(new String[] {"sim", "--seed", "1", "--seconds-simulated", "0"}, "minos: --seconds-simulated must be 0.1 or more"),
                Arguments.of(new String[] {"sim", "shrink"}, "minos: sim shrink needs a seed that fails: --seed N"),
                Arguments.of(new String[] {"sim", "shrink", "smoke", "--seed", "1", "--seconds-simulated", "2"}, "minos: seed 1 has no violation with these options, so there is nothing to shrink"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line_and_the_exit_code_of_wrong_usage(String[] arguments, String line) {
        assertThat(execute(arguments)).isEqualTo(Main.USAGE);
        assertThat(err.toString().strip()).startsWith(line).hasLineCount(1);
    }

    @Test
    void the_command_that_replays_a_seed_is_one_that_a_shell_takes() {
        var simulation = CommandLine.populateCommand(new SimulationOptions(), "my scenarios/a.yaml", "--rate", "50", "--seconds-simulated", "2.5");
        assertThat(simulation.command("sim", 7)).endsWith("sim 'my scenarios/a.yaml' --seconds-simulated 2.5 --rate 50 --seed 7");
    }

    private String hash() {
        return out.toString().lines().filter(line -> line.contains("hash ")).findFirst().orElseThrow().replaceAll(".*hash ([0-9a-f]+).*", "$1");
    }

    private List<Path> runs() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isDirectory).toList();
        }
    }

    private int execute(String... arguments) {
        return Main.execute(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
