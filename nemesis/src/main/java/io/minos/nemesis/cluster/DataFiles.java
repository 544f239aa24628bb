package io.minos.nemesis.cluster;

import io.minos.nemesis.disk.StoppedFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the files in which the nodes keep their data. */
public interface DataFiles {

    /** Returns the node's data directory, as commands on its machine see it. */
    Path data(String node) throws IOException;

    /** Returns the node's files, to be changed while it does not run. */
    StoppedFiles files(String node) throws IOException;
}
