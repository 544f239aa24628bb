package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.rule.set.SetWorkload;
import io.minos.checker.verdict.Measure;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SimulatedScenarioFileTest {
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    @Test
    @Tag("long")
    void what_is_written_reads_back_equal() {
        LongStream.range(0, Long.getLong("minos.seeds", 100)).mapToObj(Swarm::draw).forEach(drawn ->
                assertThat(SimulatedScenarioFile.parse("f.yaml", SimulatedScenarioFile.write(drawn))).isEqualTo(drawn));
    }

    @Test
    void what_no_swarm_draws_reads_back_equal_too() {
        Scenario scenario = Scenario.plain("odd", "said: \"it's\\odd\",\n{1.50} # \u00e9 ", new Scenario.Cluster(StoreTarget.parse("reference"), 2, Map.of("snapshot-count", "0100"), 12_345),
                List.of(new SetWorkload(1, 1)),
                List.of(new FaultSpec(FaultKind.KILL, new Target.OneOf(List.of(new Target.Any(), new Target.Named(List.of("n1", "n2")), new Target.Leader())),
                                Map.of(), new Trigger.Every(Duration.ofNanos(1_234_567_891), Duration.ofMillis(1)), Duration.ofNanos(7)),
                        new FaultSpec(FaultKind.KILL, new Target.Any(), Map.of(), new Trigger.Every(Duration.ZERO, Duration.ofSeconds(1), true), Duration.ofMillis(1)),
                        new FaultSpec(FaultKind.KILL, new Target.Any(), Map.of(), new Trigger.When(new Moment.FollowerLags(5), new Trigger.After(Duration.ofSeconds(1))), Duration.ZERO),
                        new FaultSpec(FaultKind.KILL, new Target.Any(), Map.of(), new Trigger.When(new Moment.LeaseEnds(Duration.ofMillis(5)), new Trigger.After(Duration.ZERO)), Duration.ZERO),
                        new FaultSpec(FaultKind.PAUSE, new Target.All(), Map.of(), new Trigger.Operations(5), Duration.ZERO)),
                Duration.ofMinutes(90), 0.1, 1, Duration.ofMillis(1), Duration.ofSeconds(1))
                .withLimits(Map.of(Measure.ELSEWHERE, Duration.ofMillis(1_234_567), Measure.NEW_LEADER, Duration.ofMillis(1))).withSeed(OptionalLong.of(-1));
        scenario = Components.changed(scenario, (name, value) -> name.equals("checks") ? List.of("watch", "availability") : value);
        WorldOptions quiet = WorldOptions.quiet(2);
        SimulatedScenario odd = new SimulatedScenario(scenario, new WorldOptions(2, new WorldOptions.Net(1, 2, WorldOptions.Net.Shape.LONG_TAIL, 1e-9, 1, false),
                new WorldOptions.Disk(3, 0), new WorldOptions.Clocks(0.1, 4), quiet.node()), Duration.ofNanos(1), 9, 3, Duration.ofMillis(5), 17);

        assertThat(SimulatedScenarioFile.parse("f.yaml", SimulatedScenarioFile.write(odd))).isEqualTo(odd);
    }

    static Stream<String> names() {
        return Catalogue.names().stream().filter(name -> Catalogue.scenario(name).faults().stream().allMatch(fault -> new SimulatorOffer(name).lacks(fault.kind()).isEmpty()));
    }

    @ParameterizedTest
    @MethodSource("names")
    void every_scenario_whose_faults_the_simulator_has_can_be_simulated(String name) {
        SimulatedScenario simulated = SimulatedScenarioFile.find(name);

        assertThat(simulated.scenario()).isEqualTo(Catalogue.scenario(name));
        assertThat(simulated.world().members()).isEqualTo(simulated.scenario().cluster().nodes());
        assertThat(simulated.world().disk().capacityBytes()).isEqualTo(simulated.scenario().cluster().diskBytes());
    }

    @Test
    void a_scenario_with_a_section_for_the_simulator_still_runs_for_real() {
        String yaml = SMALL + "simulation: {leases: 3}\n";

        assertThat(ScenarioFile.parse("f.yaml", yaml)).isEqualTo(ScenarioFile.parse("f.yaml", SMALL));
    }

    @Test
    void flags_of_etcd_become_options_and_the_section_has_the_last_word() {
        WorldOptions.Node node = SimulatedScenarioFile.parse("f.yaml", SMALL + """
                cluster:
                  disk: 3MiB
                  flags: {snapshot-count: 500, quota-backend-bytes: 1000000, heartbeat-interval: 50, election-timeout: 400, auto-compaction-mode: revision, auto-compaction-retention: 70}
                simulation:
                  node: {catchUpEntries: 7, heartbeatTicks: 4}
                """).world().node();

        assertThat(node.snapshotCount()).isEqualTo(500);
        assertThat(node.quotaBytes()).isEqualTo(1_000_000);
        assertThat(node.electionTicks() * node.tick()).isEqualTo(Duration.ofMillis(400).toNanos());
        assertThat(node.requestTimeout()).isEqualTo(Duration.ofMillis(5_800).toNanos());
        assertThat(node.compactRetention()).isEqualTo(70);
        assertThat(node.catchUpEntries()).isEqualTo(7);
        assertThat(node.heartbeatTicks()).isEqualTo(4);
    }

    @Test
    void the_readme_says_what_is_left_out() throws IOException {
        String readme = Files.readString(Path.of("../../docs/reference/simulator.md"));
        ObjectNode defaults = JsonNodeFactory.instance.objectNode();
        Pattern.compile("(?m)^\\| `(?:(\\w+)\\.)?(\\w+)` \\|[^|]+\\| `(?!cluster)([^`]+)` \\|").matcher(readme).results()
                .forEach(row -> (row.group(1) == null ? defaults : defaults.withObjectProperty(row.group(1))).put(row.group(2), row.group(3)));
        assertThat(defaults.fieldNames()).toIterable().contains("network", "disk", "clocks", "node", "settleWithin", "leases");
        String section = "simulation: " + defaults;
        SimulatedScenario said = SimulatedScenarioFile.parse("simulator.md", SMALL + section);
        SimulatedScenario leftOut = SimulatedScenarioFile.parse("f.yaml", SMALL);

        assertThat(said.world()).isEqualTo(leftOut.world());
        assertThat(said.settleWithin()).isEqualTo(leftOut.settleWithin());
        assertThat(said.leases()).isEqualTo(leftOut.leases());
    }

    @Test
    void a_flag_means_the_same_in_both_of_etcds_spellings() {
        String flags = SMALL + "cluster: {flags: {%swatch-progress-notify-interval: 250ms}}\n";
        assertThat(SimulatedScenarioFile.parse("f.yaml", flags.formatted("")).world()).isEqualTo(SimulatedScenarioFile.parse("f.yaml", flags.formatted("experimental-")).world());
        assertThat(SimulatedScenarioFile.parse("f.yaml", flags.formatted("")).world().node().watchProgress()).isEqualTo(250_000_000);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                section("colour: red", "simulation.colour is not a field; there are network, disk, clocks, node, settleWithin, leases, users, askProgressEvery, operationsMax, extensionsMax"),
                section("network: {los: 1}", "simulation.network.los is not a field; there are latencyMin, latencyMean, shape, loss, duplication, ordered (did you mean loss?)"),
                section("network: {loss: 1.5}", "simulation.network.loss must be from 0 to 1, not 1.5"),
                section("network: {shape: round}", "simulation.network.shape cannot be \"round\"; allowed are exponential, long-tail, uniform"),
                section("network: {ordered: maybe}", "simulation.network.ordered cannot be \"maybe\"; allowed are false, true"),
                section("disk: {syncMean: 3}", "simulation.disk.syncMean must be a duration such as 500ms, 10s or 2m, not \"3\""),
                section("node: {heartbeatTicks: 100}", "simulation.node electionTicks must be more than heartbeatTicks"),
                section("node: {snapshotCount: 0}", "simulation.node snapshotCount is too small"),
                section("operationsMax: 0", "simulation operationsMax must be positive"),
                section("settleWithin: 0s", "simulation settleWithin must be positive"),
                Arguments.of(SMALL + "simulation: 3\n", "simulation must be a mapping with network, disk, clocks, node, settleWithin, leases, users, askProgressEvery, operationsMax, extensionsMax"),
                Arguments.of(SMALL + "cluster: {target: etcd}\n", "cluster.target cannot be etcd in the simulator, only reference"),
                Arguments.of(SMALL + "cluster: {flags: {pre-vote: false}}\n", "cluster.flags.pre-vote means nothing in the simulator; it knows "
                        + "snapshot-count, quota-backend-bytes, heartbeat-interval, election-timeout, auto-compaction-mode, auto-compaction-retention, experimental-watch-progress-notify-interval, "
                        + "experimental-snapshot-catchup-entries"),
                Arguments.of(SMALL + "cluster: {flags: {auto-compaction-retention: 1h}}\n",
                        "cluster.flags.auto-compaction-mode must be revision: the simulator does not compact by age"),
                Arguments.of(SMALL + "faults: [{kind: member-remove, target: majority}]\n",
                        "faults[0].target must be one node, because the simulator gives member-remove to one node"
                                + " at a time"),
                Arguments.of(SMALL + "faults: [{kind: command, inject: a, heal: b}]\n", "faults[0].kind cannot be command, which needs real processes, since the simulator has no model of it: use 'minos run f.yaml'"),
                Arguments.of(SMALL + "faults: [{kind: kill, target: [random, etcd-1]}]\n", "in the simulator the nodes of faults are called n1, n2 and so on"),
                Arguments.of(SMALL + "faults: [{kind: partition, parameters: {links: n1-x}}]\n", "in the simulator the nodes of faults are called n1, n2 and so on"),
                Arguments.of(SMALL + "faults: [{kind: disk-full, parameters: {leave: 1MiB}}]\n",
                        "disk-full leaves nothing in the simulator; without leave it can be simulated"));
    }

    private static Arguments section(String section, String complaint) {
        return Arguments.of(SMALL + "simulation: {" + section + "}\n", complaint);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line(String yaml, String message) {
        assertThatThrownBy(() -> SimulatedScenarioFile.parse("f.yaml", yaml)).isInstanceOf(ScenarioException.class)
                .extracting(e -> e.getMessage().replaceFirst("^f\\.yaml line \\d+, column \\d+:", "f.yaml:")).isEqualTo("f.yaml: " + message);
    }
}
