package io.minos.node.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.etcd.api.AuthEnableRequest;
import io.minos.etcd.api.AuthUserAddRequest;
import io.minos.etcd.api.AuthUserGrantRoleRequest;
import io.minos.etcd.api.AuthenticateRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A node with default flags and a small heap serves one client beside each kind of bad one. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class FairnessTest {
    private static final int HEAP_MIB = 192;

    @TempDir
    static Path directory;

    private static ChildNode node;

    @BeforeAll
    static void start() throws Exception {
        node = ChildNode.start(directory, HEAP_MIB);
        try (var good = new GoodClient(node.address().getPort())) {
            good.storeBulk();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_bad_client_stops_no_other_and_leaves_nothing_behind(BadClient bad) throws Exception {
        serveBeside(bad, node.address().getPort());
    }

    @ParameterizedTest
    @MethodSource("io.minos.node.load.BadClient#ofPeerPort")
    void a_bad_client_of_the_peer_port_stops_neither_clients_nor_peers(BadClient bad) throws Exception {
        serveBeside(bad, node.peerPort());
    }

    private static void serveBeside(BadClient bad, int port) throws Exception {
        Future<?> misbehaving;
        try (var raw = new RawClient(port);
                var peer = new RawClient(node.peerPort());
                var good = new GoodClient(node.address().getPort())) {
            misbehaving = bad.start(raw);

            assertThat(good.latencies(Duration.ofSeconds(2))).isNotEmpty();

            try (var newcomer = new GoodClient(node.address().getPort())) {
                assertThat(newcomer.kv()
                                .range(GoodClient.BULK.toBuilder()
                                        .setLimit(1_000)
                                        .build())
                                .getKvsCount())
                        .isEqualTo(1_000);
            }
            Socket members = peer.connect("GET /members HTTP/1.0\r\n\r\n");
            members.setSoTimeout(20_000);
            assertThat(members.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("200 OK", "n0");
        }
        misbehaving.get(20, TimeUnit.SECONDS);
        node.awaitNothingHeld();
    }

    @Test
    void a_login_does_not_wait_for_the_logins_of_another_connection(@TempDir Path own) throws Exception {
        try (ChildNode secured = ChildNode.start(own, HEAP_MIB);
                var raw = new RawClient(secured.address().getPort());
                var good = new GoodClient(secured.address().getPort())) {
            good.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName("root")
                            .setPassword("secret")
                            .build());
            good.auth()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build());
            good.auth().authEnable(AuthEnableRequest.getDefaultInstance());
            AuthenticateRequest.Builder login = AuthenticateRequest.newBuilder().setName("root");

            // These take minutes to check, and the good client waits for 20 s.
            BadClient.streams(
                    raw.http2(true),
                    5_000,
                    id -> List.of(
                            RawClient.call(id, "Auth/Authenticate"),
                            RawClient.message(
                                    id,
                                    RawClient.END_STREAM,
                                    login.setPassword("wrong").build())));
            secured.await("the logins wait", () -> secured.metric("minos_client_streams") > 2_000);

            assertThat(good.auth()
                            .authenticate(login.setPassword("secret").build())
                            .getToken())
                    .isNotEmpty();
        }
    }

    @Test
    void a_response_that_the_heap_cannot_hold_is_refused() {
        try (var client = new GoodClient(node.address().getPort())) {
            TxnRequest everythingOften = TxnRequest.newBuilder()
                    .addAllSuccess(Collections.nCopies(
                            50,
                            RequestOp.newBuilder()
                                    .setRequestRange(GoodClient.BULK)
                                    .build()))
                    .build();

            assertThatThrownBy(() -> client.kv().txn(everythingOften)).hasMessageContaining("set a limit");
            assertThat(client.kv().range(GoodClient.BULK).getKvsCount()).isEqualTo(20_000);
        }
    }

    @Test
    void idle_connections_are_closed_at_the_limit_and_a_quiet_watch_is_not() throws Exception {
        try (var raw = new RawClient(node.address().getPort());
                var watch = new JsonWatching(node.address(), 0)) {
            node.await("the watch is there", () -> node.metric("etcd_debugging_mvcc_watcher_total") == 1);
            Socket first = raw.connect("");
            first.setSoTimeout(20_000);

            BadClient.IDLE_CONNECTIONS.start(raw).get(60, TimeUnit.SECONDS);

            assertThat(first.getInputStream().read()).isEqualTo(-1);
            node.await("the others are closed", () -> node.metric("minos_client_connections") <= 2_048);
            assertThat(node.metric("etcd_debugging_mvcc_watcher_total")).isEqualTo(1);
            watch.shutdownOutput();
        }
        node.awaitNothingHeld();
    }
}
