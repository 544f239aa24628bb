package io.minos.scenarios.scenario;

import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.plan.Plan;

/** Refuses a scenario as a run does before it starts. */
final class Plannable {
    private Plannable() {}

    static Scenario checked(Scenario scenario, String file) {
        ScenarioValidator.checked(scenario, file);
        ScenarioException.located(file, "", () -> Plan.of(scenario, Place.of(scenario.cluster())));
        return scenario;
    }
}
