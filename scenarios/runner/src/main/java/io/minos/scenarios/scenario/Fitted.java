package io.minos.scenarios.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A scenario as a store can play it.
 *
 * @param leftOut the kinds of workloads that ask for what the store does not answer
 */
public record Fitted(Scenario scenario, List<String> leftOut) {
    public Fitted {
        leftOut = List.copyOf(leftOut);
    }

    /**
     * @param answers whether the store answers an operation of this name
     * @throws ScenarioException no workload is left that changes keys
     */
    public static Fitted to(Scenario scenario, Predicate<String> answers) {
        List<Workload> left = new ArrayList<>(scenario.workloads());
        left.removeIf(workload -> !workload.asks().stream().allMatch(answers));
        if (left.stream().noneMatch(Workload.Register.class::isInstance)) {
            left.removeIf(Workload.Readers.class::isInstance);
        }
        if (left.stream().noneMatch(Workload.Operating.class::isInstance)) {
            throw new ScenarioException("the store answers none of the workloads of " + scenario.name() + "; name others with --workload");
        }
        List<String> leftOut = scenario.workloads().stream().filter(workload -> !left.contains(workload)).map(Workload::kind).toList();
        return leftOut.isEmpty() ? new Fitted(scenario, leftOut) : new Fitted(scenario.with(left), leftOut);
    }
}
