package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.TiedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EmbeddedRelayTest {
    /** Uses both its pipes when the file {@code go} appears, and says what it has met. */
    private static final String ADAPTER = """
            $SIG{PIPE} = 'IGNORE';
            open my $started, '>', 'started';
            select undef, undef, undef, 0.01 until -e 'go';
            print STDERR syswrite(STDOUT, "{}\\n") ? 'open' : 'closed', ' output, ';
            print STDERR select(my $input = "\\1", undef, undef, 0) ? 'closed' : 'open', ' input';
            """;

    @TempDir
    Path directory;

    @Test
    void an_adapter_meets_no_closed_pipe_if_its_relay_is_ended_first() throws IOException {
        var anyPort = new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0);
        Path log = directory.resolve("log");
        List<String> command = EmbeddedRelay.node(anyPort, List.of("perl", "-e", ADAPTER));
        TiedProcess node = TiedProcess.start(
                new ProcessBuilder(command).directory(directory.toFile()).redirectError(log.toFile()));
        try {
            await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(directory.resolve("started")));
            ProcessHandle relay = node.root().toHandle().children().findFirst().orElseThrow();
            relay.destroyForcibly();
            await().atMost(Duration.ofSeconds(60)).until(() -> !ProcFs.alive(relay.pid()));

            Files.createFile(directory.resolve("go"));
            await().atMost(Duration.ofSeconds(60)).until(() -> !node.root().isAlive());
        } finally {
            node.end();
        }

        assertThat(log).hasContent("open output, open input");
    }
}
