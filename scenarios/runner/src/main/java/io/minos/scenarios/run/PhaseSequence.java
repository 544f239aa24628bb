package io.minos.scenarios.run;

import io.minos.checker.history.Recorder;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.ageing.Ageing;
import io.minos.scenarios.run.liveness.MemberProof;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.recovery.LoadDriver;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The phases that follow the setup, from top to bottom. Each is called only here. A {@link DrivenRun} joins at the
 * recovery, a segment of a {@link LongRun} may leave at its handover, and a sweep's crash state passes only through
 * {@link #recoverAndRead}.
 *
 * @param timeout of one request
 */
record PhaseSequence(
        RunContext run,
        List<WorkloadDefinition> workloads,
        Duration timeout,
        boolean isMajorityFirst,
        Duration timePerCheck) {
    /** Follows the last request of a history, unless the cluster was held. */
    interface Successor {
        Successor NONE = played -> false;

        /** Returns whether a further segment takes the cluster over. A load is whole only if every node recovered. */
        boolean takesOver(LoadPhase.Result played) throws IOException, InterruptedException;
    }

    PhaseSequence(RunContext run, Scenario scenario, Duration timePerCheck) {
        this(run, scenario.workloads(), scenario.timeout(), scenario.majorityFirst(), timePerCheck);
    }

    /** Returns whether the successor has taken the cluster over. Otherwise the nodes have stopped. */
    boolean fromLoad(
            LoadPhase loadPhase,
            TimedLoad.Source loads,
            BiFunction<Recorder, RandomGenerator, Faults> faults,
            SplittableRandom random,
            Successor successor)
            throws IOException, InterruptedException {
        LoadPhase.Result loaded;
        boolean recovered;
        try (TimedLoad load = loads.open(run.recorder, run.ids, random.split(), run.progress)) {
            var heal = new HealPhase(run, loadPhase.scenario(), faults.apply(run.recorder, random.split()));
            var evidence = new LoadEvidence(loadPhase.scenario(), run, load);
            try {
                loaded = loadPhase.perform(run, load, heal, random.split());
                holding().beforeHeal(heal, load);
            } finally {
                heal.perform();
            }
            recovered = run.canRecover()
                    && !FailFast.hasDecided(run, loadPhase, loaded, load)
                    && recoverAndRead(run.phases, load, loaded.whole() ? evidence : null);
        }
        return end(new LoadPhase.Result(loaded.whole() && recovered, loaded.foundViolation()), successor);
    }

    /** Continues a run whose caller has sent the requests, and has injected and healed the faults. */
    void fromRecovery(LoadDriver reads) throws IOException, InterruptedException {
        boolean recovered = run.canRecover() && recoverAndRead(run.phases, reads, null);
        end(new LoadPhase.Result(recovered, false), Successor.NONE);
    }

    /**
     * Waits until every node serves, reads back all that was written, and returns whether every node recovered.
     *
     * @param evidence resumes the load in between; null if there is no load, or it has been aborted
     */
    static boolean recoverAndRead(PhaseLog phases, LoadDriver load, @Nullable LoadEvidence evidence)
            throws InterruptedException {
        phases.enter(Phase.RECOVERY);
        boolean recovered = load.awaitRecovery();
        if (recovered && evidence != null) evidence.complete();
        phases.enter(Phase.FINAL);
        load.alsoReadBack(phases.answeredProbes());
        load.readFinalState(recovered);
        phases.hangs().ifPresent(monitor -> load.reasonForStacks(recovered).ifPresent(monitor::dumpAtEnd));
        return recovered;
    }

    private boolean end(LoadPhase.Result played, Successor successor) throws IOException, InterruptedException {
        TeardownPhase.endRequests(run);
        holding().afterRequests();
        if (!run.isSealed() && successor.takesOver(played)) return true;
        if (played.whole() && tryMembers()) holding().afterRequests();
        if (played.whole() && run.ageing.isPresent() && run.canRecover() && !run.progress.isTimeUp()) {
            run.recorder.flush();
            run.ageing.get().prepareEnd(() -> JudgePhase.soFar(run, run.historySoFar(), timePerCheck, workloads));
        }
        run.ageing.ifPresent(Ageing::noteStopped);
        TeardownPhase.stop(run);
        return false;
    }

    /** Has each member that Minos has started show that it replicates again. Returns whether there were trials. */
    private boolean tryMembers() throws InterruptedException {
        Optional<SystemUnderTest> system = run.cluster.capability(SystemUnderTest.class);
        if (run.isSealed() || run.phases.hangs().isEmpty() || system.isEmpty()) return false;
        var proof = new MemberProof(run.phases.hangs().get(), system.get(), run.facts, timeout);
        if (!proof.isDue()) return false;
        run.progress.because("each member must be part of a bare majority that commits a write");
        proof.perform(isMajorityFirst);
        return true;
    }

    /** Performs the phases, and ends the run as {@link RunEnding} does. */
    Judgement judge(RunEnding.Phases phases, boolean keepData) throws IOException, InterruptedException {
        return new RunEnding(run, timePerCheck, workloads).after(phases, keepData);
    }

    private TeardownPhase.Holding holding() {
        return new TeardownPhase.Holding(run, timePerCheck, workloads);
    }
}
