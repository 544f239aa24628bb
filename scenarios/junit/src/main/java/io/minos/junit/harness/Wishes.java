package io.minos.junit.harness;

import io.minos.junit.port.RunPlan;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What a test says of its run, in the harness's types. */
record Wishes(RunPlan plan) {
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

    List<String> workloads() {
        return plan.of("workloads").map(kinds -> List.of(kinds.split(","))).orElse(List.of());
    }

    Map<String, String> parameters() {
        return Overrides.assignments(plan.of("set").orElse("").lines().toList());
    }

    Overrides overrides() {
        return new Overrides(plan.of("target"), number("nodes", Integer::valueOf), plan.of("timeLimit").map(Overrides::duration), number("rate", Double::valueOf), Optional.empty())
                .on(plan.of("hosts").map(text -> Hosts.parse("hosts", text))).setting(parameters());
    }

    private <T> Optional<T> number(String element, Function<String, T> reader) {
        try {
            return plan.of(element).map(reader);
        } catch (NumberFormatException e) {
            throw new ScenarioException(element + " cannot be \"" + plan.of(element).orElseThrow() + "\": it is a number");
        }
    }
}
