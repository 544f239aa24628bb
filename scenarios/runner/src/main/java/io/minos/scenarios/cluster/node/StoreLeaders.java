package io.minos.scenarios.cluster.node;

import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.StoreNodes;
import java.util.List;
import java.util.Optional;

/** Asks a store's nodes which of them lead. */
public record StoreLeaders(StoreNodes store) implements LeaderQuery {
    @Override
    public Optional<String> leader() {
        return store.leader().map(Leader::node);
    }

    @Override
    public List<String> leaders() {
        return store.leaders();
    }
}
