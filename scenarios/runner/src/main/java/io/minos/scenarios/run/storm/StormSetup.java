package io.minos.scenarios.run.storm;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.section.StormTable;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a storm knows about its scenario and its cluster before it begins.
 *
 * @param frontends the nodes that have clients
 * @param mayLoseMajority whether the storm may take a majority of the nodes away for a moment
 * @param seesElections whether the signs report elections, so that the nodes need not be asked who leads
 * @param states the states whose beginning the nodes log, and that outages and a plain load can bring about
 * @param statesUnderLoad those of the states that need no outage
 */
public record StormSetup(
        StormTable table,
        List<String> frontends,
        List<String> backends,
        boolean mayLoseMajority,
        boolean seesElections,
        List<String> states,
        List<String> statesUnderLoad) {
    public StormSetup {
        frontends = List.copyOf(frontends);
        backends = List.copyOf(backends);
        states = List.copyOf(states);
        statesUnderLoad = List.copyOf(statesUnderLoad);
    }

    List<String> nodes() {
        return Stream.concat(frontends.stream(), backends.stream()).toList();
    }

    List<String> tierOf(String node) {
        return backends.contains(node) ? backends : frontends;
    }

    /** Returns the outages that the storm may aim in reaction to a sign. */
    StormTable outages() {
        return only(fault -> mayLoseMajority && FaultRoles.followsSigns(fault));
    }

    boolean reactsToSigns() {
        return !outages().entries().isEmpty();
    }

    StormTable only(Predicate<FaultSpec> wanted) {
        return new StormTable(table.entries().stream().filter(wanted).toList());
    }

    /** Resets and delays may take a node away too, which must not cost an existing cluster its majority. */
    boolean isOutage(FaultSpec fault) {
        return !mayLoseMajority
                || FaultRoles.role(fault) == DrawRule.Role.OUTAGE
                || (FaultRoles.role(fault) == DrawRule.Role.PROCEDURE
                        && !fault.facts().has(FaultTrait.ADDS_NODE));
    }
}
