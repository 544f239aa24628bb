package io.minos.checker.measure.state;

import io.minos.checker.check.profile.StateCause;
import io.minos.checker.check.profile.StateCause.Approach;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The states that Minos recognizes without a profile. A profile's sign of the same name replaces the general one. */
public enum GeneralState {
    STARTING(Approach.RESTART),
    /** An outage of the node has ended, during which the other nodes acknowledged writes. */
    CATCHING_UP(Approach.LAG),
    JUST_ELECTED(Approach.ELECTION),
    JUST_DEPOSED(Approach.DEPOSITION),
    /** The node is the only follower with the latest writes. */
    CARRYING_QUORUM(Approach.ISOLATION),
    EXPIRING_LEASE(Approach.LOAD),
    COMPACTING(Approach.COMPACT),
    DEFRAGMENTING(Approach.DEFRAGMENT),
    BACKING_UP(Approach.SNAPSHOT),
    TAKING_OVER(Approach.TRANSFER_LEADER),
    CHANGING_MEMBERS(Approach.MEMBER_CHANGE);

    private final Approach approach;

    GeneralState(Approach approach) {
        this.approach = approach;
    }

    public static Optional<GeneralState> named(String name) {
        return Stream.of(values()).filter(state -> state.text().equals(name)).findFirst();
    }

    public StateCause cause() {
        return new StateCause(approach);
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
