package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.format.output.Artifacts;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.Stores;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartLineTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_password_reaches_the_node_and_is_in_no_command_line(boolean remote, @TempDir Path directory)
            throws Exception {
        var address = new InetSocketAddress("127.0.0.1", 12_345);
        var place = new NodePlace("n1", directory, List.of(), address, Map.of(), OptionalLong.empty());
        var start = new StartLine(place, new PasswordPrinter(), Map.of());
        Path log = directory.resolve("log");
        var exit = new CompletableFuture<Integer>();
        BiConsumer<Integer, Boolean> onExit = (status, wanted) -> exit.complete(status);
        NodeProcess node = remote
                ? new HostNode("n1", new Host(List.of("env"), false), directory, start::words, Set.of(), log, onExit)
                : new NodeProcess("n1", start::words, Set.of(), log, onExit);

        node.startedBy(start).start();

        assertThat(exit.get(60, TimeUnit.SECONDS)).isZero();
        Artifacts.release(log);
        assertThat(log).as("the stars of the whole password").hasContent("*".repeat("tulip $x".length()));
        assertThat(start.words()).noneMatch(word -> word.contains("tulip"));
    }

    private static final class PasswordPrinter extends SimpleStore<InetSocketAddress> {
        @Override
        public InetSocketAddress connect(InetSocketAddress address) {
            return address;
        }

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            return List.of("printenv", "STORE_PASSWORD");
        }

        @Override
        public Map<String, String> environment(NodePlace node) {
            return Map.of("STORE_PASSWORD", "tulip $x");
        }
    }

    @Test
    void etcds_assertions_are_set_among_the_flags_and_reach_it_as_a_variable() throws Exception {
        var address = new InetSocketAddress("127.0.0.1", 12_345);
        var place = new NodePlace(
                "n1",
                Path.of("/data"),
                List.of(address),
                address,
                Map.of("n1", List.of(address)),
                OptionalLong.empty());
        List<String> words =
                new StartLine(place, Stores.program("etcd:/bin/true"), Map.of("ETCD_VERIFY", "all")).words();
        assertThat(words).startsWith("env").contains("ETCD_VERIFY=all").noneMatch(word -> word.startsWith("--ETCD"));
    }
}
