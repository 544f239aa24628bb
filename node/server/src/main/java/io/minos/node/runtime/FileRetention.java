package io.minos.node.runtime;

import io.minos.node.config.NodeConfig;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.snapshot.FileSnapshotStore;
import io.minos.node.wal.chronicle.RetainedSegments;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the files that {@code --max-wals} and {@code --max-snapshots} retain beyond their defaults. They are given up
 * when the disk is nearly full, because otherwise no compaction could end a NOSPACE alarm.
 */
final class FileRetention {
    private static final Logger LOG = LoggerFactory.getLogger("io.minos.node");
    private static final Duration INTERVAL = Duration.ofMillis(500);
    /** This is four segments, twice what the log needs to stay free of the alarm. */
    private static final int FREE_BLOCKS_MIN = 5;

    private final NodeConfig config;
    private final FileSnapshotStore snapshots;
    private final long freeBytesMin;
    /** Recovery needs no snapshot that is older than this one. */
    private volatile SnapshotMark base;

    private boolean isFailing;

    FileRetention(NodeConfig config, FileSnapshotStore snapshots, SnapshotMark base, long walBlockBytes) {
        this.config = config;
        this.snapshots = snapshots;
        this.base = base;
        this.freeBytesMin = FREE_BLOCKS_MIN * walBlockBytes;
    }

    /** Starts purging, and returns the listener for each snapshot up to which the log is released. */
    Consumer<SnapshotMark> start(Workers workers) {
        purge();
        workers.every("purge", INTERVAL, INTERVAL, this::purge);
        return released -> base = released;
    }

    void purge() {
        try {
            if (config.snapshotsMax() > NodeConfig.SNAPSHOTS_DEFAULT && lacksRoomForSnapshot()) {
                snapshots.prune(base, NodeConfig.SNAPSHOTS_DEFAULT - 1);
            }
            new RetainedSegments(config.walDir()).purge(config.walsMax(), freeBytesMin);
            isFailing = false;
        } catch (IOException failed) {
            if (!isFailing) {
                LOG.warn("{} could not purge old files, and will try again: {}", config.name(), failed.toString());
            }
            isFailing = true;
        }
    }

    private boolean lacksRoomForSnapshot() throws IOException {
        return config.snapshotDir().toFile().getUsableSpace() < freeBytesMin + snapshots.fileBytes(base);
    }
}
