package io.minos.scenarios.launch;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cluster.BypassRestart;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.ageing.AgedStart;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import io.minos.scenarios.sweep.AbandonedRun;
import io.minos.scenarios.sweep.RecoverySweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** A recovery sweep that this machine can perform. */
public record PlannedSweep(RunEnvironment environment, Plan plan, StoreProgram program) {
    /** @throws ScenarioException if the store cannot be swept here */
    public static PlannedSweep of(RunEnvironment environment, Scenario subject) {
        if (subject.cluster().isMaelstrom()) {
            throw new ScenarioException("a sweep needs a store that keeps files, and not a Maelstrom program");
        }
        StoreProgram program = environment.program(subject.cluster().target());
        Scenario placed = program.isSingleNode() ? subject.onFirstNode() : subject;
        Offer offer = Plan.offer(subject.name(), placed.cluster(), program, false);
        Plan.missingForSweep(offer).ifPresent(lack -> {
            throw new ScenarioException("a sweep " + lack);
        });
        Scenario configured = IoPointLearning.configured(placed);
        if (!configured.promises().covers(FaultKind.KILL.text())) {
            throw new ScenarioException("a sweep crashes all nodes, and the store's promises do not cover kill");
        }
        Duration election = ProgramProfile.of(program.profile())
                .electionTimeout(configured.cluster().flags())
                .orElse(Duration.ofMillis(500));
        return new PlannedSweep(
                environment,
                Plan.of(ScenarioDraw.forSweep(configured, offer, election).withAge(subject.age()), program, false),
                program);
    }

    /**
     * Sweeps into an empty directory, and returns the exit code.
     *
     * @param again the command line that repeats the sweep
     * @param jobs says whether one more cluster may start beside a number of them
     */
    public int perform(
            Path directory,
            long seed,
            String again,
            RecoverySweep.Limits limits,
            SideBySide jobs,
            PrintWriter terminal) {
        environment.logInto(directory);
        Path recording = directory.resolve(RecoverySweep.RECORDING);
        var options = new RunSpec(plan.scenario(), seed, again).in(recording);
        if (!RootlessRun.isChild()) {
            terminal.println("seed " + seed + ", recovery sweep of "
                    + Quantity.of(plan.scenario().cluster().nodes(), program.name() + " node") + ", in " + directory);
            plan.differences().forEach(remark -> Screen.remark(terminal, remark));
        }
        try (var interruption = new Interruption(terminal, () -> "the states so far are in " + directory);
                var console = new SweepConsole(terminal);
                var footprint = jobs.observe(recording).orElse(null)) {
            ScenarioCopy.write(Files.createDirectories(recording), plan.scenario(), seed);
            return placeCluster(
                    RootlessRun.inherited(spec(recording, seed)),
                    new RecoverySweep(plan, options, limits, environment.baseline(), console),
                    jobs,
                    Optional.ofNullable(footprint),
                    options,
                    terminal);
        } catch (ScenarioException e) {
            throw e;
        } catch (Exception e) {
            if (!printsViolation(directory, e, terminal)) throw FailureLog.written(e, directory);
            return Verdict.INVALID.exitCode();
        }
    }

    /** A failure of Minos hides no violation. */
    private boolean printsViolation(Path directory, Exception failure, PrintWriter terminal) {
        try {
            Optional<AbandonedRun.Found> found = AbandonedRun.find(directory, environment.baseline())
                    .filter(one -> environment.baseline().verdict(one.judgement()) == Verdict.INVALID);
            found.ifPresent(one -> {
                Conclusion.print(terminal, one.judgement());
                terminal.println("The sweep ended early (" + FailureLog.line(failure) + "), but the violation in "
                        + one.directory() + " stands.");
            });
            return found.isPresent();
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
            return false;
        }
    }

    private ClusterSpec spec(Path recording, long seed) {
        return new ClusterSpec(
                        program,
                        plan.scenario(),
                        recording.resolve(RunLogs.NODES),
                        Optional.empty(),
                        new SplittableRandom(seed).split())
                .preparedFor(FaultKind.POWER_CUT);
    }

    private int placeCluster(
            ClusterSpec spec,
            RecoverySweep sweep,
            SideBySide jobs,
            Optional<ClusterFootprint> footprint,
            RunSpec options,
            PrintWriter terminal)
            throws Exception {
        if (RootlessRun.isNeededFor(spec.cluster())) {
            return RootlessRun.repeat(
                    options.command(),
                    spec.bypass().orElse(""),
                    options.directory().resolveSibling(""),
                    terminal);
        }
        sweep.addClusters(jobs, (recording, seed, job) -> {
            ClusterSpec own = spec(recording, seed);
            BypassRestart.perform(spec.bypass().map(own::afterBypass).orElse(own), notice -> {}, job);
        });
        var start = new AgedStart(plan.scenario(), options.directory(), Optional.empty(), terminal::println);
        footprint.ifPresent(seen -> sweep.afterRecording(() -> jobs.decideBy(seen)));
        return start.perform(
                spec,
                cluster -> {
                    footprint.ifPresent(seen -> seen.observe(cluster.capabilities()));
                    int exitCode = sweep.perform(cluster).exitCode();
                    sweep.conclude();
                    return exitCode;
                },
                again -> placeCluster(again, sweep, jobs, footprint, options, terminal));
    }
}
