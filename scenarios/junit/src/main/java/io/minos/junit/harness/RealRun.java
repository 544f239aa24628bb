package io.minos.junit.harness;

import io.minos.checker.verdict.Judgement;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.cluster.ClusterUnderTest;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.Fitted;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.StoreProgram;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;

/** A scenario against real processes, as {@code minos run} does it. */
final class RealRun {
    private final Installation installation;
    private final Wishes wishes;

    RealRun(Installation installation, RunPlan plan) {
        this.installation = installation;
        this.wishes = new Wishes(plan);
    }

    Judged perform(Path directory) throws Exception {
        Scenario scenario = scenario();
        StoreProgram program = installation.program(scenario.cluster().target(), wishes.mutant());
        Fitted.to(io.minos.scenarios.scenario.RealRun.possible(scenario), program::answers); // complains before anything starts
        long seed = wishes.seed().or(() -> scenario.seed().stream().boxed().findFirst()).orElseGet(Wishes::newSeed);
        String again = again(seed);
        var options = new Options(scenario, seed, again, directory, false, false, VerdictText.TIME_PER_CHECK,
                Catalogue.find(source()));
        return VerdictText.of(performed(program, options), directory, "again   " + again);
    }

    private String source() {
        return wishes.scenario().orElseGet(() -> Catalogue.names().get(0));
    }

    private Scenario scenario() {
        Scenario scenario = Catalogue.find(source(), wishes.overrides());
        try {
            return wishes.workloads().isEmpty() ? scenario : scenario.with(ScenarioFile.workloads("workloads", wishes.workloads()));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("workloads: " + e.getMessage());
        }
    }

    private String again(long seed) {
        RunPlan plan = wishes.plan();
        return installation.again("run", wishes.mutant()).with(plan.of("scenario")).with("--target", plan.of("target")).with("--nodes", plan.of("nodes")).with("--time-limit", plan.of("timeLimit"))
                .with("--workload", plan.of("workloads")).with("--rate", plan.of("rate")).with("--seed", Optional.of(seed)).text();
    }

    private static Judgement performed(StoreProgram program, Options options) throws Exception {
        var plan = new ClusterUnderTest.Plan(program, options.scenario(), options.directory().resolve(RunLogs.NODES), Optional.empty(),
                new SplittableRandom(options.seed()).split());
        try (var cluster = new ClusterUnderTest(plan)) {
            var run = new Run(options, cluster, (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)), new Progress());
            return Interrupts.heeding(run::perform, cluster);
        }
    }
}
