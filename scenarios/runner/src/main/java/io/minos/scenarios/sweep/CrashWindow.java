package io.minos.scenarios.sweep;

import io.minos.nemesis.disk.crash.DiskJournal;
import java.util.List;
import java.util.Optional;

/**
 * The part of a recording in which the cluster may crash. The times are by {@link System#nanoTime}.
 *
 * @param first the crash whose recovery was recorded; empty for the recorded run
 */
record CrashWindow(
        List<DiskJournal> journals,
        long fromNanos,
        long toNanos,
        Acknowledgements acknowledgements,
        Optional<ClusterCrash> first) {}
