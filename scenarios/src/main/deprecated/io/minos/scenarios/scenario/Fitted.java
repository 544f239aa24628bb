package io.minos.scenarios.scenario;

import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.plan.Plan;
import java.util.List;
import java.util.function.Predicate;

/** @deprecated Use {@link Plan}. */
@Deprecated
public record Fitted(Scenario scenario, List<String> leftOut) {
    public Fitted {
        leftOut = List.copyOf(leftOut);
    }

    public static Fitted to(Scenario scenario, Predicate<String> answers) {
        Plan plan = Plan.of(scenario, Offer.ofOperations(answers));
        return new Fitted(plan.scenario(), List.copyOf(plan.skippedWorkloads().keySet()));
    }
}
