package io.minos.nemesis.network;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** What connects the nodes of a cluster, and clients with them, as faults see it: something to disturb, and to look whether that works. */
public interface Network {
    /**
     * What a fault will do to these ways; nothing yet.
     *
     * @param label of the fault, unlike that of any other in force; letters and digits
     */
    Disturbance interference(String label, Collection<Way> ways);

    /**
     * Sends a probe on a new connection over every link that serves these ways, all at once; what the nodes do makes no difference to them.
     *
     * @param deadline how long to wait for probes that do not come; returns earlier when all have come
     */
    List<Passage> probe(Collection<Way> ways, Duration deadline) throws IOException;

    /** Bytes of the nodes' own connections so far. Only what is added while a disturbance is in force means something. */
    Map<Way, Traffic> traffic(Collection<Way> ways) throws IOException;

    /** Returns how many connections were opened along these ways so far, where {@link #traffic} does not count that. */
    default long dials(Collection<Way> ways) {
        return 0;
    }

    /** Returns whether {@link #traffic} includes the probes on these ways. */
    default boolean countsProbes(Collection<Way> ways) {
        return true;
    }

    /** Begins to watch for traffic between nodes that takes these ways past this network's faults. */
    default BypassWatch watchForBypass(Collection<Way> ways, NodePids pids) throws IOException {
        return List::of;
    }

    /** Returns when all that is on its way where we can tell has been handed on and counted. */
    void catchUp() throws IOException;

    /** Lets clients of a dead node be refused, as they would be without anything in between. */
    void refuseClients(String node) throws IOException;

    /** Undoes {@link #refuseClients}; does nothing when clients are not refused. */
    void acceptClients(String node) throws IOException;
}
