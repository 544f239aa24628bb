package io.minos.scenarios.scenario;

import io.minos.scenarios.plan.MachineOffer;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.plan.Plan;
import java.time.Duration;
import java.util.Optional;

/** @deprecated Use {@link ScenarioValidator}, {@link Plan} and {@link Scenario#expectedRunTime}. */
@Deprecated
public final class RealRun {
    private RealRun() {}

    public static Scenario checked(Scenario scenario, String file) {
        ScenarioValidator.checked(scenario, file);
        ScenarioException.located(file, "", () -> Plan.of(scenario, Place.of(scenario.cluster())));
        return scenario;
    }

    public static Scenario possible(Scenario scenario) {
        Plan.of(scenario, new MachineOffer(Optional.empty(), false));
        return scenario;
    }

    public static Duration length(Scenario scenario) {
        return scenario.expectedRunTime();
    }
}
