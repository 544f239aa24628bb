package io.minos.scenarios.cluster.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterMemoryTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path root;

    private final List<String> notices = new ArrayList<>();
    private long processMib;
    private long heapMib;
    private long availableMib = 3_000;
    private final ClusterMemory memory = new ClusterMemory(
            () -> new ClusterMemory.Sample(processMib * MIB, heapMib * MIB, availableMib * MIB),
            1_024 * MIB,
            notices::add);

    @Test
    void several_small_clusters_fit_on_a_machine_with_four_gigabytes() {
        for (int running = 1; running <= 3; running++) {
            processMib = 100L * running;
            heapMib = 70L * running;
            assertThat(memory.hasRoom(running)).isTrue();
        }
        assertThat(notices).isEmpty();
    }

    @Test
    void a_cluster_that_is_still_small_is_expected_to_grow_and_the_limit_is_told_once() {
        processMib = 900;
        assertThat(memory.hasRoom(1)).isTrue();

        processMib = 950;
        availableMib = 2_500;
        assertThat(memory.hasRoom(2)).isFalse();
        assertThat(memory.hasRoom(2)).isFalse();
        assertThat(notices)
                .containsExactly(
                        "Memory limits the clusters at once to 2: each takes up to 964 MiB, and 2500 MiB are left.");
    }

    @Test
    void long_histories_leave_no_heap_for_a_further_cluster() {
        heapMib = 300;

        assertThat(memory.hasRoom(1)).isFalse();
        assertThat(notices).singleElement().asString().contains("300 MiB of a heap of 1024 MiB", "-Xmx3g");
    }

    @Test
    void a_peak_that_two_clusters_have_caused_is_not_charged_to_one() {
        assertThat(memory.hasRoom(1)).isTrue();

        heapMib = 300;
        assertThat(memory.hasRoom(1)).isTrue();
        assertThat(memory.hasRoom(3)).isFalse();
    }

    @Test
    void the_tightest_cgroup_counts_and_its_page_cache_is_available() throws IOException {
        var available = new AvailableMemory(root);
        assertThat(available.bytes()).isEqualTo(Long.MAX_VALUE);

        write("proc/meminfo", "MemTotal: 99 kB\nMemAvailable:    8 kB");
        write("proc/self/cgroup", "4:memory:/hidden/job\n0::/pod/job");
        write("sys/fs/cgroup/pod/job/memory.max", "max");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(available.bytes()).isEqualTo(8_192);

        write("sys/fs/cgroup/pod/memory.max", "5000");
        write("sys/fs/cgroup/pod/memory.current", "4000");
        write("sys/fs/cgroup/pod/memory.stat", "inactive_file 300\nactive_file 20");
        assertThat(available.bytes()).isEqualTo(1_320);

        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "900");
        write("sys/fs/cgroup/memory/memory.usage_in_bytes", "500");
        write("sys/fs/cgroup/memory/memory.stat", "inactive_file 1\ntotal_inactive_file 50");
        assertThat(available.bytes()).isEqualTo(450);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }
}
