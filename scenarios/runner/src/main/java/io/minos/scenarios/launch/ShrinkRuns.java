package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.shrink.EarlyEnd;
import io.minos.scenarios.shrink.ScenarioRunner;
import io.minos.scenarios.store.StoreProgram;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;

/** Performs the runs of a shrink as {@code minos run} would, without printing anything. */
public record ShrinkRuns(RunEnvironment environment) implements ScenarioRunner {
    @Override
    public Judgement run(Path file, Path directory, EarlyEnd end) {
        return run(file, directory, end, Optional.empty());
    }

    Judgement run(Path file, Path directory, EarlyEnd end, Optional<ClusterFootprint> footprint) {
        RunPlanner planner = new RunPlanner(environment, RunOptions.NONE.with(RunOption.FAIL_FAST, end.failFast()));
        return planner.unsegmented(
                        file.toString(),
                        planner.scenario(file.toString()).seed().orElseThrow())
                .perform(
                        directory,
                        new PrintWriter(Writer.nullWriter()),
                        RunControl.ofTrial(footprint, end.recoveryBound()));
    }

    /** @throws ScenarioException if the store of a run is no longer here, or is another version now */
    public void requireRunnable(Scenario scenario, Judgement judgement) {
        if (scenario.cluster().isMaelstrom()) {
            MaelstromScenario.of(scenario);
            return;
        }
        StoreProgram program = environment.program(scenario.cluster().target());
        Plan.of(scenario, program, true);
        String judged = new Provenance(judgement.run()).fact("targetVersion");
        // The reference node has the version of Minos, so an older run could never be shrunk.
        if (!program.version().equals(Version.ofNode()) && !judged.isEmpty() && !judged.equals(program.version())) {
            throw new ScenarioException("the run checked " + program.name() + " " + judged + ", and "
                    + scenario.cluster().target() + " is " + program.version()
                    + " now; install that version, or repeat the run with this one");
        }
    }
}
