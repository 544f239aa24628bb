package com.example;

import io.minos.checker.history.F;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** How a node starts, and what it can be asked. */
record MyProgram(String path) implements StoreProgram {
    @Override
    public String name() {
        return "my-store";
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        String cluster = node.peers().entrySet().stream().map(peer -> peer.getKey() + "=" + peer.getValue().getHostString() + ":" + peer.getValue().getPort())
                .collect(Collectors.joining(","));
        return List.of("python3", path, "--name", node.name(), "--host", node.client().getHostString(), "--port", Integer.toString(node.client().getPort()),
                "--peer-port", Integer.toString(node.peer().getPort()), "--cluster", cluster, "--data", node.data().toString());
    }

    @Override
    public boolean answers(String f) {
        return Set.of(F.READ, F.WRITE, F.ADD, F.MEMBERS, F.FINAL_READ).contains(f);
    }

    @Override
    public List<String> notJudged() {
        return List.of("revision", "serializable-reads", "durability");
    }

    @Override
    public boolean tellsLeader() {
        return false;
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new MyNodes(places.stream().collect(Collectors.toMap(NodePlace::name, NodePlace::client)));
    }
}
