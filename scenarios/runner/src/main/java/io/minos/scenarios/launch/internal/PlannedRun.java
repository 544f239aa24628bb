package io.minos.scenarios.launch.internal;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cluster.BypassRestart;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.console.internal.Interruption;
import io.minos.scenarios.console.internal.ProgressLine;
import io.minos.scenarios.logs.internal.PlainText;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.LongRun;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.runner.internal.ScenarioCopy;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.sweep.internal.RecoverySweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One scenario with one seed, against real processes.
 *
 * @param segments how often the plan is played on the cluster
 * @param again the command line that does it again
 * @param toxiproxy an API to use in place of the built-in one
 * @param keep the nodes' data, even when the verdict is VALID
 * @param written the scenario as its file has it
 */
record PlannedRun(RunEnvironment environment, Plan plan, int segments, long seed, String again, StoreProgram program,
        Optional<URI> toxiproxy, boolean keep, boolean failFast, Duration checkTime, Scenario written,
        Runnable nodesStopped) implements RunSeries.Part {
    /** As directories are called. */
    @Override
    public String name() {
        return plan.scenario().name() + "-" + seed;
    }

    @Override
    public Duration length() {
        return plan.scenario().expectedRunTime().multipliedBy(segments);
    }

    /** Runs, judges and says how it ended. */
    @Override
    public Judgement perform(Path directory, PrintWriter terminal) {
        var options = new Options(plan.scenario(), seed, again, directory, keep, failFast, checkTime, written);
        PrintWriter narration = RootlessRun.isChild() ? new PrintWriter(Writer.nullWriter()) : terminal;
        List<String> remarks = new ArrayList<>(plan.differences());
        if (segments > 1) {
            remarks.add(0, "This load runs " + segments + " times on the same cluster, and each segment is checked as it ends.");
        }
        return ToldRun.perform(environment, options, program.name(), String.join("\n", remarks), narration, told -> {
            try (var interruption = new Interruption(narration, () -> "the nodes are stopped, and what was recorded is in " + directory)) {
                Judgement judgement = perform(told, terminal);
                saveScenario(directory, judgement, narration); // not before: a second JVM needs an empty directory
                return judgement;
            }
        });
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal, Runnable listener) {
        return new PlannedRun(environment, plan, segments, seed, again, program, toxiproxy, keep, failFast, checkTime,
                written, listener).perform(directory, terminal);
    }

    /** A full disk must not turn a violation into a failure of Minos. */
    private void saveScenario(Path directory, Judgement judgement, PrintWriter terminal) throws IOException {
        try {
            ScenarioCopy.write(directory, plan.scenario(), seed);
        } catch (IOException e) {
            if (judgement.verdict() != Verdict.INVALID) {
                throw e;
            }
            terminal.println("The scenario could not be saved in " + directory + ": " + e.getMessage());
        }
    }

    private Judgement perform(Options options, PrintWriter terminal) throws Exception {
        var spec = new ClusterSpec(program, plan.scenario(), recording(options).resolve("nodes"), toxiproxy,
                new SplittableRandom(seed).split());
        return perform(RootlessRun.inherited(spec), options, terminal);
    }

    private Judgement perform(ClusterSpec spec, Options options, PrintWriter terminal) throws Exception {
        if (RootlessRun.isNeededFor(spec.cluster())) {
            return environment.ownsProcess() ? RootlessRun.perform(spec, options, terminal)
                    : LaunchedRun.perform(options.command(), options.directory());
        }
        if (!plan.scenario().sweep().isZero()) {
            return sweep(spec, options, terminal);
        }
        return BypassRestart.perform(spec, terminal::println,
                cluster -> environment.supervise(() -> perform(cluster, options, terminal), cluster),
                again -> perform(again, options, terminal));
    }

    /** Returns where the cluster runs, which for a sweep is not where the result goes. */
    private Path recording(Options options) {
        return plan.scenario().sweep().isZero() ? options.directory()
                : options.directory().resolve("sweep").resolve(RecoverySweep.RECORDING);
    }

    private Judgement sweep(ClusterSpec spec, Options options, PrintWriter terminal) throws Exception {
        if (segments > 1) {
            throw new ScenarioException("a long run cannot be swept; remove sweep, or shorten the run");
        }
        var sweep = new RecoverySweep(plan,
                new Options(plan.scenario(), seed, again, recording(options), keep, failFast, checkTime, written),
                new RecoverySweep.Limits(plan.scenario().sweep(), RecoverySweep.STATES_MAX, true, false),
                environment.baseline(), terminal);
        return BypassRestart.perform(spec.withPowerCuts(), terminal::println, cluster -> environment.supervise(() -> {
            sweep.perform(cluster);
            cluster.close();
            return sweep.moveTo(options.directory());
        }, cluster), again -> perform(again, options, terminal));
    }

    private Judgement perform(ManagedCluster cluster, Options options, PrintWriter terminal) throws Exception {
        var progress = ProgressLine.withNotices(terminal);
        progress.whenNodesStop(nodesStopped);
        try (var printer = ProgressLine.printer(progress::line, terminal)) {
            if (segments > 1) {
                return new LongRun(plan, options, segments, cluster, progress, line -> {
                    ProgressLine.clear();
                    terminal.println(PlainText.line(line));
                }).perform();
            }
            return new Run(plan, options, cluster, (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)), progress).perform();
        }
    }
}
