package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.TiedProcess;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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

    private static final String RESPONDER = """
            $| = 1;
            while (<STDIN>) {
                my ($client, $type, $id) = (/"src":"(\\w+)"/, /"type":"(\\w+)"/, /"msg_id":(\\d+)/);
                print qq({"src":"n1","dest":"$client","body":{"type":"${type}_ok","in_reply_to":$id}}\\n);
            }
            """;

    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void clients_share_the_adapter_without_processes_of_their_own_and_a_person_can_ask_it() throws Exception {
        InetSocketAddress address;
        try (var free = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            address = (InetSocketAddress) free.getLocalSocketAddress();
        }
        Path log = directory.resolve("log");
        assertThatThrownBy(() -> Adapter.connect(address, log, "n1", "c1"))
                .hasMessageStartingWith("takes no connection");
        TiedProcess node =
                TiedProcess.start(new ProcessBuilder(EmbeddedRelay.node(address, List.of("perl", "-e", RESPONDER))));
        try (Adapter first = await().atMost(WITHIN)
                        .ignoreExceptions()
                        .until(() -> Adapter.connect(address, log, "n1", "c1"), Adapter::isUsable);
                Adapter second = Adapter.connect(address, log, "n1", "c2")) {
            first.kill();

            assertThat(second.ask(Message.body("read"), WITHIN).path("type").asText())
                    .isEqualTo("read_ok");
            String request =
                    new Message("c3", "n1", Message.body("read")).asking(7).line();
            List<String> shell = new ArrayList<>(List.of("sh", "-c", "echo \"$0\" | \"$@\"", request));
            shell.addAll(EmbeddedRelay.client(address));
            assertThat(Exec.of(shell.toArray(String[]::new)).output()).contains("\"in_reply_to\":7");

            node.end();
            await().atMost(WITHIN).until(() -> !second.isUsable());
        } finally {
            node.end();
        }
    }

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
