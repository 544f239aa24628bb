package io.minos.scenarios.cluster.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveHeapTest {
    private static final int BYTES = 96 << 20;

    @Test
    void garbage_does_not_count_toward_the_peak() {
        List<byte[]> held = new ArrayList<>(List.of(new byte[BYTES]));
        long whileHeld = new LiveHeap(-1).peakBytes();
        assertThat(whileHeld).isGreaterThan(held.remove(0).length);

        assertThat(new LiveHeap(-1).peakBytes()).isLessThan(whileHeld - BYTES / 2);
    }
}
