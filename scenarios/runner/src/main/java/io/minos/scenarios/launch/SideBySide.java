package io.minos.scenarios.launch;

import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.cluster.capacity.FreeProcessors;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.shrink.EarlyEnd;
import io.minos.scenarios.shrink.ScenarioRunner;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Decides whether several clusters of one store may run at once. It observes the first run of a shrink or a sweep,
 * and allows further clusters while processors are idle if that run has kept to its own ports and directories.
 */
public final class SideBySide implements ScenarioRunner, IntPredicate {
    private static final int JOBS_MAX = 32;

    private final RunEnvironment environment;
    private final OptionalInt jobs;
    private final Consumer<String> notices;
    /** Scripts wait for signs most of the time, and have no calms that could pass for that. */
    private final IntPredicate processors;

    private final AtomicBoolean observes;
    private volatile boolean keepsApart;

    /**
     * @param jobs the user's choice, if any
     * @throws ScenarioException if that choice is not possible
     */
    public SideBySide(RunEnvironment environment, Scenario scenario, OptionalInt jobs, Consumer<String> notices) {
        this.environment = environment;
        this.jobs = jobs;
        this.notices = notices;
        processors = FreeProcessors.ofThisMachine(1, notices);
        jobs.ifPresent(count -> requireJobs(count, environment, scenario));
        keepsApart = isBuiltIn(scenario) && canObserve(environment, scenario);
        observes = new AtomicBoolean(jobs.isEmpty()
                && !keepsApart
                && canObserve(environment, scenario)
                && Plan.missingForSweep(Plan.offer(
                                scenario.name(),
                                scenario.cluster(),
                                environment.program(scenario.cluster().target()),
                                false))
                        .isEmpty());
    }

    @Override
    public Judgement run(Path file, Path directory, EarlyEnd end) {
        var runs = new ShrinkRuns(environment);
        // A sweep records its disks by itself, so the observation waits for another run.
        if (ScenarioFile.hasField(file, "sweep") || !observes.getAndSet(false)) {
            return runs.run(file, directory, end);
        }
        try (var footprint = new ClusterFootprint(directory)) {
            Judgement judgement = runs.run(file, directory, end, Optional.of(footprint));
            decideBy(footprint);
            return judgement;
        }
    }

    /** Returns the observer of a sweep's recorded run, unless there is nothing to decide. The caller closes it. */
    Optional<ClusterFootprint> observe(Path run) {
        return observes.getAndSet(false) ? Optional.of(new ClusterFootprint(run)) : Optional.empty();
    }

    void decideBy(ClusterFootprint footprint) {
        footprint
                .objection()
                .ifPresentOrElse(why -> notices.accept(whyAlone(why, environment)), () -> keepsApart = true);
    }

    @Override
    public boolean test(int running) {
        return jobs.isPresent() ? running < jobs.getAsInt() : keepsApart && processors.test(running);
    }

    static String whyAlone(String why, RunEnvironment environment) {
        return "One cluster runs at a time, because " + why + ". If its clusters cannot disturb each other, give "
                + environment.parameter("--jobs") + ".";
    }

    static boolean isBuiltIn(Scenario scenario) {
        return StoreProfile.bundled(scenario.cluster().target().kind()).isPresent();
    }

    /** Minos does not see what containers, Java code and the commands of faults and tests touch. */
    static boolean canObserve(RunEnvironment environment, Scenario scenario) {
        StoreTarget target = scenario.cluster().target();
        if (scenario.cluster().isMaelstrom()
                || usesOtherHosts(scenario)
                || scenario.hasFaultThat(FaultTrait.RUNS_COMMAND)
                || TestCommandsWorkload.in(scenario.workloads()).isPresent()) {
            return false;
        }
        return !target.isProgram() ? isBuiltIn(scenario) : !(environment.program(target) instanceof ComposeProgram);
    }

    /** The ports, files and packet filters of other hosts belong to one run until its very end. */
    static boolean usesOtherHosts(Scenario scenario) {
        return scenario.cluster()
                .hosts()
                .filter(hosts -> !hosts.areNamespaces())
                .isPresent();
    }

    /** @throws ScenarioException if the number is out of range, or the clusters would share other hosts */
    static void requireJobs(int count, RunEnvironment environment, Scenario scenario) {
        String option = environment.parameter("--jobs");
        if (count < 1 || count > JOBS_MAX) {
            throw new ScenarioException(option + " must be from 1 to " + JOBS_MAX + ", not " + count);
        } else if (count > 1 && usesOtherHosts(scenario)) {
            throw new ScenarioException(option + " needs nodes on this machine, since a fault on a host would hit "
                    + "every cluster there; leave it out, and give each shard its own hosts");
        }
    }
}
