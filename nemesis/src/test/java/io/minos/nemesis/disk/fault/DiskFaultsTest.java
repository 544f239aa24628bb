package io.minos.nemesis.disk.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.testkit.FakeCluster;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.Tracers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Disks that fail under a real process, and what proves it. */
@Timeout(120)
@Tag("programs")
final class DiskFaultsTest {
    private static final String SYNCS = "while :; do sync \"$0\"; sleep 0.02; done";

    /** Its only node, but for what is done to its syncs: that is done to {@link #syncing}. */
    private final class Cluster extends FakeCluster {
        Cluster() throws Exception {
            super(List.of("n1"));
        }

        @Override
        public OptionalLong pid(String node) {
            return syncing == null ? super.pid(node) : OptionalLong.of(syncing.pid());
        }

        @Override
        public Path commandOutputs() {
            return directory.resolve("commands");
        }
    }

    private FakeCluster cluster;
    private Fabric fabric;
    private NodeDisks disks;
    private Nemesis nemesis;
    private Process syncing;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws Exception {
        cluster = new Cluster();
        fabric = Fabric.embedded(
                List.of(new NodeAddress("n1", cluster.address("n1"), cluster.address("n1"))),
                cluster::pids,
                new SplittableRandom(7));
    }

    /** For a fault of this kind. */
    private FaultSpec use(FaultKind kind, boolean failing) throws Exception {
        assumeTrue(
                kind.missing().isEmpty(),
                () -> "skipped: " + kind.text() + " " + kind.missing().orElseThrow());
        disks = NodeDisks.open(directory.resolve("disks"), List.of("n1"), 16 << 20, failing);
        cluster.putDisk("n1", disks.dataDirFromHere("n1"));
        nemesis = new Nemesis(
                cluster.capabilities(fabric).with(NodeDisks.class, disks), new ListRecorder(), new SplittableRandom(7));
        return FaultSpec.of(kind, new Target.All());
    }

    private ActiveFault inject(FaultKind kind, boolean failing) throws Exception {
        FaultSpec spec = use(kind, failing);
        return nemesis.inject(spec);
    }

    @AfterEach
    void close() throws Exception {
        if (nemesis != null) {
            nemesis.healAll();
            disks.close();
        }
        if (syncing != null) {
            syncing.destroyForcibly();
        }
        fabric.close();
        cluster.close();
    }

    private static List<String> details(ActiveFault fault, Weight weight) {
        return fault.evidence().stream()
                .filter(one -> one.weight() == weight)
                .map(Evidence::detail)
                .toList();
    }

    @Test
    void a_power_cut_ends_the_process_and_takes_what_was_not_synced() throws Exception {
        FaultSpec cut = use(FaultKind.POWER_CUT, true);
        ActiveFault withoutData = nemesis.inject(cut);
        nemesis.heal(withoutData);
        assertThat(details(withoutData, Weight.AGAINST))
                .singleElement()
                .asString()
                .startsWith("n1 has no file on the disk");

        cluster.put("n1", "key", new byte[1]);
        Path unsynced = Files.createFile(disks.dataDirFromHere("n1").resolve("created-and-not-synced"));
        ActiveFault fault = nemesis.inject(cut);
        assertThat(cluster.pids()).isEmpty();
        assertThat(unsynced)
                .as("the proof of the cut must not commit the journal")
                .doesNotExist();
        assertThat(details(fault, Weight.FOR))
                .first()
                .isEqualTo("n1: what was synced before is there, and what was only written is gone");
        nemesis.heal(fault);
        assertThat(cluster.pid("n1")).isPresent();
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
    }

    @Test
    void the_leader_is_the_last_to_have_power_again() {
        assertThat(PowerCut.leaderLast(List.of("n1", "n2", "n3"), Optional.of("n1")))
                .containsExactly("n2", "n3", "n1");
    }

    @Test
    void disks_that_nobody_made_to_fail_do_not_and_the_node_lives() throws Exception {
        ActiveFault fault = inject(FaultKind.POWER_CUT, false);
        assertThat(cluster.pid("n1")).isPresent();
        nemesis.heal(fault);
        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST)).singleElement().asString().contains("no devices that could fail");
    }

    @Test
    void a_read_only_disk_refuses_writes_until_it_is_healed() throws Exception {
        ActiveFault fault = inject(FaultKind.READ_ONLY_DISK, true);
        assertThat(details(fault, Weight.FOR))
                .singleElement()
                .asString()
                .matches("n1: a write succeeded before and fails now: (Read-only file system|Input/output error)");
        nemesis.heal(fault);
        assertThat(Files.writeString(disks.dataDirFromHere("n1").resolve("file"), "written"))
                .exists();
        assertThat(cluster.pid("n1")).isPresent();
        assertThat(fault.effective()).isTrue();
    }

    private void sync() throws Exception {
        syncing = new ProcessBuilder("sh", "-c", SYNCS, directory.toString()).start();
    }

    @Test
    void a_slow_disk_is_proved_by_syncs_that_take_long() throws Exception {
        FaultSpec slow = use(FaultKind.SLOW_DISK, false).with("factor", "50");
        sync();
        ActiveFault fault = nemesis.inject(slow);
        assertThat(details(fault, Weight.FOR))
                .first()
                .asString()
                .matches("n1: \\d+ took \\d+\\.\\d+ ms, the typical one; \\d+\\.\\d+ ms before");
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(Tracers.isTraced(syncing.pid())).isFalse();
        assertThat(syncing.isAlive()).isTrue();
    }

    @Test
    void a_node_with_a_slow_disk_can_be_paused() throws Exception {
        FaultSpec slow = use(FaultKind.SLOW_DISK, false);
        sync();
        nemesis.inject(slow);
        ActiveFault pause = nemesis.inject(FaultSpec.of(FaultKind.PAUSE, new Target.All()));
        assertThat(details(pause, Weight.FOR)).anyMatch(detail -> detail.endsWith("is in state t"));
    }

    @Test
    void a_disk_error_needs_a_node_that_syncs() throws Exception {
        FaultSpec error = use(FaultKind.DISK_ERROR, false);
        ActiveFault idle = nemesis.inject(error);
        nemesis.heal(idle);
        assertThat(details(idle, Weight.AGAINST)).containsExactly("n1 had none");
        sync();
        ActiveFault fault = nemesis.inject(error);
        assertThat(details(fault, Weight.FOR)).first().asString().matches("n1: \\d+ failed with an input/output error");
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
    }
}
