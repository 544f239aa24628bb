package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.support.LeaderRedirect;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of the calls of a blocking client. */
@Timeout(60)
class SimpleStoreTest {
    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Operation WRITE = Operation.request(new Action.Write("r/k", "1"));
    private static final Map<String, InetSocketAddress> ADDRESSES = Stream.of("n1", "n2", "n3")
            .collect(Collectors.toMap(node -> node, node -> InetSocketAddress.createUnresolved(node, 1)));

    private interface Behavior {
        void at(String node) throws Exception;
    }

    private record Link(String node, Semaphore closed) implements AutoCloseable {
        @Override
        public void close() {
            closed.release();
        }
    }

    private static final class FakeStore extends SimpleStore<Link> {
        final Map<String, String> values = new ConcurrentHashMap<>();
        final Set<String> leaders = ConcurrentHashMap.newKeySet();
        final Semaphore closed = new Semaphore(0);
        volatile Behavior onConnect = node -> {};
        volatile Behavior onRequest = node -> {};

        @Override
        public List<String> command(NodePlace node, Map<String, String> flags) {
            return List.of();
        }

        @Override
        public Link connect(InetSocketAddress address) throws Exception {
            onConnect.at(address.getHostString());
            return new Link(address.getHostString(), closed);
        }

        @Override
        public String read(Link link, String key) throws Exception {
            onRequest.at(link.node());
            return values.get(key);
        }

        @Override
        public void write(Link link, String key, String value) throws Exception {
            onRequest.at(link.node());
            values.put(key, value);
        }

        @Override
        public boolean isLeader(Link link) {
            return leaders.contains(link.node());
        }
    }

    private final FakeStore store = new FakeStore();
    private final StoreNodes nodes = store.nodes(
            ADDRESSES.keySet().stream()
                    .sorted()
                    .map(node -> new NodePlace(
                            node, Path.of(node), List.of(), ADDRESSES.get(node), Map.of(), OptionalLong.empty()))
                    .toList(),
            node -> true,
            (node, client, operation) -> client.perform(operation));

    @AfterEach
    void close() {
        nodes.close();
    }

    private Outcome<Answer> send(Operation operation, Duration timeout) {
        return nodes.connect("n1", ADDRESSES, timeout).perform(operation).join();
    }

    private static Behavior throwing(Exception exception) {
        return node -> {
            throw exception;
        };
    }

    @Test
    void an_aborted_write_is_indeterminate_and_its_connection_is_closed() throws InterruptedException {
        Store client = nodes.connect("n1", ADDRESSES, AMPLE);
        store.onRequest = node -> client.abort();

        assertThat(client.abort()).as("without a request").isFalse();
        assertThat(client.perform(WRITE).join()).isInstanceOf(Outcome.Info.class);
        store.closed.acquire();
    }

    @Test
    void a_store_claims_only_what_it_overrides() {
        assertThat(Stream.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.MEMBERS, F.TXN).filter(store::answers))
                .containsExactly(F.READ, F.WRITE);
        assertThat(store.capabilities()).containsExactly(Capability.LEADER);
        assertThat(store.name()).isEqualTo("fake-store");
    }

    @Test
    void an_exception_is_indeterminate_unless_nothing_can_have_changed() {
        store.onRequest = throwing(new IOException("reset"));
        assertThat(send(WRITE, AMPLE).problem()).contains(new CallError("IOException", false, "reset"));
        assertThat(send(Operation.request(new Action.Read("r/k")), AMPLE)).isInstanceOf(Outcome.Fail.class);

        store.onRequest = throwing(new RefusedException("follower"));
        assertThat(send(WRITE, AMPLE).problem()).contains(new CallError("refused", true, "follower"));

        store.onConnect = throwing(new IOException("down"));
        assertThat(send(WRITE, AMPLE).problem()).contains(new CallError("IOException", true, "down"));
    }

    @Test
    void a_request_that_ignores_interrupts_ends_at_the_timeout_and_loses_its_connection() {
        store.onRequest = node -> store.closed.acquireUninterruptibly();

        // On a busy machine the time may be over before the connection is open.
        Awaitility.await()
                .atMost(AMPLE)
                .untilAsserted(() -> assertThat(send(WRITE, SHORT).problem())
                        .contains(new CallError("timeout", false, "no response within 100 ms")));
        Awaitility.await().atMost(AMPLE).until(() -> store.values.containsKey("r/k"));
    }

    @Test
    void a_request_that_failed_while_connecting_is_never_sent() throws InterruptedException {
        var connected = new Semaphore(0);
        store.onConnect = node -> connected.acquireUninterruptibly();
        Store client = nodes.connect("n1", ADDRESSES, SHORT);
        assertThat(client.perform(WRITE).join()).isInstanceOf(Outcome.Fail.class);
        client.disconnect();

        connected.release();

        store.closed.acquire();
        assertThat(store.values).isEmpty();
    }

    @Test
    void a_login_that_outlasts_the_timeout_serves_a_later_request() {
        var connected = new Semaphore(0);
        store.onConnect = node -> connected.acquire();
        Store client = nodes.connect("n1", ADDRESSES, SHORT);
        assertThat(client.perform(WRITE).join()).isInstanceOf(Outcome.Fail.class);

        Awaitility.await().atMost(AMPLE).until(() -> {
            connected.release(connected.getQueueLength());
            return client.perform(Operation.request(new Action.Read("r/k")))
                    .join()
                    .success()
                    .isPresent();
        });

        assertThat(store.values).isEmpty();
    }

    @Test
    void a_redirected_request_fails_with_the_error_of_the_leader() {
        var conflict = new CallError("conflict", true, "");
        store.onRequest = node -> {
            throw node.equals("n2") ? new RequestException(conflict, false) : new RefusedException("follower");
        };
        Store client = new LeaderRedirect(List.of("n1", "n2", "n3"), LeaderRedirect.REFUSED)
                .client("n1", node -> nodes.connect(node, ADDRESSES, AMPLE));

        assertThat(client.perform(WRITE).join().problem()).contains(conflict);
    }

    @Test
    void a_paused_node_accepts_connections_but_does_not_answer() throws IOException {
        try (var kernel = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                StoreNodes one = store.nodes(
                        List.of(new NodePlace(
                                "n1",
                                Path.of("n1"),
                                List.of(),
                                (InetSocketAddress) kernel.getLocalSocketAddress(),
                                Map.of(),
                                OptionalLong.empty())),
                        node -> true,
                        (node, client, operation) -> client.perform(operation))) {
            store.onConnect = node -> new Semaphore(0).acquire();
            assertThat(one.answers("n1", SHORT)).isFalse();
            store.onConnect = node -> {};
            assertThat(one.answers("n1", AMPLE)).isTrue();
        }
    }

    @Test
    void a_final_read_finds_the_written_keys_of_a_store_that_cannot_list_them() {
        send(WRITE, AMPLE);

        assertThat(send(new Operation.FinalRead("r/", false), AMPLE)
                        .orElseThrow()
                        .told())
                .isEqualTo(new Action.Range("r/", false, List.of(new Kv("r/k", "1")), 1));
    }

    @Test
    void of_two_leaders_the_newer_one_counts() {
        for (String node : List.of("n2", "n1", "n3")) {
            store.leaders.add(node);
            Awaitility.await()
                    .atMost(AMPLE)
                    .untilAsserted(
                            () -> assertThat(nodes.leader().map(Leader::node)).contains(node));
        }
    }

    @Test
    void a_refused_request_goes_to_the_leader_and_an_indeterminate_one_is_not_repeated() {
        Map<String, Behavior> roles = Map.of(
                "n1",
                throwing(new RefusedException("follower")),
                "n2",
                throwing(new IOException("reset")),
                "n3",
                node -> {});
        store.onRequest = node -> roles.get(node).at(node);
        Store client = new LeaderRedirect(List.of("n1", "n2", "n3"), LeaderRedirect.REFUSED)
                .client("n1", node -> nodes.connect(node, ADDRESSES, AMPLE));

        assertThat(client.perform(WRITE).join()).isInstanceOf(Outcome.Info.class);
        assertThat(store.values).isEmpty();
        assertThat(client.perform(WRITE).join().orElseThrow().answeredBy()).isEqualTo("n3");
    }

    @Test
    void a_removal_of_a_runs_keys_is_verified_and_no_request_follows_it() {
        var keys = new RunKeys();
        Store plain = nodes.connect("n1", ADDRESSES, AMPLE);
        keys.confine(plain).perform(WRITE).join();

        assertThat(keys.remove(prefix -> Optional.empty(), plain))
                .contains(keys.prefix() + "r/k still exists after the removal");
        store.values.clear();
        assertThat(keys.confine(plain).perform(WRITE).join()).isInstanceOf(Outcome.Fail.class);
        assertThat(keys.remove(prefix -> Optional.empty(), plain)).isEmpty();
    }
}
