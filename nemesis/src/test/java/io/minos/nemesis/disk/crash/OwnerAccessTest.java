package io.minos.nemesis.disk.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root may read every file, so the work is done by a second JVM without that privilege. */
@Tag("programs")
final class OwnerAccessTest {
    @TempDir
    Path directory;

    /** Does to a data directory what a power cut and a sweep do. */
    static final class Unprivileged {
        public static void main(String[] paths) throws IOException {
            Path data = Path.of(paths[0]);
            DiskImage image = DiskImage.read(data);
            image.writeOver(image, data);
            CrashedDisk.copy(data, Path.of(paths[1]));
            CrashedDisk.copy(data, Path.of(paths[1]));
        }
    }

    @Test
    void files_that_their_owner_may_not_read_keep_their_content_and_permissions() throws Exception {
        Path locked = Files.createDirectories(directory.resolve("data/locked"));
        Files.setPosixFilePermissions(
                Files.writeString(locked.resolve("secret"), "x"), PosixFilePermissions.fromString("---------"));
        Files.setPosixFilePermissions(locked, PosixFilePermissions.fromString("--x------"));
        List<String> command = new ArrayList<>(
                Files.isReadable(locked)
                        ? List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all")
                        : List.of());
        command.addAll(JavaCommand.of(
                "-cp",
                System.getProperty("java.class.path"),
                Unprivileged.class.getName(),
                directory.resolve("data").toString(),
                directory.resolve("copy").toString()));
        Path log = directory.resolve("log");

        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        for (String tree : List.of("data", "copy")) {
            DiskImage image = DiskImage.read(directory.resolve(tree));
            assertThat(image.files().get("locked").attributes().mode()).isEqualTo(FileAttributes.DIRECTORY | 0x40);
            assertThat(image.files().get("locked/secret").attributes().mode()).isEqualTo(FileAttributes.REGULAR);
            assertThat(image.files().get("locked/secret").content().size()).isEqualTo(1);
        }
    }
}
