package io.minos.scenarios.cli.sim;

import io.minos.format.Quantities;
import io.minos.scenarios.cli.common.RateConverter;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import io.minos.scenarios.sim.Swarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which simulation, for all commands that play some. */
public final class SimulationOptions {
    private static final double SECONDS_MIN = 0.1;

    @Parameters(index = "0", arity = "0..1", paramLabel = "SCENARIO",
            description = "Built-in scenario (see 'minos scenarios') or YAML file (default: generate a scenario from "
                    + "each seed).")
    private @Nullable String scenario;

    @Option(names = "--seconds-simulated", paramLabel = "S",
            description = "Duration of the load, in simulated seconds (default: from the scenario).")
    private @Nullable Double seconds;

    @Option(names = "--nodes", paramLabel = "K", description = "Number of nodes (default: from the scenario).")
    private @Nullable Integer nodes;

    @Option(names = "--rate", paramLabel = "R", converter = RateConverter.class,
            description = "Total operations per simulated second (default: from the scenario).")
    private @Nullable Double rate;

    @Option(names = "--workload", paramLabel = "KIND", split = ",",
            description = "Comma-separated workloads to run instead of the scenario's, as for 'minos run'.")
    private List<String> workloads = List.of();

    /** What each seed plays. A file is read once. */
    LongFunction<SimulatedScenario> scenarios() {
        require(nodes == null || nodes >= 1 && nodes <= Scenario.NODES_MAX, "--nodes must be 1 to " + Scenario.NODES_MAX);
        require(seconds == null || seconds >= SECONDS_MIN, "--seconds-simulated must be " + SECONDS_MIN + " or more");
        require(rate == null || rate > 0, "--rate must be positive");
        RunOptions overrides = RunOptions.NONE.with(RunOption.NODES, nodes).with(RunOption.TIME_LIMIT, Optional.ofNullable(seconds).map(SimulationOptions::duration)).with(RunOption.RATE, rate);
        SimulatedScenario first = withWorkloads(
                scenario == null ? Swarm.draw(0, overrides) : SimulatedScenarioFile.find(scenario, overrides));
        return scenario == null ? seed -> withWorkloads(Swarm.draw(seed, overrides)) : seed -> first;
    }

    private SimulatedScenario withWorkloads(SimulatedScenario from) {
        try {
            return workloads.isEmpty() ? from : from.with(ScenarioFile.workloads("--workload", workloads));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--workload: " + e.getMessage());
        }
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new ScenarioException(message);
        }
    }

    private static Duration duration(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1_000));
    }

    /** The seed that the scenario's file has, if it is one and has one. */
    Optional<Long> seed() {
        return scenario == null ? Optional.empty() : scenarios().apply(0).scenario().seed().stream().boxed().findFirst();
    }

    /** What a seed's scenario is called in the names of directories. */
    String name() {
        return scenario == null ? "" : scenarios().apply(0).scenario().name() + "-";
    }

    /** The command line that plays the same with this seed. */
    public String command(String verb, long seed) {
        return new RunLine(verb, scenario).with("--seconds-simulated", seconds == null ? null : Quantities.number(seconds)).with("--nodes", nodes)
                .with("--rate", rate == null ? null : Quantities.number(rate))
                .with("--workload", workloads.isEmpty() ? null : String.join(",", workloads)).with("--seed", seed).toString();
    }
}
