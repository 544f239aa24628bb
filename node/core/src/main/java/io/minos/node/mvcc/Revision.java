package io.minos.node.mvcc;

import io.minos.etcd.api.KeyValue;
import java.util.Comparator;

/**
 * One change of one key: what it became. The main revision is {@code kv.modRevision}; a tombstone is a key and its mod
 * revision alone, as etcd tells it to watchers.
 *
 * @param sub which change of its transaction it was, from 0
 */
public record Revision(KeyValue kv, int sub) {
    /** As they were made. */
    static final Comparator<Revision> ORDER =
            Comparator.comparingLong(Revision::main).thenComparingInt(Revision::sub);

    /** What a revision takes beside its bytes: its key in the log of revisions, and its share of pages. As etcd's quota estimates. */
    private static final int OVERHEAD_BYTES = 17 + 64;
    /** What it takes of the heap beside its bytes: the objects around them, and a key's share of the index. */
    private static final int OBJECT_BYTES = 280;
    /** Half a region of the collector's, where regions are smallest: such a value has regions to itself, and the last is hardly filled. */
    private static final int LARGE_BYTES = 512 * 1024;

    public long main() {
        return kv.getModRevision();
    }

    public boolean isTombstone() {
        return kv.getVersion() == 0;
    }

    long storedBytes() {
        return OVERHEAD_BYTES + kv.getSerializedSize();
    }

    /** At most about this much. */
    long heapBytes() {
        long bytes = kv.getSerializedSize();
        return OBJECT_BYTES + (bytes < LARGE_BYTES ? bytes : 2 * bytes);
    }
}
