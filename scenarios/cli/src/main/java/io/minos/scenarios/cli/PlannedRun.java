package io.minos.scenarios.cli;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.Fitted;
import io.minos.scenarios.scenario.RealRun;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.store.StoreProgram;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One scenario with one seed, against real processes.
 *
 * @param again the command line that does it again
 * @param toxiproxy an API to use in place of the built-in one
 * @param keep the nodes' data, even when the verdict is VALID
 * @param written the scenario as its file has it
 */
record PlannedRun(Scenario scenario, long seed, String again, StoreProgram program, Optional<URI> toxiproxy,
        boolean keep, boolean failFast, Scenario written) implements RunSeries.Part {
    PlannedRun {
        scenario = program.tellsLeader() ? scenario : scenario.withoutLeader();
        Fitted.to(RealRun.possible(scenario), program::answers); // complains before anything starts
        for (FaultSpec fault : scenario.faults()) {
            fault.trigger().moment().filter(moment -> !program.tells(moment)).ifPresent(moment -> {
                throw new ScenarioException(fault.kind().text() + " waits until " + moment.words() + ", and " + program.name() + " does not tell that; give the fault a time");
            });
        }
        Upgrades.requirePrograms(scenario);
    }

    /** As directories are called. */
    @Override
    public String name() {
        return scenario.name() + "-" + seed;
    }

    @Override
    public Duration length() {
        return RealRun.length(scenario);
    }

    /** Runs, judges and says how it ended. */
    @Override
    public Judgement perform(Path directory, PrintWriter terminal) {
        List<String> leftOut = Fitted.to(scenario, program::answers).leftOut();
        String sentence = leftOut.isEmpty() ? "" : "left out, since " + program.name() + " does not answer what they ask: " + String.join(", ", leftOut);
        var options = new Options(scenario, seed, again, directory, keep, failFast, RunCommand.TIME_PER_CHECK, written);
        return ToldRun.perform(options, program.name(), sentence, terminal, told -> {
            try (var interruption = new Interruption(terminal, () -> "the nodes are stopped, and what was recorded is in " + directory)) {
                return perform(told, terminal);
            }
        });
    }

    private Judgement perform(Options options, PrintWriter terminal) throws Exception {
        var plan = new ClusterSpec(program, scenario, options.directory().resolve("nodes"), toxiproxy, new SplittableRandom(seed).split());
        var progress = new Progress();
        try (var cluster = new ManagedCluster(plan); var printer = ProgressLine.printer(progress::line, terminal)) {
            for (FaultKind kind : scenario.faultKinds()) {
                cluster.missing(kind).ifPresent(what -> {
                    throw new ScenarioException(scenario.name() + ": " + kind.text() + " " + what);
                });
            }
            return new Run(options, cluster, (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)), progress).perform();
        }
    }
}
