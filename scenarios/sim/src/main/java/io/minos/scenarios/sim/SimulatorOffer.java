package io.minos.scenarios.sim;

import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.MaintenanceAction;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.Offer;
import java.util.Optional;

/**
 * The faults that the simulator models.
 *
 * @param source the scenario, as {@code minos run} takes it
 */
public record SimulatorOffer(String source) implements Offer {

    /** The lock and election services are not part of the simulated node, and its own operator changes the members. */
    static boolean simulates(String operation) {
        return !ElectionAction.NAMES.contains(operation) && !operation.equals(MaintenanceAction.MEMBER_UPDATE);
    }

    @Override
    public boolean supports(String operation) {
        return simulates(operation);
    }

    @Override
    public boolean hasRealClients() {
        return false;
    }

    /** Simulated nodes write no log, and the simulated nemesis does not follow requests. */
    @Override
    public boolean reveals(Moment trigger) {
        return !(trigger instanceof Moment.OnEvent || trigger instanceof Moment.Recovered);
    }

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        return SimulatedKinds.ALL.stream().anyMatch(modelled -> modelled.kind() == kind)
                ? Optional.empty()
                : Lack.withRemedy(
                        "needs real processes, since the simulator has no model of it: use 'minos run " + source + "'");
    }
}
