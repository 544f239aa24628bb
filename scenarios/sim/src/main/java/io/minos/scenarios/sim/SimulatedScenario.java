package io.minos.scenarios.sim;

import io.minos.checker.registry.CheckSelection;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.Quantities;
import io.minos.nemesis.fault.FaultKind;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.section.Rate;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A scenario with what only the simulator can be told. Faults act during the scenario's duration (anything may happen, nothing
 * may break); then a random majority of the voters is healed for good, the rest stays as it is, and within {@code settleWithin} the
 * cluster must elect, commit, deliver all watch events, and converge.
 *
 * @param scenario its {@code cluster.nodes} equals {@code world.members}; its seed is ignored
 * @param leases clients that hold a lease with keys on it
 * @param users clients that authenticate, each with rights on its own keys, which change; 0 leaves authentication off
 * @param askProgressEvery clients that watch ask how far they have been told; zero: they never do
 * @param operationsMax the load ends early after so many operations; how a failure is made smaller
 * @param extensionsMax how often the duration of the load may be doubled while a check lacks evidence
 */
public record SimulatedScenario(Scenario scenario, WorldOptions world, Duration settleWithin, int leases, int users, Duration askProgressEvery, long operationsMax,
        int extensionsMax) {
    /** For {@code operationsMax}. */
    public static final long WITHOUT_END = Long.MAX_VALUE;

    static final int EXTENSIONS_LIMIT = 8;
    private static final int NAMES_WIDTH = 11;

    public SimulatedScenario {
        require(scenario.cluster().nodes() == world.members(), "nodes is " + scenario.cluster().nodes() + ", and the world has " + world.members() + " members");
        require(settleWithin.compareTo(Duration.ZERO) > 0, "settleWithin must be positive");
        if (scenario.rate() == Rate.MAX) {
            throw new ScenarioException("rate cannot be max in the simulator, because a simulated store computes in no "
                    + "time; give a number with --rate");
        }
        require(leases >= 0, "leases must not be negative");
        require(users >= 0, "users must not be negative");
        if (users > 0 && scenario.hasUsers()) {
            throw new ScenarioException("the workload auth brings its own users; set the simulation's users to 0");
        }
        require(!askProgressEvery.isNegative(), "askProgressEvery must not be negative");
        require(operationsMax > 0, "operationsMax must be positive");
        require(extensionsMax >= 0 && extensionsMax <= EXTENSIONS_LIMIT,
                "extensionsMax must be from 0 to " + EXTENSIONS_LIMIT);
    }

    /** Creates a scenario whose load is never extended. */
    public SimulatedScenario(Scenario scenario, WorldOptions world, Duration settleWithin, int leases, int users,
            Duration askProgressEvery, long operationsMax) {
        this(scenario, world, settleWithin, leases, users, askProgressEvery, operationsMax, 0);
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    /** @throws io.minos.scenarios.scenario.ScenarioException when a value is not allowed */
    public SimulatedScenario with(RunOptions overrides) {
        Scenario changed = new Overrides(overrides).apply(scenario);
        WorldOptions ofThatSize = new WorldOptions(changed.cluster().nodes(), world.net(), world.disk(), world.clocks(), world.node());
        return new SimulatedScenario(changed, ofThatSize, settleWithin, leases, changed.hasUsers() ? 0 : users,
                askProgressEvery, operationsMax, overrides.duration().isPresent() ? 0 : extensionsMax);
    }

    /** Returns the same with other workloads. */
    public SimulatedScenario with(List<WorkloadDefinition> workloads) {
        Scenario changed = scenario.with(workloads);
        return new SimulatedScenario(changed, world, settleWithin, leases, changed.hasUsers() ? 0 : users,
                askProgressEvery, operationsMax, extensionsMax);
    }

    /** Returns a copy whose duration is doubled so many times, and is final. */
    SimulatedScenario extended(int times) {
        Duration duration = scenario.duration().multipliedBy(1L << times);
        Scenario longer = Components.changed(scenario, (name, value) -> name.equals("duration") ? duration : value);
        return new SimulatedScenario(longer, world, settleWithin, leases, users, askProgressEvery, operationsMax);
    }

    /** What was chosen, in a few aligned lines; the words are those of scenario files. */
    public String describe() {
        StringBuilder lines = new StringBuilder();
        line(lines, "cluster", scenario.cluster().nodes() + (scenario.cluster().nodes() == 1 ? " member" : " members"));
        SimulationSection.groups(world).forEach((group, options) -> line(lines, group, words(options)));
        line(lines, "load", load());
        line(lines, "workloads", workloads());
        line(lines, "faults", faults());
        if (!skippedChecks().isEmpty()) {
            line(lines, "skipped", String.join(", ", skippedChecks()) + " (checks that only real runs have)");
        }
        return lines.toString();
    }

    /** Returns the checks that the scenario names and the simulator does not have. */
    public List<String> skippedChecks() {
        return scenario.checks().stream().filter(check -> !CheckSelection.simulated().contains(check)).toList();
    }

    private String load() {
        String text = "duration=" + Quantities.duration(scenario.duration()) + " rate=" + Quantities.number(scenario.rate()) + " concurrency=" + scenario.concurrency()
                + " timeout=" + Quantities.duration(scenario.timeout()) + " compactEvery=" + Quantities.duration(scenario.compactEvery()) + " leases=" + leases + " users=" + users
                + " askProgressEvery=" + Quantities.duration(askProgressEvery) + " settleWithin=" + Quantities.duration(settleWithin)
                + (extensionsMax == 0 ? "" : " extensionsMax=" + extensionsMax);
        return operationsMax == WITHOUT_END ? text : text + " operationsMax=" + operationsMax;
    }

    private String workloads() {
        return scenario.workloads().stream().map(ScenarioText::workload)
                .map(fields -> fields.remove("kind") + (fields.isEmpty() ? "" : " " + words(fields))).collect(Collectors.joining(", "));
    }

    private String faults() {
        Map<FaultKind, Integer> counts = new EnumMap<>(FaultKind.class);
        scenario.faults().forEach(fault -> counts.merge(fault.kind(), 1, Integer::sum));
        return counts.isEmpty() ? "none"
                : counts.entrySet().stream().map(kind -> kind.getValue() + " " + kind.getKey().text()).collect(Collectors.joining(", "));
    }

    private static void line(StringBuilder lines, String name, String text) {
        lines.append(name).append(" ".repeat(Math.max(1, NAMES_WIDTH - name.length()))).append(text).append('\n');
    }

    private static String words(Map<String, ?> fields) {
        return fields.entrySet().stream().map(field -> field.getKey() + "=" + field.getValue()).collect(Collectors.joining(" "));
    }
}
