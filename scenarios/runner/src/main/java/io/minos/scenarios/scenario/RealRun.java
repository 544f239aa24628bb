package io.minos.scenarios.scenario;

import io.minos.checker.registry.CheckRegistry;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Ground;
import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** What a run of real processes asks of a scenario, found out before anything starts. */
public final class RealRun {
    /** To start the nodes, to see them recover, to read everything back and to judge it: on an idle machine. */
    private static final Duration AROUND_LOAD = Duration.ofSeconds(15);
    private static final List<String> CHOSEN = List.of("leader", "follower", "random", "all");

    private final Scenario scenario;
    private final String file;
    private final List<String> nodes;

    private RealRun(Scenario scenario, String file) {
        this.scenario = scenario;
        this.file = file;
        this.nodes = IntStream.rangeClosed(1, scenario.cluster().nodes()).mapToObj(i -> "n" + i).toList();
    }

    /**
     * @param file how complaints name it
     * @throws ScenarioException a fault does not exist where the nodes are, is for a node that is not there, or comes after the load; or there is no such check
     */
    public static Scenario checked(Scenario scenario, String file) {
        new RealRun(scenario, file).check();
        return scenario;
    }

    /**
     * Before it is run on this machine.
     *
     * @throws ScenarioException the machine lacks what a fault needs; the message says what to do
     */
    public static Scenario possible(Scenario scenario) {
        scenario.faultKinds().forEach(kind -> kind.missing().ifPresent(missing -> {
            throw new ScenarioException(scenario.name() + ": " + kind.text() + " " + missing);
        }));
        return scenario;
    }

    /** How long a run takes, about. */
    public static Duration length(Scenario scenario) {
        Duration leases = scenario.workloads(Workload.Operating.class).map(Workload.Operating::leases).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
        return scenario.duration().plus(AROUND_LOAD).plus(leases.multipliedBy(2));
    }

    private void check() {
        for (int i = 0; i < scenario.faults().size(); i++) {
            check(scenario.faults().get(i), "faults[" + i + "]");
        }
        List<String> checks = CheckRegistry.names();
        for (int i = 0; i < scenario.checks().size(); i++) {
            String name = scenario.checks().get(i);
            if (!checks.contains(name)) {
                throw new ScenarioException(file, "checks[" + i + "]", "cannot be \"" + name + "\"; allowed are " + String.join(", ", checks) + Spelling.hint(name, checks));
            }
        }
    }

    private void check(FaultSpec fault, String path) {
        boolean attached = Endpoints.of(scenario.cluster().target()).isPresent(); // there, what cannot be is left out by name
        if (!attached && !fault.kind().exists(scenario.cluster().hosts().isPresent() ? Ground.HOSTS : Ground.HERE)) {
            throw new ScenarioException(file, path + ".kind", "cannot be " + fault.kind().text() + (scenario.cluster().hosts().isPresent()
                    ? ", which exists only where Minos starts all nodes on its own machine: leave out hosts" : ", which needs a network for each node: add --hosts " + Hosts.NAMESPACES));
        }
        fault.target().named().forEach(node -> requireNode(node, path + ".target", CHOSEN));
        fault.namedNodes().forEach(node -> requireNode(node, path + ".parameters", List.of()));
        int hit = BlastRadius.nodes(fault, nodes.size());
        if (hit > scenario.experiment().nodesMax()) {
            throw new ScenarioException(file, path + ".target", "may be " + hit + " nodes at a time, and blastRadius allows " + scenario.experiment().nodesMax());
        }
        Duration first = fault.trigger().first();
        if (fault.trigger().repetition().isEmpty() && first.compareTo(scenario.duration()) >= 0) {
            throw new ScenarioException(file, path + ".at", "is " + YamlText.duration(first) + ", and the load ends after " + YamlText.duration(scenario.duration()));
        }
        boolean withLeases = scenario.workloads(Workload.Operating.class).anyMatch(workload -> !workload.leases().isZero());
        if (fault.trigger().moment().filter(Moment.LeaseEnds.class::isInstance).isPresent() && !withLeases) {
            throw new ScenarioException(file, path + ".when", "waits for the end of a lease, and no client holds any: workloads must name lease or lock");
        }
    }

    private void requireNode(String node, String path, List<String> others) {
        if (!nodes.contains(node)) {
            List<String> allowed = new ArrayList<>(others);
            allowed.addAll(nodes);
            throw new ScenarioException(file, path, "cannot name \"" + node + "\"; allowed are " + String.join(", ", allowed) + Spelling.hint(node, others));
        }
    }
}
