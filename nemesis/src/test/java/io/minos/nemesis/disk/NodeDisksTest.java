package io.minos.nemesis.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
final class NodeDisksTest {
    private static final List<String> NODES = List.of("n1", "n2");
    private static final long BYTES = 2 << 20;

    @TempDir
    Path directory;

    private NodeDisks ofRoot() throws IOException {
        Prerequisites.assumeMounts();
        return NamespaceDisks.ofRoot(directory, NODES, BYTES);
    }

    private NodeDisks ofAnybody() throws IOException {
        Prerequisites.assumeUserNamespaces();
        return NamespaceDisks.ofAnybody(directory, NODES, BYTES);
    }

    @Test
    void a_mounted_disk_fills_up_stays_full_and_is_free_again() throws Exception {
        try (NodeDisks disks = ofRoot()) {
            fillsUpStaysFullAndIsFreeAgain(disks);
            assertThat(Files.readString(Path.of("/proc/self/mounts"))).as("nobody else sees it").doesNotContain(directory.toString());
        }
    }

    @Test
    void a_disk_in_a_namespace_fills_up_stays_full_and_is_free_again() throws Exception {
        try (NodeDisks disks = ofAnybody()) {
            fillsUpStaysFullAndIsFreeAgain(disks);
        }
    }

    private static void fillsUpStaysFullAndIsFreeAgain(NodeDisks disks) throws Exception {
        Path data = disks.dataDirFromHere("n1");
        Path mine = Files.write(data.resolve("mine"), new byte[100_000]);
        Ballast ballast = Ballast.load(disks.diskFromHere("n1"), 0);
        assertThat(ballast.refusal()).isPresent();
        assertThatThrownBy(() -> Files.write(data.resolve("more"), new byte[4096])).isInstanceOf(IOException.class);
        Files.delete(data.resolve("more"));
        Files.delete(mine);
        awaitFull(ballast);
        Files.write(disks.dataDirFromHere("n2").resolve("elsewhere"), new byte[100_000]);
        ballast.release();
        ballast.release();
        Files.write(mine, new byte[100_000]);
        assertThat(ballast.refusal()).isEmpty();
    }

    private static void awaitFull(Ballast ballast) throws Exception {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (ballast.usableBytes() > 0 && System.nanoTime() < endNanos) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        assertThat(ballast.usableBytes()).as("what its user frees is taken").isZero();
    }

    /** As after copy-on-write: what a process believes to have is not there when it writes. */
    @Test
    void a_disk_that_kills_who_writes_what_it_has_allocated_is_told_from_one_that_does_not() throws Exception {
        try (NodeDisks disks = ofRoot()) {
            Path disk = disks.diskFromHere("n1");
            FullDiskTrial.pass(disk);
            assertThat(disk.resolve("trial")).doesNotExist();
            try (FileChannel hole = FileChannel.open(disk.resolve("hole"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                hole.write(ByteBuffer.allocate(1), 64 * 1024);
                Ballast ballast = Ballast.load(disk, 0);
                assertThatThrownBy(() -> FullDiskTrial.write(hole)).isInstanceOf(IOException.class).hasMessageContaining("cannot be written when the disk is full");
                ballast.release();
            }
        }
    }

    @Test
    void some_bytes_can_be_left() throws Exception {
        try (NodeDisks disks = ofRoot()) {
            Ballast ballast = Ballast.load(disks.diskFromHere("n1"), 300_000);
            assertThat(ballast.usableBytes()).isBetween(296_000L, 304_000L);
            assertThat(ballast.refusal()).isEmpty();
            ballast.release();
        }
    }

    @Test
    void a_process_in_the_namespace_is_the_node_itself_and_its_data_outlives_it() throws Exception {
        try (NodeDisks disks = ofAnybody()) {
            String script = "echo $$; echo kept > " + disks.dataDir("n1").resolve("file");
            Process node = new ProcessBuilder(disks.wrap(List.of("sh", "-c", script))).redirectErrorStream(true).start();
            assertThat(node.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(new String(node.getInputStream().readAllBytes())).isEqualToIgnoringNewLines(Long.toString(node.pid()));
            assertThat(disks.dataDirFromHere("n1").resolve("file")).hasContent("kept");
            assertThat(disks.dataDir("n1").resolve("file")).as("outside the namespace").doesNotExist();
            assertThat(Exec.of(disks.wrap(List.of("pwd"))).output()).isEqualTo(Path.of("").toAbsolutePath().toString());
        }
    }

    @Test
    void mounts_that_an_older_minos_left_are_unmounted_and_those_of_a_living_one_are_not() throws Exception {
        ofRoot().close();
        Path left = Files.createDirectories(directory.resolve("left over"));
        Path living = Files.createDirectories(directory.resolve("living"));
        long deadPid = new ProcessBuilder("true").start().onExit().get(20, TimeUnit.SECONDS).pid();
        long pid = ProcessHandle.current().pid();
        mount("minos-disk-" + deadPid + "-1", left);
        mount("minos-disk-" + pid + "-" + ProcFs.startTicks(pid).orElseThrow(), living);
        try {
            NodeDisks.open(directory.resolve("next"), NODES, BYTES).close();
            assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain("minos-disk-" + deadPid + "-1").contains(living.toString());
        } finally {
            Exec.of("umount", living.toString()).output();
        }
    }

    private static void mount(String source, Path point) throws IOException {
        Exec.of("mount", "-t", "tmpfs", "-o", "size=64k", source, point.toString()).output();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("programs")
    void nothing_is_left_of_the_disks_of_a_killed_run(DiskOwner.Disks kind) throws Exception {
        switch (kind) {
            case ROOT -> Prerequisites.assumeMounts();
            case DEVICES -> assumeTrue(Devices.missing().isEmpty(), () -> Devices.missing().orElseThrow());
            case ANYBODY -> Prerequisites.assumeUserNamespaces();
            case PLAIN -> { }
        }
        Path disks = directory.resolve("disks");
        Process owner = new ProcessBuilder(JavaCommand.of("-XX:TieredStopAtLevel=1", "-Xmx32m",
                "-cp", System.getProperty("java.class.path"), DiskOwner.class.getName(), kind.name(), disks.toString())).redirectErrorStream(true).start();
        String said = owner.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(said).isEqualTo("open");
        assertThat(holders(disks)).isNotEmpty();
        owner.destroyForcibly().waitFor();

        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while ((Files.exists(disks) || !holders(disks).isEmpty()) && System.nanoTime() < endNanos) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        assertThat(disks).doesNotExist();
        assertThat(holders(disks)).isEmpty();
    }

    /** Processes with these disks on their command line, or among their mounts. */
    private static List<String> holders(Path disks) {
        return ProcessHandle.allProcesses().filter(process -> process.pid() != ProcessHandle.current().pid())
                .map(process -> "/proc/" + process.pid())
                .filter(process -> contains(process + "/cmdline", disks) || contains(process + "/mounts", disks)).toList();
    }

    private static boolean contains(String file, Path disks) {
        try {
            return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).contains(disks.toString());
        } catch (IOException e) {
            return false; // it has ended meanwhile
        }
    }

    @Test
    void plain_directories_say_why_they_are_no_better() throws Exception {
        try (NodeDisks disks = PlainDisks.open(directory, NODES, BYTES, "not root")) {
            assertThat(disks.bounded()).isFalse();
            assertThat(disks.describe()).isEqualTo("plain directories and a quota of 2 MiB for each node (not root)");
            assertThat(disks.dataDir("n1")).isEmptyDirectory();
            assertThat(disks.wrap(List.of("a", "b"))).containsExactly("a", "b");
        }
    }

    @Test
    void an_unknown_node_is_refused_by_name() throws Exception {
        try (NodeDisks disks = NodeDisks.open(directory, NODES, BYTES)) {
            assertThatThrownBy(() -> disks.dataDir("n9")).hasMessage("no disk was made for n9");
        }
    }

    @Test
    void a_failing_command_says_its_last_words() {
        assertThatThrownBy(() -> Exec.of(new ArrayList<>(List.of("sh", "-c", "echo no such thing; exit 3"))).output())
                .isInstanceOf(IOException.class).hasMessageEndingWith("failed with status 3: no such thing");
    }
}
