package io.minos.nemesis.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("programs")
final class DevicesTest {
    private NodeDisks disks;
    private Devices devices;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws IOException {
        Optional<String> missing = Devices.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.orElseThrow());
        disks = NodeDisks.open(directory, List.of("n1", "n2"), 16 << 20, true);
        devices = disks.failing();
    }

    @AfterEach
    void close() {
        if (disks != null) {
            disks.close();
        }
    }

    @Test
    void a_power_cut_takes_what_was_not_synced_and_leaves_the_rest_and_the_others() throws Exception {
        Path data = disks.dataDirFromHere("n1");
        try (FileChannel synced =
                FileChannel.open(data.resolve("synced"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            synced.write(StandardCharsets.UTF_8.encode("kept"));
            synced.force(true);
            synced.write(StandardCharsets.UTF_8.encode(", lost"));
        }
        Files.writeString(data.resolve("new"), "lost");
        devices.cutPower(List.of("n1"));
        assertThatThrownBy(() -> Files.writeString(data.resolve("newer"), "refused"))
                .isInstanceOf(IOException.class);
        Files.writeString(disks.dataDirFromHere("n2").resolve("file"), "of another");
        devices.mountAgain("n1");
        devices.mountAgain("n1");
        assertThat(data.resolve("synced")).hasContent("kept");
        assertThat(data.resolve("new")).doesNotExist();
        assertThat(disks.dataDirFromHere("n2").resolve("file")).hasContent("of another");
    }

    @Test
    void a_disk_turns_read_only_under_who_writes_to_it() throws Exception {
        Path file = disks.dataDirFromHere("n1").resolve("file");
        try (FileChannel writer = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            writer.write(StandardCharsets.UTF_8.encode("read"));
            writer.force(true);
            devices.turnReadOnly("n1");
            assertThatThrownBy(() -> writer.write(StandardCharsets.UTF_8.encode("refused")))
                    .isInstanceOf(IOException.class);
            assertThat(file).hasContent("read");
            assertThatThrownBy(() -> devices.mountAgain("n1"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("busy");
        }
        devices.mountAgain("n1");
        assertThat(Files.writeString(file, "written")).hasContent("written");
    }

    @Test
    void a_read_only_disk_is_repaired_although_deleted_files_were_open() throws Exception {
        Path data = disks.dataDirFromHere("n1");
        Path kept = data.resolve("kept");
        try (FileChannel one = FileChannel.open(Files.writeString(data.resolve("one"), "scratch"));
                FileChannel two = FileChannel.open(Files.writeString(data.resolve("two"), "scratch"))) {
            Files.delete(data.resolve("one"));
            Files.delete(data.resolve("two"));
            Files.writeString(kept, "kept", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            devices.turnReadOnly("n1");
            assertThat(one.size()).isEqualTo(two.size());
        }
        devices.mountAgain("n1");
        assertThat(kept).hasContent("kept");
    }

    @Test
    void it_fills_up_as_others_do() throws Exception {
        Ballast ballast = Ballast.load(disks.diskFromHere("n1"), 0);
        assertThat(ballast.refusal()).isPresent();
        ballast.release();
        assertThat(ballast.refusal()).isEmpty();
        assertThat(disks.describe()).isEqualTo("an ext4 of 16 MiB on a loop device for each node");
    }
}
