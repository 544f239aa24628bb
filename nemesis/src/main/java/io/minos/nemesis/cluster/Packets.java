package io.minos.nemesis.cluster;

import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.network.Way;
import java.util.Collection;

/** The packet filters between nodes that have an address each. */
public interface Packets {

    /** Returns the filter with which the fault of this label disturbs these directed links. It has no rule yet. */
    PacketFilter filter(String label, Collection<Way> ways);
}
