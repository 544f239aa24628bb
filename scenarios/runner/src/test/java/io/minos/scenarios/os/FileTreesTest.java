package io.minos.scenarios.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreesTest {
    @TempDir
    Path from;

    @TempDir
    Path to;

    @Test
    void a_copy_keeps_files_and_links_and_skips_sockets() throws IOException {
        Files.writeString(Files.createDirectory(from.resolve("wal")).resolve("1"), "entry");
        Files.createSymbolicLink(from.resolve("current"), Path.of("missing"));
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(from.resolve("admin.sock")));

            FileTrees.copy(from, to);
        }

        assertThat(to.toFile().list()).containsExactlyInAnyOrder("wal", "current");
        assertThat(to.resolve("wal/1")).hasContent("entry");
        assertThat(Files.readSymbolicLink(to.resolve("current"))).hasToString("missing");
    }

    @Test
    void a_file_that_cannot_be_copied_does_not_keep_the_others_back() throws IOException {
        Files.writeString(from.resolve("a"), "first");
        Files.writeString(from.resolve("b"), "second");
        Files.createDirectories(to.resolve("a/in-the-way"));

        assertThatThrownBy(() -> FileTrees.copy(from, to)).isInstanceOf(IOException.class);
        assertThat(to.resolve("b")).hasContent("second");
    }
}
