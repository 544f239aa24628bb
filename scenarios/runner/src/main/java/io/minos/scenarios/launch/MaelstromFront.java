package io.minos.scenarios.launch;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.format.Typos;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.run.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.run.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What both forms of {@code minos maelstrom} say, from which this builds a scenario.
 *
 * @param rate requests a second of all clients together
 */
public record MaelstromFront(
        MaelstromProgram program,
        int concurrency,
        double rate,
        Duration load,
        Duration timeout,
        Optional<RandomPartitions> partitions,
        MaelstromSession.Logging logging) {
    /** @throws ScenarioException if there is no such workload */
    public static MaelstromProgram.Test test(
            String name, WorkloadOptions options, List<ConsistencyModel> consistency, double availability) {
        if (!Workloads.names().contains(name)) {
            throw new ScenarioException("there is no workload " + name + "; there are "
                    + String.join(", ", Workloads.names()) + Typos.hint(name, Workloads.names()));
        }
        return new MaelstromProgram.Test(
                name, () -> Workloads.named(name, options).orElseThrow(), consistency, availability);
    }

    /**
     * @param again the command line that repeats the run
     * @param topology as it was given, for the run's scenario file; null if it was not
     * @throws ScenarioException if a value is not allowed
     */
    public MaelstromSession session(RunEnvironment environment, long seed, String again, @Nullable Object topology) {
        try {
            Scenario scenario = MaelstromScenario.scenario(
                    program,
                    concurrency,
                    rate,
                    load,
                    timeout,
                    partitions.map(drawn -> drawn.schedule(seed)).orElse(List.of()));
            MaelstromScenario planned = MaelstromScenario.of(scenario, program, partitions);
            var spec = new RunSpec(planned.plan().scenario(), scenario, seed, again, RunOptions.NONE, Path.of(""));
            return new MaelstromSession(
                    environment,
                    planned,
                    spec,
                    logging,
                    Optional.of(MaelstromFile.text(scenario, program, topology, seed)));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }
}
