package io.minos.scenarios.store.support;

import io.minos.nemesis.cluster.Capability;

/** Says what a store must implement to offer a feature. */
public final class StoreRequirements {
    public static final String OF_FILTERED_WATCHES = "etcd's other watch requests";

    private StoreRequirements() {}

    public static String of(Capability capability) {
        return switch (capability) {
            case NAMES -> "a configuration that names its peers by host name";
            case LEADER -> "a request that names the leader";
            case MEMBERS -> "etcd's membership API or an operator action";
            case OPERATORS -> "etcd's maintenance API or an operator action";
            case FAILPOINTS -> "gofail's failpoints";
            default -> "etcd's maintenance API";
        };
    }
}
