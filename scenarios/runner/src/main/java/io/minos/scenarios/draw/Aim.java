package io.minos.scenarios.draw;

import io.minos.nemesis.fault.Target;
import java.util.Collections;
import java.util.List;

/** Which nodes a drawn fault hits. */
enum Aim {
    LEADER,
    FOLLOWER,
    /** Every node but the leader. */
    FOLLOWERS,
    RANDOM,
    ALL;

    /** Returns a target for each line of the scenario file. Each line that names a follower hits another one. */
    List<Target> targets(Setup setup) {
        if (this == ALL) {
            return List.of(new Target.All());
        } else if (this == RANDOM || !setup.hasRoles()) {
            return List.of(new Target.Any());
        } else if (this == LEADER) {
            return List.of(new Target.Leader());
        }
        return Collections.nCopies(this == FOLLOWERS ? setup.nodes() - 1 : 1, new Target.Follower());
    }
}
