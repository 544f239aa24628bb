package io.minos.scenarios.cli;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.shrink.ScenarioRunner;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.reference.ReferenceNode;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;

/** Performs the runs of a shrink as {@code minos run} would, without printing anything. */
final class ShrinkRuns implements ScenarioRunner {
    @Override
    public Judgement run(Path file, Path directory, boolean failFast) {
        Scenario scenario = Catalogue.find(file.toString(), Overrides.none());
        long seed = scenario.seed().orElseThrow();
        String again = new RunLine("run", file.toString()).flag("--fail-fast", failFast).with("--seed", seed)
                .toString();
        return new RunPlanner(Optional.empty(), false, failFast, true).plan(file.toString(), scenario).run()
                .with(seed, again).perform(directory, new PrintWriter(Writer.nullWriter()));
    }

    /** @throws ScenarioException if the store of a run is no longer here, or is another version now */
    static void requireRunnable(Scenario scenario, Judgement judgement) {
        if (scenario.cluster().isMaelstrom()) {
            MaelstromScenario.of(scenario);
            return;
        }
        StoreProgram program = RunCommand.program(scenario.cluster().target());
        Plan.of(scenario, program, true);
        String judged = new Provenance(judgement.run()).fact("targetVersion");
        // The reference node has the version of Minos, so an older run could never be shrunk.
        if (!(program instanceof ReferenceNode) && !judged.isEmpty() && !judged.equals(program.version())) {
            throw new ScenarioException("the run checked " + program.name() + " " + judged + ", and "
                    + scenario.cluster().target() + " is " + program.version()
                    + " now; install that version, or repeat the run with this one");
        }
    }
}
