package io.minos.junit.harness;

import io.minos.junit.port.RunPlan;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.Optional;
import java.util.function.Function;

/** What a test says of its run, in the harness's types. */
record TestOptions(RunPlan plan) {
    Optional<String> scenario() {
        return plan.of("scenario");
    }

    Optional<Long> seed() {
        return number("seed", Long::valueOf);
    }

    int seeds() {
        return number("seeds", Integer::valueOf).orElse(1);
    }

    Optional<String> mutant() {
        return plan.of("mutant");
    }

    RunOptions ofRun() {
        return RunOptions.NONE
                .with(RunOption.TARGET, plan.of("target"))
                .with(RunOption.NODES, number("nodes", Integer::valueOf))
                .with(RunOption.TIME_LIMIT, plan.of("timeLimit"))
                .with(RunOption.RATE, number("rate", Double::valueOf))
                .with(RunOption.HOSTS, plan.of("hosts"))
                .with(RunOption.WORKLOAD, plan.of("workloads"))
                .setting(
                        RunOptions.assignments(plan.of("set").orElse("").lines().toList()));
    }

    private <T> Optional<T> number(String element, Function<String, T> reader) {
        try {
            return plan.of(element).map(reader);
        } catch (NumberFormatException e) {
            throw new ScenarioException(
                    element + " cannot be \"" + plan.of(element).orElseThrow() + "\": it is a number");
        }
    }
}
