package io.minos.nemesis.cluster;

import java.util.EnumSet;
import java.util.Set;

/**
 * What a fault can need of a cluster, as it is declared before anything starts. A cluster has a capability if both
 * its place and its store allow it; {@link Capabilities} then holds the interfaces that implement it.
 */
public enum Capability {
    /** Minos kills, pauses and starts the nodes. */
    PROCESSES,
    /** Minos stops nodes gently and starts them again, also as another program. */
    RESTARTS,
    /** The links between nodes can be cut. */
    LINKS,
    /** The links between clients and nodes can be cut and delayed. */
    CLIENT_LINKS,
    /** Connections between nodes run through proxies, which delay, throttle and reset them. */
    PROXIES,
    /** Single packets between nodes can be lost, duplicated or reordered. */
    PACKETS,
    /** A node can be given another IP address. */
    ADDRESSES,
    /** Nodes find each other by name, through a name server. */
    NAMES,
    /** Each node has a file system of Minos's own. */
    DISKS,
    /** Minos can change a stopped node's files. */
    FILES,
    /** Minos can skew a node's wall clock. A store that has this capability also reports the clock. */
    CLOCKS,
    /** The store says which node leads. */
    LEADER,
    /** Members can be added and removed. */
    MEMBERS,
    /** One more node can be started beside the scenario's. */
    SPARE_NODE,
    /** The store compacts, defragments, takes snapshots and transfers leadership on request. */
    OPERATORS,
    /** The store has failpoints that gofail sets. */
    FAILPOINTS,
    /** A snapshot can be restored into a new node. */
    BACKUPS,
    /** The user's shell commands can reach the nodes. */
    COMMANDS,
    /** A standby can be promoted. A store has this only if it declares that operator action. */
    STANDBYS,
    /** The store declares its operator actions one by one. */
    DECLARED_ACTIONS,
    /** The running cluster can be told to convert its data for the previous version, and to give that up. */
    DOWNGRADES;

    /** Returns the capabilities that depend on the store as well as on the place. */
    public static Set<Capability> ofStores() {
        return EnumSet.of(NAMES, CLOCKS, LEADER, MEMBERS, OPERATORS, FAILPOINTS, BACKUPS);
    }
}
