package io.minos.junit.harness;

import io.minos.checker.verdict.Judgement;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.cluster.BypassRestart;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.StoreProgram;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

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
        long seed = wishes.seed().or(() -> scenario.seed().stream().boxed().findFirst()).orElseGet(Wishes::newSeed);
        String again = again(seed);
        var options = new Options(scenario, seed, again, directory, false, false, VerdictText.TIME_PER_CHECK,
                Catalogue.find(source()));
        return VerdictText.of(scenario.cluster().isMaelstrom() ? ofMaelstrom(options) : ofStore(options), directory, "again   " + again);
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
        return installation.again("run", wishes.mutant()).with(plan.of("scenario")).with("--target", plan.of("target")).with("--nodes", plan.of("nodes"))
                .with("--hosts", plan.of("hosts")).with("--time-limit", plan.of("timeLimit"))
                .with("--workload", plan.of("workloads")).with("--rate", plan.of("rate")).with("--seed", Optional.of(seed)).text();
    }

    /** A refusal names the line of the scenario's file, as that of {@code minos run} does. */
    private <T> T planned(Supplier<T> plan) {
        return ScenarioException.located(source(), Catalogue.text(source()), plan);
    }

    private Judgement ofMaelstrom(Options options) throws Exception {
        if (wishes.mutant().isPresent() || !wishes.workloads().isEmpty()) {
            throw new ScenarioException("mutant and workloads do not apply to a Maelstrom program, whose file names its workload");
        }
        MaelstromProgram program = MaelstromFile.of(options.scenario().cluster());
        try (var run = planned(() -> MaelstromScenario.of(options.scenario(), program, Optional.empty())).open(options, new Progress())) {
            return Interrupts.heeding(run::perform, run);
        }
    }

    private Judgement ofStore(Options options) throws Exception {
        StoreProgram program = installation.program(options.scenario().cluster().target(), wishes.mutant());
        Plan plan = planned(() -> Plan.of(options.scenario(), program, true));
        return perform(plan, options, new ClusterSpec(program, plan.scenario(), options.directory().resolve(RunLogs.NODES), Optional.empty(),
                new SplittableRandom(options.seed()).split()));
    }

    private static Judgement perform(Plan plan, Options options, ClusterSpec spec) throws Exception {
        if (Place.of(spec.cluster()) == Place.NAMESPACES && !NamespacePrivileges.areHeld()) {
            return LaunchedRun.perform(options.command(), options.directory());
        }
        // The verdict's caveats tell of a restart.
        return BypassRestart.perform(spec, restart -> { }, cluster -> {
            var run = new Run(plan, options, cluster, (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)), new Progress());
            return Interrupts.heeding(run::perform, cluster);
        }, again -> perform(plan, options, again));
    }
}
