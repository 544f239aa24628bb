package io.minos.scenarios.run;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.process.ShutdownHook;
import io.minos.scenarios.run.liveness.MajorityHeal;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Place;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Heals the faults that the load has left in force. An experiment then prints the state of each fault. */
final class HealPhase {
    private final RunContext run;
    private final Scenario scenario;
    private final Faults faults;
    private final @Nullable ShutdownHook atShutdown;
    private @Nullable FaultScheduler schedule;
    private Supplier<List<FaultSpec>> neverInjected = List::of;
    private boolean hasLoadBegun;

    /** From now on, a shutdown of the JVM heals an experiment too. */
    HealPhase(RunContext run, Scenario scenario, Faults faults) {
        this.run = run;
        this.scenario = scenario;
        this.faults = faults;
        run.healInOrder(isExperiment()
                || (!scenario.allFaults().isEmpty()
                        && !scenario.cluster().hosts().map(Hosts::areNamespaces).orElse(true)));
        atShutdown = !isExperiment()
                ? null
                : new ShutdownHook("fault-states", () -> {
                    try {
                        faults.healAtExit();
                    } finally {
                        run.notices.printStates();
                    }
                });
    }

    /** Returns whether a fault of this run can do harm that outlasts the run, or a person has stated a hypothesis. */
    private boolean isExperiment() {
        return !scenario.allFaults().isEmpty()
                && (Place.of(scenario.cluster()).isAttached()
                        || scenario.hasFaultThat(FaultTrait.RUNS_COMMAND)
                        || !scenario.experiment().hypothesis().isEmpty());
    }

    Faults faults() {
        return faults;
    }

    /** Names the schedule that the next heal ends. */
    void follow(FaultScheduler begun, Supplier<List<FaultSpec>> unplayed) {
        schedule = begun;
        neverInjected = unplayed;
        hasLoadBegun = true;
    }

    /** Returns when no fault is being injected or healed. Those in force stay so until {@link #perform}. */
    void freeze() throws InterruptedException {
        if (schedule == null) return;
        schedule.hold();
        schedule.freeze();
    }

    /** Must be called however the load has ended. */
    void perform() throws InterruptedException {
        try {
            if (run.isSealed() && !run.wasHeld()) dismiss();
            if (hasLoadBegun) healAll(Phase.HEAL);
        } finally {
            run.healInOrder(false);
            if (atShutdown != null && atShutdown.cancel() && hasLoadBegun) run.notices.printStates();
        }
    }

    /** The nodes were killed for good, so no heal may wait for one. */
    private void dismiss() throws InterruptedException {
        if (schedule != null) schedule.abort();
        freeze();
        faults.healAtExit();
        faults.dismiss();
    }

    void healAll(Phase phase) throws InterruptedException {
        FaultScheduler open = schedule;
        schedule = null;
        try {
            run.phases.enter(phase);
        } finally { // The faults are healed even if the history can no longer be written.
            if (open != null) {
                open.end();
                var journal = new FaultJournal(run.recorder);
                faults.missed(neverInjected.get())
                        .forEach(
                                run.gate().abortReason().isEmpty()
                                        ? journal::missed
                                        : spec -> journal.missed(spec, "the cluster was not in its steady state"));
            }
        }
    }

    /** Heals a bare majority, and resumes the load if that serves. */
    void healMajority(TimedLoad load) throws InterruptedException {
        if (schedule == null
                || schedule.isStopped()
                || run.phases.hangs().isEmpty()
                || load.liveness().isEmpty()) return;
        run.phases.enter(Phase.MAJORITY);
        var majority = new MajorityHeal(
                run.phases.hangs().get(),
                scenario.promises(),
                load.liveness().get(),
                fault -> faults.hasTarget(fault)
                        && !faults.inject(fault).targets().isEmpty());
        if (majority.perform(schedule.freeze())) {
            run.phases.enter(Phase.OVERTIME);
            load.resume();
        }
    }
}
