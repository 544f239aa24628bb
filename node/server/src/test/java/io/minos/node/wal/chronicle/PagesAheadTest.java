package io.minos.node.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagesAheadTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    /** The pages of a sparse file are as absent from memory as evicted ones. */
    private Path sparseFile() throws IOException {
        Path file = directory.resolve("segment");
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(32 * MIB + 100);
        }
        return file;
    }

    @Test
    void the_pages_up_to_the_position_are_in_memory_and_distant_ones_are_not() throws IOException {
        Path file = sparseFile();
        try (var pages = new PagesAhead(file);
                FileChannel channel = FileChannel.open(file)) {
            MappedByteBuffer same = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());

            pages.loadPast(MIB);

            assertThat(same.slice(0, MIB + 4096).isLoaded()).isTrue();
            assertThat(same.slice(31 * MIB, MIB).isLoaded()).isFalse();
        }
    }

    @Test
    void the_file_is_loaded_to_its_end_at_most_and_is_not_mapped_after_closing() throws IOException {
        Path file = sparseFile();
        var pages = new PagesAhead(file);
        pages.loadPast(64 * MIB);
        assertThat(Path.of("/proc/self/maps")).content().contains(file.toString());

        pages.close();

        assertThat(Path.of("/proc/self/maps")).content().doesNotContain(file.toString());
    }
}
