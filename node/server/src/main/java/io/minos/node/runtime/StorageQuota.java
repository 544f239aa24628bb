package io.minos.node.runtime;

/**
 * When this member raises NOSPACE: at its quota, as etcd does, or before its data fills the heap.
 *
 * <p>Three eighths of the heap are for data. A follower that is sent a snapshot has its old data and the new for a moment, which
 * makes six; the other two are for the log, what is on its way, and what clients have not read yet.
 *
 * @param bytes as etcd counts them; negative for none
 * @param heapBytes what data may take of the heap
 */
record StorageQuota(long bytes, long heapBytes) {
    /** etcd's. */
    private static final long DEFAULT_BYTES = 2L << 30;

    /** @param asked the flag's value: 0 for the default, negative for no quota */
    static StorageQuota of(long asked, long heapSize) {
        return new StorageQuota(asked == 0 ? DEFAULT_BYTES : asked, heapSize / 8 * 3);
    }

    /** For the operator. */
    String line() {
        String heap = "data takes " + (heapBytes >> 20) + " MiB of its memory (three eighths of -Xmx)";
        return bytes < 0
                ? "raises NOSPACE when " + heap
                : "raises NOSPACE at " + bytes + " bytes of data (--quota-backend-bytes), or when " + heap;
    }
}
