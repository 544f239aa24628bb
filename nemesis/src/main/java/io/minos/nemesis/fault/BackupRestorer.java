package io.minos.nemesis.fault;

import java.io.IOException;

/** Restores a backup beside the cluster under test. */
public interface BackupRestorer {

    /** Takes a backup of the node, starts a one-node cluster on it, reads that and removes it. */
    Contents.Restored restoreBeside(String node) throws IOException;
}
