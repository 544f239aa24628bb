package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ProcFs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostNodeTest {
    /** Gives the command an input that stays open and silent, after a login script has printed a number. */
    private static final String SILENT = "echo 42; exec \"$@\" <>\"$0\"";

    @Test
    void a_stopped_node_is_killed_when_its_connection_is_silent(@TempDir Path directory) throws Exception {
        Path fifo = directory.resolve("fifo");
        Host.HERE.run("mkfifo \"$1\"", fifo.toString());
        Host host = new Host(List.of("sh", "-c", SILENT, fifo.toString()), false, Duration.ofSeconds(2));
        CompletableFuture<String> exit = new CompletableFuture<>();
        HostNode node = new HostNode(
                "n1",
                host,
                directory,
                () -> List.of("sh", "-c", "kill -s STOP $$"),
                Set.of(),
                directory.resolve("log"),
                (status, wanted) -> exit.complete(status + " " + wanted));
        try {
            node.start();

            assertThat(exit.get(60, TimeUnit.SECONDS)).isEqualTo("137 false");
            assertThat(ProcFs.alive(Long.parseLong(
                            Files.readString(directory.resolve("pid-1")).replaceAll("\\D", ""))))
                    .isFalse();
        } finally {
            node.abandon();
        }
    }
}
