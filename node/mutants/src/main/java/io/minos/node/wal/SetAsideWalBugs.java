package io.minos.node.wal;

import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.raft.Entry;
import java.util.List;

/** Bugs of the blind test in the recovery of the log. */
public final class SetAsideWalBugs implements Bugs {
    @Plants(
            in = LogFold.class,
            method = "replaceFrom",
            setAside = true,
            bug = "log entries that a later leader replaced come back after a restart (etcd issue 22442)")
    static void replacedEntriesReturn(List<Entry> entries, int position, Entry entry) {
        if (position == entries.size()) {
            entries.add(entry);
        }
    }

    @Plants(
            in = WalContents.class,
            method = "lacksDurableRecords",
            setAside = true,
            bug = "a damaged record in the newest log file is taken for a torn tail, and the acknowledged writes "
                    + "after it are dropped (NATS issue 7549)")
    static boolean damagedLogIsCutSilently(SegmentScan.Contents contents, boolean newest) {
        boolean wasDurable =
                contents.damage().map(SegmentScan.Damage::wasDurable).orElse(false);
        return !newest && (wasDurable || contents.records().isEmpty());
    }
}
