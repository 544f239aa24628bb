package io.minos.scenarios.scenario;

import io.minos.scenarios.plan.Plan;
import java.util.List;
import java.util.Optional;

/** @deprecated Use {@link Plan#of(Scenario, Endpoints, boolean)}. */
@Deprecated
public record Attached(Scenario scenario, Endpoints endpoints, List<String> leftOut) {
    public Attached {
        leftOut = List.copyOf(leftOut);
    }

    public static Optional<Attached> of(Scenario scenario) {
        return Endpoints.of(scenario.cluster().target()).map(endpoints -> {
            Plan plan = Plan.of(scenario, endpoints, false);
            return new Attached(plan.scenario(), endpoints, List.copyOf(plan.skippedFaults().keySet()));
        });
    }
}
