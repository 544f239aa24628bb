package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.Eventually;
import io.minos.node.config.NodeConfig;
import io.minos.node.raft.SnapshotMark;
import io.minos.node.snapshot.FileSnapshotStore;
import io.minos.node.wal.chronicle.RetainedSegments;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(120)
class FileRetentionTest {
    @TempDir
    private Path dir;

    /** Each start begins a log segment, and saves at least three snapshots. */
    private NodeConfig runThreeTimes(String... flags) throws Exception {
        try (var cluster = new LocalCluster(dir, 1, flags)) {
            for (int start = 0; start < 3; start++) {
                cluster.start(0);
                assertThat(cluster.get(0, "k")).isEqualTo(start == 0 ? "" : "v");
                var snapshots = FileSnapshotStore.reading(cluster.config(0).snapshotDir());
                Set<SnapshotMark> seen = new HashSet<>(snapshots.list());
                for (int saved = 0; saved < 3; saved++) {
                    Eventually.await()
                            .until(() -> cluster.put(0, "k", "v").status() == 200 && seen.addAll(snapshots.list()));
                }
                Eventually.await()
                        .until(() ->
                                snapshots.list().size() <= cluster.config(0).snapshotsMax());
                cluster.stop(0);
            }
            assertThat(cluster.broken.get()).isNull();
            return cluster.config(0);
        }
    }

    @Test
    void a_member_restarts_from_a_single_snapshot_and_retains_no_segment_by_default() throws Exception {
        NodeConfig config = runThreeTimes("--snapshot-count=2", "--max-snapshots=1");
        assertThat(config.walDir().resolve(RetainedSegments.DIRECTORY)).doesNotExist();
    }

    @Test
    void without_limits_all_files_are_retained_until_the_disk_is_nearly_full() throws Exception {
        NodeConfig config = runThreeTimes("--snapshot-count=2", "--max-snapshots=0", "--max-wals=0");
        var snapshots = FileSnapshotStore.open(config.snapshotDir());
        Path retained = config.walDir().resolve(RetainedSegments.DIRECTORY);
        assertThat(snapshots.list()).hasSizeGreaterThan(9);
        assertThat(retained.toFile().list()).hasSize(2);

        long largerThanTheDisk = 1L << 60;
        new FileRetention(config, snapshots, snapshots.list().get(0), largerThanTheDisk).purge();
        assertThat(snapshots.list()).hasSize(3);
        assertThat(retained).isEmptyDirectory();
    }
}
