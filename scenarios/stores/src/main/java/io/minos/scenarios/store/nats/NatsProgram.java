package io.minos.scenarios.store.nats;

import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A NATS server with JetStream. */
record NatsProgram(Path server, String version) implements ReplicatedProgram {
    static final Set<String> SUPPORTED = Set.of(
            F.READ,
            F.WRITE,
            F.CAS,
            F.DELETE,
            F.ADD,
            F.MEMBERS,
            F.RANGE,
            F.READ_AT,
            F.FINAL_READ,
            F.WATCH,
            WorkQueues.WORKLOAD);

    /** The configuration is written where the node sees it. */
    private static final String START =
            "mkdir -p \"$2\" && printf '%s\\n' \"$3\" > \"$2/nats.conf\" && exec \"$1\" -c \"$2/nats.conf\"";

    @Override
    public String name() {
        return "nats";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server);
    }

    /** The second port serves the monitoring pages, on which Minos reads who leads. */
    @Override
    public int peerPorts() {
        return 2;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return List.of(
                "sh",
                "-c",
                IoTracer.START_SCRIPT + START,
                "nats-node",
                server.toAbsolutePath().toString(),
                node.data().toString(),
                new NatsSettings(flags).configuration(node));
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        return new NatsSettings(flags).refusal();
    }

    @Override
    public boolean answers(String f) {
        return SUPPORTED.contains(f);
    }

    @Override
    public Set<Capability> capabilities() {
        return new NatsKind().capabilitiesOnceInstalled();
    }

    @Override
    public Set<OperatorAction> operatorActions() {
        return NatsOperator.ACTIONS.stream()
                .filter(new NatsVersion(version)::supports)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public boolean letsEmptyNodesJoin() {
        return true;
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new NatsNodes(places, runs);
    }
}
