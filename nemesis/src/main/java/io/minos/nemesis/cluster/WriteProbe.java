package io.minos.nemesis.cluster;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** Writes to single nodes past all network faults, to fill the store or to see whether it accepts writes. */
public interface WriteProbe {

    /** Returns whether the node acknowledges a write within a few seconds. */
    boolean takesWrites(String node);

    /** Sends one put, and returns the reason if it was not accepted within 3 s. */
    Optional<String> put(String node, String key, byte[] value);

    /** Returns the nodes for which the NOSPACE alarm is raised. */
    Set<String> noSpaceAlarms();

    /** Returns whether the nodes were started with a quota that a fault can fill well before their disks are full. */
    boolean hasSmallQuota();

    /** Deletes the keys with this prefix, compacts, defragments and disarms NOSPACE. Takes at most 30 s. */
    void recoverSpace(String ballastPrefix) throws IOException;
}
