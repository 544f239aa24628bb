package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads, plans and draws for stores with parameters, settings and operator actions. It starts no node. */
class ConfiguredStoreTest {
    private static final RunEnvironment ENVIRONMENT = new RunEnvironment() {};
    private static final String STORE = """
            name: mine
            parameters: {tag: plain, keys: 7, level: serializable}
            cluster:
              name: kv
              profile: profile.yaml
              start: echo {tag} {sync} {flags}
              adapter: sh -c 'printf %s {tag}'
              leader: echo n1
              #more
            workloads: [{kind: register, keys: {keys}}]
            promises: {isolation: {level}}
            faults: [{kind: command, target: n2, inject: "printf %s {tag}", heal: "true", for: 1s}]
            """;

    @TempDir
    Path directory;

    private String file(String more) throws IOException {
        Files.writeString(
                directory.resolve("profile.yaml"), "settings: {draw: [sync: [always, never], cache: ['', 1]]}");
        return Files.writeString(directory.resolve("kv.yaml"), STORE.replace("#more", more))
                .toString();
    }

    private static RunPlanner with(String... set) {
        return new RunPlanner(ENVIRONMENT, RunOptions.NONE.setting(RunOptions.assignments(List.of(set))));
    }

    private DrawnRuns hunt(String more, String... set) throws IOException {
        return DrawnRuns.of(
                ENVIRONMENT,
                Optional.of(file(more)),
                List.of(),
                RunOptions.NONE.setting(RunOptions.assignments(List.of(set))));
    }

    private static List<Scenario> drawn(DrawnRuns hunt) {
        return drawn(hunt, 64);
    }

    private static List<Scenario> drawn(DrawnRuns hunt, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToObj(seed -> ScenarioFile.parse(
                        "drawn", hunt.drawForIdleMachine(seed).text()))
                .toList();
    }

    private List<String> start(Scenario scenario, String node) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return Stores.program(scenario.cluster().target().toString())
                .command(
                        new NodePlace(
                                node,
                                directory,
                                List.of(address),
                                address,
                                Map.of(node, List.of(address)),
                                OptionalLong.empty()),
                        scenario.cluster().flags());
    }

    @Test
    void a_value_stays_a_value_in_commands_and_in_the_saved_scenario() throws IOException {
        String value = "a 'b\" $(echo c); d: [e] #&f=%?";
        ScenarioCopy.write(directory, with("tag=" + value, "cache=9").scenario(file("")), 1);
        Scenario saved = ScenarioFile.read(directory.resolve(ScenarioCopy.FILE));
        Programs programs =
                ScenarioFile.programs(saved.cluster().target().file().orElseThrow());

        assertThat(programs.name()).isEqualTo("kv");
        assertThat(start(saved, "n1")).endsWith("echo", value, "always", "--cache=9");
        assertThat(Exec.ask(programs.adapter().words(), Duration.ofSeconds(30)).text())
                .isEqualTo(value);
        assertThat(Exec.ask(
                                List.of("sh", "-c", saved.faults().get(0).value("inject", String.class)),
                                Duration.ofSeconds(30))
                        .text())
                .isEqualTo(value);
    }

    @Test
    void each_configuration_has_its_own_digest_replay_command_and_hunt() throws IOException {
        String file = file("");
        Function<RunPlanner, String> content = run -> ScenarioContent.of(run.written(file), run.scenario(file));

        assertThat(Stream.of(with(), with("tag=x"), with("keys=2"), with("sync=never"))
                        .map(content))
                .doesNotHaveDuplicates();
        assertThat(content.apply(with("tag=plain"))).isEqualTo(content.apply(with()));
        assertThat(with("tag=a b").command(file, 1)).contains("--set 'tag=a b'");
        assertThat(hunt("", "tag=x").described().sha256())
                .isNotEqualTo(hunt("").described().sha256());
    }

    @Test
    void another_scenario_sets_the_parameters_of_its_target() throws IOException {
        RunPlanner run = new RunPlanner(
                ENVIRONMENT,
                RunOptions.NONE
                        .setting(Map.of("level", "read-committed", "tag", "x"))
                        .with(RunOption.TARGET, "program:" + file("")));
        Scenario smoke = run.scenario("smoke");

        assertThat(smoke.promises().isolation()).hasToString("read-committed");
        assertThat(start(smoke, "n1")).endsWith("x", "always");
        assertThat(ScenarioContent.of(run.written("smoke"), smoke)).contains("tag=x");
    }

    @Test
    void a_suite_runs_every_combination() throws IOException {
        file("");
        Path suite = Files.writeString(
                directory.resolve("suite.yaml"),
                "{scenarios: [kv.yaml], seeds: 1, set: {keys: [2, 3], sync: [always, never]}}");

        assertThat(SuiteFile.read(suite).runs().stream()
                        .map(run -> run.scenario())
                        .distinct())
                .hasSize(4);
        assertThat(SuiteFile.read(suite, Map.of("keys", "9")).runs())
                .hasSize(2)
                .allSatisfy(run -> assertThat(run.set()).containsEntry("keys", "9"));
    }

    @Test
    void a_role_has_its_own_command() throws IOException {
        Scenario scenario = with().scenario(file("roles: {primary: {nodes: [n1], start: 'echo first {sync}'}}"));

        assertThat(start(scenario, "n1")).endsWith("first", "always");
        assertThat(start(scenario, "n2")).endsWith("plain", "always");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                   | levl=x     | did you mean level?
            ''                                   | level      | takes NAME=VALUE
            ''                                   | tag={data} | without a {name}
            ''                                   | keys=many  | must be a whole number
            hosts: "ssh {tag}"                   | tag=a;b    | may have only letters
            nodes: 5..3                          | tag=x      | a range such as 3..5
            flags: {snyc: never}                 | tag=x      | not among the settings
            operators: {remove-member: x}        | tag=x      | needs cluster.operators.members
            operators: {add-member: x}           | tag=x      | needs cluster.operators.remove-member
            roles: {a: {nodes: [one], start: x}} | tag=x      | such as [n1, n2]
            """)
    void a_mistake_is_refused(String more, String set, String message) {
        assertThatThrownBy(() -> with(set).scenario(file(more)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_hunt_draws_the_workloads_faults_nodes_and_settings_of_the_file() throws IOException {
        Scenario written = with().scenario(file(""));
        List<Scenario> drawn = drawn(hunt("nodes: 2", "cache=5"), 192);

        // A storm also draws the size of values and the contention, which change a register workload.
        List<Scenario> others = drawn.stream().filter(run -> !run.hasStorm()).toList();
        assertThat(others)
                .filteredOn(run -> run.workloads().containsAll(written.workloads()))
                .hasSizeBetween(others.size() * 5 / 8, others.size() * 15 / 16);
        assertThat(drawn)
                .filteredOn(run -> run.hasStorm() && run.workloads().containsAll(written.workloads()))
                .hasSizeGreaterThan(20);
        assertThat(drawn.stream()
                        .flatMap(run -> run.faults().stream())
                        .filter(fault -> fault.kind() == FaultKind.COMMAND))
                .hasSizeGreaterThan(20)
                .extracting(FaultSpec::target)
                .containsOnly(Target.parse("n2"));
        assertThat(drawn)
                .extracting(run -> run.cluster().flags().toString())
                .containsOnly("{cache=5, sync=always}", "{cache=5, sync=never}");
        assertThat(drawn).extracting(run -> run.cluster().nodes()).containsOnly(2);
        assertThat(drawn(hunt("nodes: 3..5")))
                .extracting(run -> run.cluster().nodes())
                .containsOnly(3, 4, 5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            snapshot: x                                  | snapshot
            transfer-leader: x, compact: x               | transfer-leader compact
            promote: x                                   | failover
            members: x, remove-member: x                 | member-remove member-replace
            members: x, remove-member: x, add-learner: x | member-remove member-replace member-add-learner
            """)
    @Tag("long")
    void a_hunt_draws_exactly_the_declared_actions_and_the_plan_accepts_them(String actions, String kinds)
            throws IOException {
        // Only about one run in ten changes the members, and the kinds share those runs.
        List<Scenario> drawn = drawn(hunt("operators: {" + actions + "}"), 64 * kinds.split(" ", -1).length);
        StoreProgram program = Stores.program(drawn.get(0).cluster().target().toString());

        assertThat(drawn.stream()
                        .flatMap(run -> run.faultKinds().stream())
                        .filter(kind -> kind.definition().action().isPresent() || kind == FaultKind.FAILOVER)
                        .map(FaultKind::text))
                .containsOnly(kinds.split(" ", -1));
        assertThat(drawn)
                .allSatisfy(run ->
                        assertThat(Plan.of(run, program, false).skippedFaults()).isEmpty());
    }
}
