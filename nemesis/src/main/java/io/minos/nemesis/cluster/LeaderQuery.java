package io.minos.nemesis.cluster;

import java.util.Optional;

/** Asks the nodes which of them leads. */
public interface LeaderQuery {

    /** Returns the leader of the highest term, asked now and past all network faults. Takes at most 2 s. */
    Optional<String> leader();
}
