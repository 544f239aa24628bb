package io.minos.scenarios.scenario.section;

import io.minos.format.Key;

/** How a cluster differs from one of equal servers. Each is a key of {@code cluster} that is false by default. */
public enum ClusterTrait {
    STATELESS,
    CLIENT_ROUTING,
    EMBEDDED;

    public Key<Boolean> key() {
        return switch (this) {
            case STATELESS -> ProgramKeys.STATELESS;
            case CLIENT_ROUTING -> ProgramKeys.CLIENT_ROUTING;
            case EMBEDDED -> ProgramKeys.EMBEDDED;
        };
    }
}
