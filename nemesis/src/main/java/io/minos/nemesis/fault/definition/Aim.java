package io.minos.nemesis.fault.definition;

import io.minos.nemesis.fault.Target;
import java.util.Collections;
import java.util.List;

/** Which nodes a drawn fault hits. */
public enum Aim {
    LEADER,
    FOLLOWER,
    /** Every node but the leader. */
    FOLLOWERS,
    RANDOM,
    ALL;

    /** Returns a target for each line of the scenario file. Each line that names a follower hits another one. */
    public List<Target> targets(int nodes, boolean hasRoles) {
        if (this == ALL) {
            return List.of(new Target.All());
        } else if (this == RANDOM || !hasRoles) {
            return List.of(new Target.Any());
        } else if (this == LEADER) {
            return List.of(new Target.Leader());
        }
        return Collections.nCopies(this == FOLLOWERS ? nodes - 1 : 1, new Target.Follower());
    }
}
