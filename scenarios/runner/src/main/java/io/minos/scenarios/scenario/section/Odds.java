package io.minos.scenarios.scenario.section;

import java.util.random.RandomGenerator;

/** The probabilities by which hunts draw their runs and storms aim their faults. */
public enum Odds {
    /** Held-back requests make a run several seconds longer, and are there to show a bug that is already known. */
    RUN_KEEPS_HELD_BACK(0.375),
    RUN_ON_AGED_STORE(0.5),
    RUN_WITHOUT_SHAPES(0.2),
    RUN_UP_TO_LIMITS(0.5),
    /** Some requests are not sent beside a watch. */
    RUN_DROPS_WATCH(0.4),
    RUN_WITH_TLS(0.08),
    RUN_WITH_GATEWAY(0.12),
    RUN_ON_ONE_VERSION(0.5),
    RUN_COMPACTS(0.7),
    RUN_WITH_IMPATIENT_CLIENTS(0.75),
    RUN_RESTS_BEFORE_END(0.5),
    RUN_ENDS_WITH_MAJORITY(0.5),
    RUN_FOR_LEAKS_FAILS_TRANSFERS(0.5),
    RUN_ENDS_WITH_SLOW_DISKS(0.6),

    /** A run has the file's workloads with the file's parameters, apart from a storm's values and contention. */
    WORKLOADS_AS_WRITTEN(0.75),
    /** Such a run has no others, which would take most of the load. */
    WORKLOADS_ALONE(0.5),

    /** A profile lists first the settings with which a short run takes snapshots. */
    SWEEP_WITH_FIRST_SETTINGS(0.6),
    /** The others have longer logs, because a snapshot replaces a log that has gone wrong. */
    STORM_WITH_FREQUENT_SNAPSHOTS(0.85),
    /** Jitter lets the messages of different connections overtake each other. */
    STORM_WITH_JITTER(0.6),
    /** A storm has a further fault of a family. Each family has dice of its own. */
    STORM_WITH_FAMILY(0.3),
    /** A single node has few families to choose from. */
    UNREPLICATED_STORM_WITH_FAMILY(0.6),
    /** An error or a crash comes at one system call, and not by the fault of its own kind. */
    FAMILY_AT_IO_POINT(0.5),
    STORM_WITH_LARGE_VALUES(0.35),
    STORM_WITH_CONTENTION(0.25),
    STORM_WITH_BARE_MAJORITY(0.4),

    FAULT_AT_LEADER(0.7),
    FAULT_AT_SEVERAL(0.08),
    /** The other nodes make up for what a single one has not synced. */
    POWER_CUT_AT_SEVERAL(0.5),
    SEVERAL_ARE_ALL(0.5),
    /** An outage does not wait until a majority is left beside it. */
    FAULT_RECKLESS(0.15),
    /** A fault may hit a node that an outage has already taken away. */
    FAULT_STACKED(0.3),
    /** The node then misses enough to need a snapshot. */
    FAULT_WITH_BURST(0.5),
    BURST_ENDS_WITH_LEADER(0.5),
    PARTITION_SHAPED(0.25),
    CRASH_WAITS_FOR_STATE(0.3),
    /** Another fault hits the node of an operator's action. */
    ACTION_WITH_SEQUEL(0.6),
    /** The sequel is drawn without the weights, so that rare faults meet each other too. */
    SEQUEL_OF_ANY_KIND(0.4),

    /** An outage begins a series that hits each new leader. */
    SERIES_OF_LEADERS(0.08),
    /** Only on slow links can a fault come between an election and the first commit. */
    SERIES_OF_LEADERS_UNDER_LATENCY(0.25),
    /** A leader that is cut off keeps its memory, and takes writes that no other node has. */
    SERIES_OF_CUTS(0.6),
    SERIES_HITS_AT_ONCE(0.35),
    SERIES_FAVOURS_EARLIER_LEADER(0.4),
    SERIES_LEAVES_FOLLOWER(0.4),
    SERIES_HOLDS_MESSAGES(0.2),

    EPISODE_PAUSES_WRITES(0.3),
    EPISODE_HOLDS_STATE_OPEN(0.4),
    EPISODE_SLOWS_LINKS(0.5),
    EPISODE_RESTART_MISSES_WRITES(0.3),
    EPISODE_RESTARTS_PEERS(0.8),
    EPISODE_RETURNS_OLD_LEADER(0.5),
    EPISODE_SUCCESSOR_WRITES(0.7),
    EPISODE_OUTLASTS_LEASE(0.5),
    EPISODE_AT_PEER(0.15),
    EPISODE_AT_ALL(0.3),
    EPISODE_CRASHES_LATE(0.5),
    EPISODE_OUTLASTS_ELECTION(0.15),
    EPISODE_OF_LEADER_OUTLASTS_ELECTION(0.5),
    EPISODE_WITH_SEQUEL(0.4),
    EPISODE_WRITES_BEFORE_SEQUEL(0.5),

    IO_POINT_AT_FOLLOWER(0.7),
    IO_POINT_AFTER_CALL(0.5),
    IO_POINT_CRASHES_LATE(0.4);

    private final double probability;

    Odds(double probability) {
        this.probability = probability;
    }

    public boolean draw(RandomGenerator random) {
        return random.nextDouble() < probability;
    }
}
