package io.minos.scenarios.sim;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.CheckSelection;
import io.minos.format.FileValue;
import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.Section;
import io.minos.format.YamlOutput;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Plan;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes simulated scenarios: a scenario as real runs know it, and a section {@code simulation} with what only the
 * simulator can be told. What the section leaves out is as the cluster's flags say, or as in a quiet world.
 */
public final class SimulatedScenarioFile {
    private SimulatedScenarioFile() {}

    /** Returns all keys of a scenario file, including those of the section {@code simulation}. */
    public static Section<?> format() {
        return ScenarioFile.format(SimulationSection.SECTION);
    }

    /** @throws ScenarioException one line, if it is no scenario, or one that cannot be simulated */
    public static SimulatedScenario read(Path file) {
        return parse(file.toString(), ScenarioFile.text(file));
    }

    /** A file when there is one; otherwise one of the catalogue, by its name. */
    public static SimulatedScenario find(String fileOrName) {
        return Catalogue.isFile(fileOrName) ? read(Path.of(fileOrName)) : parse(fileOrName, Catalogue.yaml(Catalogue.find(fileOrName).name()));
    }

    /** As {@link #find(String)}, with the command line's changes; also refuses a fault that could never be injected. */
    public static SimulatedScenario find(String fileOrName, RunOptions overrides) {
        SimulatedScenario changed = find(fileOrName).with(overrides);
        String yaml = Catalogue.text(fileOrName);
        return ScenarioException.located(yaml, () -> {
            requireFaultsThatCanHit(ScenarioFile.open(fileOrName, yaml, Map.of()), changed.scenario());
            return changed;
        });
    }

    /** @param file how complaints name it */
    public static SimulatedScenario parse(String file, String yaml) {
        return ScenarioException.located(yaml, () -> simulated(file, ScenarioFile.open(file, yaml, Map.of())));
    }

    private static SimulatedScenario simulated(String file, Mapping top) {
        Scenario scenario = ScenarioFile.scenario(top);
        requireSimulable(file, scenario);
        requireChecks(top, scenario.checks());
        for (int i = 0; i < scenario.faults().size(); i++) {
            refuseGroupForOne(top, "faults[" + i + "].target", scenario.faults().get(i), scenario.cluster().nodes());
        }
        WorldOptions base = top.place().checked(() -> EtcdFlags.world(scenario.cluster()));
        FileValue section = ScenarioFile.simulationSection(top);
        return SimulationSection.read(SimulationSection.SECTION.open(
                section.node().isMissingNode() ? section.with(JsonNodeFactory.instance.objectNode()) : section), scenario, base);
    }

    /** A file that also serves real runs may name checks that only those have, but not only such checks. */
    private static void requireChecks(Mapping top, List<String> checks) {
        for (int i = 0; i < checks.size(); i++) {
            if (!CheckRegistry.names().contains(checks.get(i))) {
                throw top.place().entry("checks").element(i).unknown(checks.get(i), CheckRegistry.names());
            }
        }
        if (!checks.isEmpty() && checks.stream().noneMatch(CheckSelection.simulated()::contains)) {
            throw new ScenarioException(top.file(), "checks", "names no check that the simulator has; it has " + String.join(", ", CheckSelection.simulated()));
        }
    }

    /** The files that the simulator writes are exempt: a drawn or shrunk schedule may keep a fault that hits nothing. */
    private static void requireFaultsThatCanHit(Mapping top, Scenario scenario) {
        boolean grows = scenario.faultKinds().stream()
                .anyMatch(kind -> kind.definition().has(FaultTrait.CHANGES_MEMBERS, FaultTrait.DAMAGES_FILES));
        for (int i = 0; i < scenario.faults().size() && ScenarioFile.simulationSection(top).node().isMissingNode(); i++) {
            FaultSpec fault = scenario.faults().get(i);
            if (fault.trigger().repetition().isEmpty() && fault.trigger().first().compareTo(scenario.duration()) >= 0) {
                throw new ScenarioException(top.file(), "faults[" + i + "].at", "is " + Quantities.duration(fault.trigger().first()) + ", and the load ends after " + Quantities.duration(scenario.duration()));
            }
            Optional<String> absent = Stream.concat(fault.namedNodes().stream(), fault.target().named())
                    .filter(node -> Integer.parseInt(node.substring(1)) > scenario.cluster().nodes()).findFirst();
            if (absent.isPresent() && !grows) {
                throw new ScenarioException(top.file(), "faults[" + i + "]", "cannot name " + absent.get() + ": the cluster has " + Quantity.of(scenario.cluster().nodes(), "node"));
            }
        }
    }

    private static void refuseGroupForOne(Mapping top, String path, FaultSpec fault, int nodes) {
        if (fault.target().choices().anyMatch(choice -> choice.group().isPresent() && choice.nodesMax(nodes) > 1)
                && SimulatedKinds.of(fault.kind()).aim().isForOne()) {
            throw new ScenarioException(top.file(), path, "must be one node, because the simulator gives " + fault.kind().text()
                    + " to one node at a time");
        }
    }

    private static boolean namesOnlyMembers(FaultSpec fault) {
        return Stream.concat(fault.namedNodes().stream(), fault.target().named()).allMatch(node -> node.matches("n[1-9]\\d{0,2}"));
    }

    private static void requireSimulable(String file, Scenario scenario) {
        if (!scenario.cluster().target().equals(StoreTarget.DEFAULT)) {
            throw new ScenarioException(file + ": cluster.target cannot be " + scenario.cluster().target() + " in the simulator, only reference");
        }
        if (scenario.faults().stream().anyMatch(fault -> fault.kind() == FaultKind.DISK_FULL && fault.value("leave", Long.class) > 0)) {
            throw new ScenarioException(file + ": disk-full leaves nothing in the simulator; without leave it can be simulated");
        }
        if (scenario.faults().stream().anyMatch(FaultSpec::needsDetection)) {
            throw new ScenarioException(file + ": files and stays need real files; use 'minos run " + file + "'");
        }
        if (TestCommandsWorkload.in(scenario.workloads()).isPresent()) {
            throw new ScenarioException(file + ": test commands need real processes: use 'minos run " + file + "'");
        }
        ScenarioException.located(file, "", () -> Plan.of(scenario, new SimulatorOffer(file)));
        if (!scenario.faults().stream().allMatch(SimulatedScenarioFile::namesOnlyMembers)) {
            throw new ScenarioException(file + ": in the simulator the nodes of faults are called n1, n2 and so on");
        }
    }

    /** As a file that reads back equal. */
    public static String write(SimulatedScenario simulated) {
        return ScenarioText.full(simulated.scenario()) + YamlOutput.lines(Map.of(ScenarioFile.SIMULATION,
                SimulationSection.SECTION.inLines().write(SimulationSection.of(simulated), false)));
    }
}
