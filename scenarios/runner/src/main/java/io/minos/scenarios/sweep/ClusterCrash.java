package io.minos.scenarios.sweep;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.CrashedDisk;
import io.minos.scenarios.scenario.section.SweepAim;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The files of all nodes after a crash at one moment of the recorded run, or of a recorded recovery.
 *
 * @param kind its point has no numbers and nodes, as in "after the rename of *.tmp to db"
 * @param moment the point with the node and the real names
 * @param nanos by {@link System#nanoTime}
 * @param powerless the nodes that lose power; the others are only killed
 * @param first the crash whose recovery this one interrupts
 */
record ClusterCrash(
        SweepAim kind,
        String moment,
        long nanos,
        List<String> powerless,
        Map<String, CrashedDisk> disks,
        Optional<ClusterCrash> first) {
    /** Returns the fault with which the state's story begins. */
    String firstFault() {
        return first.orElse(this).fault();
    }

    /** Returns the words that follow {@link #firstFault}, which tell of both crashes if there are two. */
    String moments() {
        return first.map(one -> one.moment() + ", and in the recovery a " + fault() + " " + moment)
                .orElse(moment);
    }

    /** Returns the kinds of both crashes. */
    SweepAim aim() {
        return first.map(one -> one.kind().then(Optional.of(kind))).orElse(kind);
    }

    boolean cutsPower() {
        return !powerless.isEmpty() || first.filter(ClusterCrash::cutsPower).isPresent();
    }

    /** Returns a phrase such as "power cut of n2 (it kept nothing that was not synced)". */
    String fault() {
        return powerless.isEmpty()
                ? "kill"
                : "power cut of " + String.join(", ", powerless)
                        + (powerless.size() == 1 ? " (it kept " : " (each kept ")
                        + disk(powerless.get(0)).state().kept() + ")";
    }

    /** Returns whether a node may have to repair a file, since it has kept only a part of its unsynced changes. */
    boolean isPartial() {
        return disks.values().stream()
                .anyMatch(disk ->
                        disk.state() != CrashState.NOTHING && !disk.dropped().isEmpty());
    }

    CrashedDisk disk(String node) {
        return Objects.requireNonNull(disks.get(node));
    }
}
