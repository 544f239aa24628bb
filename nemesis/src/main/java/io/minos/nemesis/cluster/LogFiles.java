package io.minos.nemesis.cluster;

import java.nio.file.Path;
import java.util.Optional;

/** Finds what the nodes print. */
public interface LogFiles {

    /** Returns the file on this machine to which the node's output is appended; empty if there is none. */
    Optional<Path> logFile(String node);
}
