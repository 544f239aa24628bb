package io.minos.node.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the type of a file system hides. The one that shares is a btrfs in a file, below an overlay, in a mount namespace of its own. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("programs")
final class SharedBlocksTest {
    private static final String OVERLAY = """
            mkfs.btrfs -q disk >/dev/null && mount -o loop disk upper && mkdir upper/up upper/work \
            && mount -t overlay -o lowerdir=lower,upperdir=upper/up,workdir=upper/work overlay merged\
            """;

    @TempDir
    private Path temp;

    /** The child's: prints what it finds. */
    public static void main(String[] directory) throws IOException {
        System.out.println("possible: " + SharedBlocks.arePossibleIn(Path.of(directory[0])));
    }

    @Test
    void overlay_over_btrfs_is_found_out() throws Exception {
        for (String directory : List.of("upper", "lower", "merged")) {
            Files.createDirectory(temp.resolve(directory));
        }
        try (var disk = new java.io.RandomAccessFile(temp.resolve("disk").toFile(), "rw")) {
            disk.setLength(128 << 20);
        }
        String child = "'" + String.join("' '", ChildJvm.command(SharedBlocksTest.class, temp.resolve("merged"))) + "'";
        String said = run("cd '" + temp + "' && " + OVERLAY + " || exit 9; cd \"$OLDPWD\"; " + child);
        assumeTrue(
                !said.equals("9\n") && !said.equals("127\n"),
                "skipped: no mkfs.btrfs, or no file systems can be mounted here");
        assertThat(said).isEqualTo("possible: true\n0\n");
        assertThat(temp.resolve("merged")).isEmptyDirectory();
    }

    private String run(String script) throws Exception {
        Path output = temp.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("unshare", "-m", "sh", "-c", script)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile());
        try {
            Process process = shell.start();
            assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
            return Files.readString(output) + process.exitValue() + "\n";
        } catch (IOException noUnshare) {
            return "127\n";
        }
    }
}
