package io.minos.nemesis.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoppedFilesTest {
    private static final int ALLOCATED = 1 << 20;

    @TempDir
    Path directory;

    private StoppedFiles files;
    private Path log;
    private byte[] before;

    @BeforeEach
    void write() throws IOException {
        Path data = Files.createDirectories(directory.resolve("data of a node"));
        files = new StoppedFiles(Host.HERE, data, "wal/*.wal");
        Files.writeString(data.resolve("db"), "what is no log is left alone");
        log = Files.createDirectories(data.resolve("wal")).resolve("1.wal");
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            records.append("\5\0\0\0\0\0\0\0record ").append(i).append(" with what somebody wrote");
        }
        before = Arrays.copyOf(records.toString().getBytes(StandardCharsets.ISO_8859_1), ALLOCATED);
        Files.write(log, before);
    }

    @Test
    void one_bit_of_a_record_flips_and_not_of_its_length() throws IOException {
        for (int where : new int[] {0, 500, 999}) {
            Files.write(log, before);
            String said = files.flipBit(where).orElseThrow();
            byte[] after = Files.readAllBytes(log);
            int at = Arrays.mismatch(before, after);
            assertThat(said).isEqualTo("byte " + at + " of wal/1.wal was " + before[at] + " and is " + after[at]);
            assertThat(Integer.bitCount(before[at] ^ after[at])).isEqualTo(1);
            assertThat(before[at]).isGreaterThanOrEqualTo((byte) ' ');
            assertThat(Arrays.mismatch(before, at + 1, ALLOCATED, after, at + 1, ALLOCATED))
                    .isNegative();
        }
    }

    @Test
    void a_bit_flips_in_one_of_the_given_keys() throws IOException {
        String text = "\0\0s/0/1=e1 \377\n\0s/0/12=e12 s/0/2=e2\0s/0/3=e3";
        Files.writeString(log, text, StandardCharsets.ISO_8859_1);

        assertThat(files.flipBitOfKey(List.of("s/0/1", "s/0/12", "s/0/3", "s/0/4", "$(rm db) *"), 500))
                .contains("byte 19 of wal/1.wal was 50 and is 54, in the key s/0/12");
        assertThat(Files.readString(log, StandardCharsets.ISO_8859_1)).isEqualTo(text.replace("s/0/12", "s/0/16"));
    }

    @Test
    void no_key_is_damaged_if_it_could_be_in_the_last_record() throws IOException {
        Files.writeString(log, "s/0/1=e1 s/0/2=e2");

        assertThat(files.flipBitOfKey(List.of("s/0/1", "s/0/2"), 599)).isEmpty();
        assertThat(files.flipBitOfKey(List.of(), 0)).isEmpty();
        assertThat(log).hasContent("s/0/1=e1 s/0/2=e2");
    }

    @Test
    void a_log_loses_its_last_bytes_and_not_what_was_only_allocated() throws IOException {
        int end = ALLOCATED;
        while (before[end - 1] == 0) {
            end--;
        }
        assertThat(files.cutEnd(10)).contains("wal/1.wal had " + end + " bytes, and has " + (end - 10));
        assertThat(Files.readAllBytes(log)).isEqualTo(Arrays.copyOf(before, end - 10));
        Arrays.fill(before, 0, 4096, (byte) 'x');
        Files.write(log, Arrays.copyOf(before, 4096));
        assertThat(files.cutEnd(96)).as("the same again and again").contains("wal/1.wal had 4096 bytes, and has 4000");
    }

    @Test
    void a_log_is_cut_down_to_one_byte_and_never_extended() throws IOException {
        assertThat(files.cutTo(ALLOCATED)).isEmpty();
        assertThat(files.cutTo(1).orElseThrow()).endsWith("and has 1");
        assertThat(Files.readAllBytes(log)).containsExactly(before[0]);
        assertThat(files.cutTo(1)).isEmpty();
    }

    @Test
    void a_directory_is_rolled_back_to_what_was_saved() throws IOException {
        files.save();
        Files.writeString(log, "newer");
        Files.writeString(log.resolveSibling("2.wal"), "new");
        assertThat(files.rollBack()).contains("its files are an older copy of themselves");
        assertThat(Files.readAllBytes(log)).isEqualTo(before);
        assertThat(log.resolveSibling("2.wal")).doesNotExist();
        assertThat(directory).isDirectoryNotContaining("glob:**.gz");
    }

    @Test
    void a_directory_is_emptied_and_stays() throws IOException {
        assertThat(files.wipe()).contains("its 2 files are gone");
        assertThat(files.directory()).isEmptyDirectory();
    }

    @Test
    void where_nothing_can_be_changed_nothing_is_said() throws IOException {
        files.save();
        assertThat(files.rollBack()).isEmpty();
        files.wipe();
        assertThat(files.wipe()).isEmpty();
        assertThat(files.flipBit(1)).isEmpty();
        assertThat(files.cutEnd(1)).isEmpty();
    }
}
