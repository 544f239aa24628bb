package io.minos.nemesis.fault;

import java.util.Locale;

/** What an operator can ask of a store. A store declares each by itself, and gets the faults that need no others. */
public enum OperatorAction {
    /** Makes the node a voting member. Without this action, a node that is started to join must add itself. */
    ADD_MEMBER,
    /** Makes the node a member that does not vote. */
    ADD_LEARNER,
    /** Removes the node from the members. Every fault that changes the members needs this action. */
    REMOVE_MEMBER,
    /** Makes a learner a voter or, in a store without {@link #ADD_LEARNER}, a standby the primary. */
    PROMOTE,
    /** Makes the node the leader, while the old leader is running. */
    TRANSFER_LEADER,
    SNAPSHOT,
    COMPACT,
    DEFRAGMENT,
    /** Makes data expire that no workload uses. */
    EXPIRE,
    /** Takes the node's replica of the data away. The node keeps running, and stays a member. */
    DROP_REPLICA,
    /** Undoes {@link #DROP_REPLICA}, also one that failed. */
    ADD_REPLICA;

    /** Returns what a trigger calls it. */
    public Moment.Work work() {
        return switch (this) {
            case ADD_MEMBER, ADD_LEARNER, REMOVE_MEMBER, PROMOTE, DROP_REPLICA, ADD_REPLICA ->
                Moment.Work.MEMBERSHIP_CHANGE;
            case TRANSFER_LEADER -> Moment.Work.LEADERSHIP_TRANSFER;
            case SNAPSHOT -> Moment.Work.SNAPSHOT;
            case COMPACT, EXPIRE -> Moment.Work.COMPACTION;
            case DEFRAGMENT -> Moment.Work.DEFRAGMENTATION;
        };
    }

    /** Returns its name in scenario files. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
