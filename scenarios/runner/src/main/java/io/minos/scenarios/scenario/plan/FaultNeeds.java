package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.command.ByCommand;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.Map;

/** Refuses a fault whose parameters or trigger ask for more than the cluster offers. */
final class FaultNeeds {
    private FaultNeeds() {}

    /** Refuses a fault whose trigger or commands need what this cluster cannot tell. */
    static void requireInputs(String scenario, FaultSpec fault, Offer offer) {
        fault.promotingParameter()
                .filter(parameter -> !offer.promotesLearners())
                .ifPresent(parameter -> {
                    throw new ScenarioException(
                            scenario + ": this " + fault.kind().text() + " needs the operator actions"
                                    + " add-learner and promote; declare them, or give it the parameter " + parameter
                                    + ": false");
                });
        if (CrashParameters.needDevices(fault.parameters())) {
            offer.lacks(FaultKind.READ_ONLY_DISK).ifPresent(lack -> {
                throw new ScenarioException(scenario + ": the state ext4 " + lack.reason() + "; choose another state");
            });
        }
        for (FaultKind included : fault.includedKinds()) {
            offer.lacks(included).ifPresent(lack -> {
                throw new ScenarioException(scenario + ": this " + fault.kind().text() + " includes " + included.text()
                        + ", which " + lack.reason() + "; give it another action or activity");
            });
        }
        fault.trigger().moment().filter(trigger -> !offer.reveals(trigger)).ifPresent(trigger -> {
            throw new ScenarioException(scenario + ": " + fault.kind().text() + " waits until " + trigger.words()
                    + ", and the store does not report that; give the fault a time");
        });
        Map.of("pid", Capability.PROCESSES, "data", Capability.FILES).forEach((placeholder, need) -> {
            if (offer.lacks(need).isPresent()
                    && fault.parameters().values().stream().anyMatch(line -> Placeholders.has(line, placeholder))) {
                throw new ScenarioException(scenario + ": a command cannot have {" + placeholder
                        + "} here, since Minos does not start the nodes; {node}, {host} and {port} are known");
            }
        });
    }

    /** Refuses a fault for a group that so few nodes do not have, such as a minority of two. */
    static void requireGroup(Scenario asked, FaultSpec fault, int nodes) {
        fault.target().missingGroup(nodes).ifPresent(why -> {
            throw new ScenarioException(asked.name() + ": " + fault.kind().text() + " cannot have its target: " + why
                    + "; add nodes, or choose another target");
        });
    }

    static void requireContainers(Scenario asked, FaultSpec fault) {
        if (fault.parameters().values().stream().anyMatch(line -> Placeholders.has(line, "container"))
                && ByCommand.CONTAINERS.in(fault.parameters()).size()
                        != asked.cluster().nodes()) {
            throw new ScenarioException(asked.name() + ": a command with {container} needs the parameter containers,"
                    + " with a name for each of the " + asked.cluster().nodes() + " nodes, such as \"kv-0 kv-1 kv-2\"");
        }
    }
}
