package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.members.StuckMembers;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.LongRun;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.ageing.AgedStart;
import io.minos.scenarios.run.hold.Hold;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.sweep.RecoverySweep;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A run on nodes that Minos starts.
 *
 * @param segments how often the plan is played on the cluster
 */
record ManagedRun(RunEnvironment environment, Plan plan, int segments, StoreProgram program, RunSpec spec)
        implements PlannedRun.Specified {
    @Override
    public Duration length() {
        return plan.scenario().expectedRunTime().multipliedBy(segments);
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal, RunControl control) {
        PrintWriter out = RootlessRun.isChild() ? new PrintWriter(Writer.nullWriter()) : terminal;
        List<String> remarks = new ArrayList<>(plan.differences());
        if (segments > 1) {
            remarks.add(
                    0,
                    "This load runs " + segments
                            + " times on the same cluster, and each segment is checked as it ends.");
        }
        var narration = new RunNarration(environment, specIn(directory), out);
        narration.begin(program.name(), remarks);
        try (var interruption =
                new Interruption(out, () -> "the nodes are stopped, and what was recorded is in " + directory)) {
            Judgement judgement = narration.tell(() -> play(directory, terminal, control, narration));
            narration.end();
            return judgement;
        }
    }

    private Judgement play(Path directory, PrintWriter terminal, RunControl control, RunNarration narration)
            throws Exception {
        try (Hold hold = environment
                .hold()
                .map(option -> new Hold(option, directory, RootlessRun.isChild()))
                .orElse(null)) {
            var nodes = new ClusterSpec(
                    program,
                    plan.scenario(),
                    recording(directory).resolve(RunLogs.NODES),
                    spec.options().get(RunOption.TOXIPROXY).map(URI::create),
                    new SplittableRandom(spec.seed()).split());
            var start = new AgedStart(plan.scenario(), directory, control.states(), terminal::println);
            Judgement judgement = placeCluster(
                    RootlessRun.inherited(nodes), start, directory, terminal, control.holdingBy(hold), narration);
            if (hold != null && !narration.hasAnnounced()) hold.explain(judgement);
            return judgement;
        }
    }

    /** Runs in this JVM, or in a second one if namespaces need that. A bypass of the proxies leads here again. */
    private Judgement placeCluster(
            ClusterSpec nodes,
            AgedStart start,
            Path directory,
            PrintWriter terminal,
            RunControl control,
            RunNarration narration)
            throws Exception {
        boolean sweeps = !plan.scenario().sweep().isZero();
        boolean isRootless = RootlessRun.isNeededFor(nodes.cluster());
        if (sweeps || isRootless) control.activity().enter(Phase.LOAD.text()); // They do not report their phases.
        if (isRootless) {
            String hold = environment
                    .hold()
                    .filter(option -> !option.isUsed())
                    .map(HoldOption::arguments)
                    .orElse("");
            return environment.ownsProcess()
                    ? RootlessRun.perform(nodes, specIn(directory), hold, terminal)
                    : LaunchedRun.perform(spec.command() + hold, directory);
        }
        if (sweeps && segments > 1) {
            throw new ScenarioException("a long run cannot be swept; remove sweep, or shorten the run");
        }
        return start.perform(
                sweeps || control.footprint().isPresent() ? nodes.preparedFor(FaultKind.POWER_CUT) : nodes,
                cluster -> {
                    ScenarioCopy.write(directory, start.played(), spec.seed());
                    return sweeps
                            ? sweep(cluster, directory, terminal, control)
                            : run(cluster, specIn(directory), terminal, control, narration);
                },
                inNamespaces -> placeCluster(inNamespaces, start, directory, terminal, control, narration));
    }

    private Judgement run(
            ManagedCluster cluster, RunSpec own, PrintWriter terminal, RunControl control, RunNarration narration)
            throws Exception {
        var progress = ProgressLine.withNotices(terminal);
        progress.whenNodesStop(control.nodesStopped());
        progress.endLoadWhen(control.isTimeUp());
        progress.reportTo(control.activity());
        control.activity().followMembers(cluster.capabilities().get(StuckMembers.class)::awaitedSinceNanos);
        control.hold().ifPresent(progress::holdBy);
        control.recoveryBound().ifPresent(cluster::recoverWithin);
        control.footprint().ifPresent(footprint -> footprint.observe(cluster.capabilities()));
        try (var printer = narration.follow(progress, terminal)) {
            if (segments > 1) {
                return new LongRun(
                                plan, own, segments, cluster, progress, line -> terminal.println(PlainText.line(line)))
                        .perform();
            }
            return new Run(
                            plan,
                            own,
                            cluster,
                            (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)),
                            progress)
                    .perform();
        }
    }

    private Judgement sweep(ManagedCluster cluster, Path directory, PrintWriter terminal, RunControl control)
            throws Exception {
        try (var console = new SweepConsole(terminal)) {
            var sweep = new RecoverySweep(
                    plan,
                    specIn(recording(directory)),
                    new RecoverySweep.Limits(plan.scenario().sweep(), RecoverySweep.STATES_MAX, true, false),
                    environment.baseline(),
                    console);
            sweep.endWhen(control.isTimeUp());
            sweep.goOnBeside(control.isKnown());
            if (sweep.perform(cluster) != Verdict.INVALID && GracePeriod.hasBegun()) {
                throw new InterruptedException("the sweep was interrupted");
            }
            cluster.close();
            return sweep.moveTo(directory);
        }
    }

    private RunSpec specIn(Path directory) {
        // These end once their verdict is certain, which it is not while a baseline may accept the violation.
        boolean endsEarly = (environment.hold().isPresent() || (plan.scenario().hasStorm() && segments == 1))
                && !environment.baseline().given();
        return (endsEarly ? spec.with(RunOption.FAIL_FAST, true) : spec).in(directory);
    }

    /** Returns where the cluster runs, which for a sweep is not where the result goes. */
    private Path recording(Path directory) {
        return plan.scenario().sweep().isZero()
                ? directory
                : directory.resolve(RecoverySweep.IN_RUN).resolve(RecoverySweep.RECORDING);
    }
}
