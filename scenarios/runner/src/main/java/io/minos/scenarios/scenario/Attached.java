package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Ground;
import io.minos.nemesis.process.Placeholders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A scenario as it can be played on a cluster that runs already, and that others use: nothing is started or compacted, and only commands and the hosts' packet filters break anything.
 *
 * @param leftOut the kinds of faults that need nodes which Minos has started, or hosts that the scenario does not name
 */
public record Attached(Scenario scenario, Endpoints endpoints, List<String> leftOut) {
    public Attached {
        leftOut = List.copyOf(leftOut);
    }

    /**
     * Empty: the scenario's cluster is to be started.
     *
     * @throws ScenarioException a command wants to know what nobody knows of such a cluster, or the hosts are not one for each member
     */
    public static Optional<Attached> of(Scenario s) {
        return Endpoints.of(s.cluster().target()).map(endpoints -> {
            boolean filters = s.faultKinds().stream().anyMatch(kind -> kind.exists(Ground.ATTACHED) && kind.needsPacketFilter());
            Optional<Hosts> hosts = s.cluster().hosts().filter(any -> filters);
            if (hosts.filter(all -> all.places().size() != endpoints.urls().size()).isPresent()) {
                throw new ScenarioException(s.name() + ": hosts must lead to each of the " + endpoints.urls().size() + " members that run already, such as {n1: ssh a, n2: ssh b, n3: ssh c}");
            }
            List<FaultSpec> faults = s.faults().stream().filter(fault -> fault.kind().exists(Ground.ATTACHED) && (hosts.isPresent() || !fault.kind().needsPacketFilter())).toList();
            if (faults.stream().anyMatch(fault -> fault.parameters().values().stream().anyMatch(line -> Placeholders.has(line, "pid")))) {
                throw new ScenarioException(s.name() + ": a command cannot have {pid} here, since Minos does not start the nodes; {node} and {host} are known");
            }
            List<String> leftOut = s.faults().stream().filter(fault -> !faults.contains(fault)).map(fault -> fault.kind().text()).distinct().toList();
            var cluster = new Scenario.Cluster(s.cluster().target(), endpoints.urls().size(), Map.of(), s.cluster().diskBytes(), hosts);
            return new Attached(s.with(Map.of("cluster", cluster, "faults", faults, "compactEvery", Duration.ZERO)), endpoints, leftOut);
        });
    }
}
