package io.minos.scenarios.store;

import io.minos.client.StatePoll;
import io.minos.nemesis.fault.ClusterState;
import java.util.List;
import java.util.Map;

/** What a cluster with etcd's API is at, whoever has started it. */
public record PolledState(StatePoll poll) implements ClusterState {
    @Override
    public Map<String, Long> lags() {
        return poll.lags();
    }

    @Override
    public List<String> snapshotReceivers() {
        return poll.snapshotReceivers();
    }
}
