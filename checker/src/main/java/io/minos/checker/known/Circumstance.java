package io.minos.checker.known;

/** Something that happened to one member, and without which a known bug cannot show. */
enum Circumstance {
    /** Its process ended without an orderly shutdown, and it has peers. */
    CRASH_AMONG_PEERS,
    /** It crashed, and is the cluster's only member. */
    CRASH_ALONE,
    /** It crashed during a defragmentation, or before the next commit of its database. */
    CRASH_IN_DEFRAGMENTATION,
    /** It found a compaction in its database that had begun and not finished. */
    INTERRUPTED_COMPACTION,
    /** It installed a leader's snapshot in a run with users and roles. */
    SNAPSHOT_WITH_AUTH,
    /** It installed a leader's snapshot. */
    SNAPSHOT,
    /** It was the target of a fault that cuts its power. */
    POWER_CUT,
    /** It was the target of a fault that changes its wall clock. */
    CLOCK_FAULT,
    /** It applied the alarm NOSPACE in a run with users and roles. */
    ALARM_WITH_AUTH,
    /** A server of its ZooKeeper ensemble was elected after it had caught up by a DIFF sync with transactions. */
    LEADER_AFTER_DIFF
}
