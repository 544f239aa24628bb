package io.minos.scenarios.run;

import io.minos.checker.history.Recorder;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.plan.OperationsOffer;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** Runs a scenario on a cluster that is planned by its operations alone. */
final class PlainRun {
    private PlainRun() {}

    static Judgement perform(
            RunSpec options,
            SystemUnderTest system,
            BiFunction<Recorder, RandomGenerator, Faults> faults,
            Progress progress)
            throws IOException, InterruptedException {
        Plan plan = Plan.of(options.scenario(), new OperationsOffer(system::answers));
        return new Run(plan, options, system, faults, progress).perform();
    }
}
