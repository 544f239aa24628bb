package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.minos.node.mvcc.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageQuotaTest {
    private static final long MIB = 1 << 20;

    @Test
    void quota_is_what_was_asked_for_and_etcds_by_default() {
        assertThat(StorageQuota.of(0, 512 * MIB).bytes()).isEqualTo(2L << 30);
        assertThat(StorageQuota.of(1L << 30, 512 * MIB).bytes()).isEqualTo(1L << 30);
        assertThat(StorageQuota.of(-1, 512 * MIB).bytes()).isNegative();
    }

    @Test
    void operator_is_told_when_there_will_be_no_space() {
        assertThat(StorageQuota.of(16 * MIB, 512 * MIB).line())
                .isEqualTo(
                        "raises NOSPACE at 16777216 bytes of data (--quota-backend-bytes), or when data takes 192 MiB of its memory (three eighths of -Xmx)");
        assertThat(StorageQuota.of(-1, 512 * MIB).line())
                .isEqualTo("raises NOSPACE when data takes 192 MiB of its memory (three eighths of -Xmx)");
    }

    /** Prints what it measures. */
    @ParameterizedTest(name = "{0} keys, {1} revisions of each, values of {2} bytes")
    @CsvSource({"200000, 1, 1", "2000, 100, 1", "50000, 1, 1000", "60, 1, 1049600"})
    @Tag("long")
    void store_knows_what_it_takes_of_the_heap(int keys, int revisions, int valueBytes) {
        long before = usedHeap();
        Store store = new Store();
        for (int i = 0; i < keys * revisions; i++) {
            Store.Write write = store.write();
            write.put(
                    ByteString.copyFromUtf8(Integer.toString(i % keys, 36)),
                    ByteString.copyFrom(new byte[valueBytes]),
                    0);
            write.commit();
        }
        double share = (double) (usedHeap() - before) / store.heapBytes();
        System.out.printf(
                "%d keys, %d revisions of each, values of %d bytes: %.2f of the estimate, %.2f of what the quota counts%n",
                keys, revisions, valueBytes, share, share * store.heapBytes() / store.bytes());
        assertThat(share).isBetween(0.4, 1.1);
    }

    private static long usedHeap() {
        long least = Long.MAX_VALUE;
        for (int i = 0;
                i < 4;
                i++) { // The serial collector leaves garbage in place, except at every fourth collection.
            System.gc();
            least = Math.min(
                    least,
                    Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
        return least;
    }
}
