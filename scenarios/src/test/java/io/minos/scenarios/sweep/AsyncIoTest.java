package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.disk.Devices;
import io.minos.scenarios.cli.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example store, behind a start script that insists on Linux AIO. */
@Tag("programs")
@Timeout(300)
class AsyncIoTest {
    private static final Path EXAMPLE =
            Path.of("..", "examples", "mistakes").toAbsolutePath().normalize();
    private static final int IO_SETUP = System.getProperty("os.arch").equals("amd64") ? 206 : 0;

    @TempDir
    Path directory;

    private String printed = "";

    @BeforeEach
    void assumeDevices() {
        assumeTrue(Devices.missing().isEmpty(), "this needs loop devices");
    }

    private String store(boolean isDeclared) throws IOException {
        Files.writeString(directory.resolve("start.sh"), """
                perl -e 'my $context = pack "Q", 0; syscall(%d, 1, $context) == 0 or die "io_setup: $!\\n"' || exit 1
                exec python3 %s "$@" segments-by-name true
                """.formatted(IO_SETUP, EXAMPLE.resolve("store.py")));
        Files.writeString(directory.resolve("profile.yaml"), "asyncIo: " + isDeclared + "\n");
        return Files.writeString(directory.resolve("store.yaml"), """
                name: store
                cluster:
                  nodes: 1
                  start: sh start.sh {host} {port} {data}
                  adapter: python3 %s {host} {port}
                  speaks: [lin-kv, delete]
                  profile: profile.yaml
                workloads: [{kind: register}]
                concurrency: 2
                duration: 2s
                faults: [{kind: power-cut, at: 500ms, for: 50ms}]
                """.formatted(EXAMPLE.resolve("adapter.py")))
                .toString();
    }

    private int minos(String... arguments) {
        var console = new StringWriter();
        int code = Cli.execute(arguments, new PrintWriter(console, true), new PrintWriter(console, true));
        printed = console.toString();
        return code;
    }

    @Test
    void a_node_that_the_recorder_stops_gets_the_advice() throws IOException {
        assertThat(minos("run", store(false), "--out", directory + "/run"))
                .as(printed)
                .isEqualTo(255);
        assertThat(printed).contains("write asyncIo: true in its profile");
    }

    @Test
    void a_declared_store_loses_power_on_ext4() throws IOException {
        assertThat(minos("run", store(true), "--out", directory + "/run"))
                .as(printed)
                .isZero();
        assertThat(directory.resolve("run/result.json")).content().contains("what was only written is gone");
    }

    @Test
    void a_hunt_of_a_declared_store_draws_power_cuts_and_nothing_that_needs_the_recorder() throws IOException {
        String store = store(true);
        var drawn = new StringBuilder();
        for (int seed = 1; seed <= 30; seed++) {
            assertThat(minos("hunt", store, "--dry-run", "--seed", String.valueOf(seed)))
                    .as(printed)
                    .isZero();
            drawn.append(printed);
        }
        assertThat(drawn).contains("kind: power-cut").doesNotContain("sweep", "disk-error", "state:", "posix");
    }
}
