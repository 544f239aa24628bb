package io.minos.node.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.wal.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a child process makes of refused writes, in the languages that the system has for it; where one is not installed, it is English
 * again. No user's quota can be had in a test, so a limit to the size of files stands for it.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class NoSpaceTest {
    private static final int PAGE_BYTES = 4096;

    @TempDir
    private Path temp;

    /** The child's. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
        } catch (IOException refused) {
            System.out.println("full disk: " + (NoSpace.of(refused, "full") instanceof NoSpaceException));
        }
        System.out.println("other failure: "
                + (NoSpace.of(new IOException("Input/output error"), "broken") instanceof NoSpaceException));
        try (Directory locked = Directory.lock(directory, Durability.DISK);
                FileChannel limited = FileChannel.open(
                        directory.resolve("limited"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (long at = 0; ; at += PAGE_BYTES) {
                locked.extend(limited, ByteBuffer.allocate(PAGE_BYTES), at, "limited");
            }
        } catch (NoSpaceException refused) {
            System.out.println("limit: true");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"C.UTF-8", "de_DE.UTF-8", "tr_TR.UTF-8"})
    void refused_write_is_told_from_a_broken_disk_in_any_language(String language) throws Exception {
        String child = "'" + String.join("' '", ChildJvm.command(NoSpaceTest.class, temp)) + "'";
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", "ulimit -f 1024; exec " + child).redirectErrorStream(true);
        shell.environment().put("LC_ALL", language);
        Process process = shell.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
        assertThat(said).isEqualTo("full disk: true\nother failure: false\nlimit: true\n");
    }
}
