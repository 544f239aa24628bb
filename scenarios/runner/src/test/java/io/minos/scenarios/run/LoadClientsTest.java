package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.store.support.LeaderRedirect;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the clients of a load use threads and connections. */
@Timeout(60)
class LoadClientsTest {
    private static final Operation READ = Operation.request(new Action.Read("k"));

    @TempDir
    Path directory;

    private final List<Connection> connections = new CopyOnWriteArrayList<>();

    /** Times out at every request. */
    private static final class Connection implements Store {
        private final boolean blocks;
        private final List<Thread> senders = new CopyOnWriteArrayList<>();
        private volatile boolean disconnected;

        Connection(boolean blocks) {
            this.blocks = blocks;
        }

        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            senders.add(Thread.currentThread());
            return CompletableFuture.completedFuture(Outcome.of(new CallError("timeout", false, "")));
        }

        @Override
        public boolean mayBlock() {
            return blocks;
        }

        @Override
        public void disconnect() {
            disconnected = true;
        }
    }

    private Store connect(boolean blocks) {
        var connection = new Connection(blocks);
        connections.add(connection);
        return connection;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_client_has_a_thread_only_if_it_may_block_and_is_a_new_process_after_a_timeout(boolean blocks)
            throws Exception {
        var completions = new LinkedBlockingQueue<ClientProcess.Completion>();
        Path file = directory.resolve("history");
        try (var history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode());
                var client = new ClientProcess(
                        List.of("n1"), history, new ProcessIds(), node -> connect(blocks), completions::add)) {
            for (int i = 0; i < 2; i++) {
                client.perform(READ);
                assertThat(completions.take().outcome()).isInstanceOf(Outcome.Info.class);
            }
        }

        assertThat(HistoryReader.read(file).operations())
                .extracting(operation -> operation.process())
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(connections).hasSize(2).allSatisfy(connection -> {
            assertThat(connection.disconnected).isTrue();
            assertThat(connection.senders)
                    .singleElement()
                    .matches(sender -> sender.getName().startsWith("client-") == blocks);
        });
    }

    @Test
    void a_client_thread_says_when_it_takes_an_operation_over_and_before_it_sends() throws Exception {
        var steps = new LinkedBlockingQueue<String>();
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode());
                var client = new ClientProcess(
                        List.of("n1"),
                        history,
                        new ProcessIds(),
                        node -> connect(true),
                        completion -> steps.add("ended"))) {
            client.perform(
                    READ,
                    null,
                    () -> steps.add(Thread.currentThread().getName() + " has sent "
                            + connections.get(0).senders.size()));

            assertThat(steps.take()).startsWith("client-").endsWith(" has sent 0");
            assertThat(steps.take()).isEqualTo("ended");
        }
    }

    @Test
    void a_client_is_a_new_process_after_it_lost_its_session() throws Exception {
        var lost = new AtomicBoolean();
        Store refusing = new Store() {
            @Override
            public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
                return CompletableFuture.completedFuture(Outcome.of(new CallError("refused", true, "")));
            }

            @Override
            public boolean lostSession() {
                return lost.get();
            }
        };
        var completions = new LinkedBlockingQueue<ClientProcess.Completion>();
        Path file = directory.resolve("history");
        try (var history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode());
                var client = new ClientProcess(
                        List.of("n1"), history, new ProcessIds(), node -> refusing, completions::add)) {
            for (boolean isLost : List.of(false, false, true)) {
                lost.set(isLost);
                client.perform(READ);
                completions.take();
            }
        }

        List<String> processes = HistoryReader.read(file).operations().stream()
                .map(one -> one.process())
                .toList();
        assertThat(processes.get(1)).isEqualTo(processes.get(0)).isNotEqualTo(processes.get(2));
    }

    @ParameterizedTest
    @CsvSource({"32, false, 32", "33, true, 33", "33, false, 2"})
    void only_many_clients_that_do_not_block_share_connections(int clients, boolean blocks, int expected) {
        try (var shared = new SharedConnections(clients, node -> connect(blocks))) {
            for (int client = 0; client < clients; client++) {
                Store store = shared.connect("n1", client);
                store.perform(READ);
                store.disconnect();
            }

            assertThat(connections)
                    .hasSize(expected)
                    .allMatch(connection -> connection.disconnected == (expected == clients));
            assertThat(connections.stream()
                            .mapToInt(connection -> connection.senders.size())
                            .sum())
                    .isEqualTo(clients);
        }
        assertThat(connections).allMatch(connection -> connection.disconnected);
    }

    @Test
    void a_client_stays_with_the_leader_and_looks_for_the_next_one_when_it_fails() throws Exception {
        List<String> nodes = List.of("n1", "n2", "n3");
        var leader = new AtomicReference<>("n1");
        var write = new Action.Write("k", "v");
        var redirect = new LeaderRedirect(nodes, LeaderRedirect.REFUSED);
        Function<String, Store> connect = node -> operation -> CompletableFuture.completedFuture(
                node.equals(leader.get())
                        ? Outcome.ok(new Answer(write))
                        : Outcome.of(
                                node.equals("n1")
                                        ? new CallError("timeout", false, "")
                                        : new CallError(LeaderRedirect.REFUSED, true, "")));
        var completions = new LinkedBlockingQueue<ClientProcess.Completion>();
        Path file = directory.resolve("history");
        try (var history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode());
                var client = new ClientProcess(
                        List.of("n3"),
                        history,
                        new ProcessIds(),
                        node -> redirect.client(node, connect),
                        completions::add)) {
            client.follow(new KnownLeader(nodes));
            for (String leads : List.of("n1", "n1", "n3", "n3", "n3")) {
                leader.set(leads);
                client.perform(Operation.request(write));
                completions.take();
            }
        }

        assertThat(HistoryReader.read(file).operations())
                .extracting(one -> one.node())
                .containsExactly("n3", "n1", "n1", "n2", "n3");
    }
}
