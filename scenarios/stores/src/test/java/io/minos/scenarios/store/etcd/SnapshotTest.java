package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.minos.client.EtcdConnector;
import io.minos.client.Protocol;
import io.minos.etcd.api.MaintenanceGrpc;
import io.minos.etcd.api.SnapshotRequest;
import io.minos.etcd.api.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Snapshots of a member that sends what a test says. */
final class SnapshotTest {
    private static final ByteString DATABASE = ByteString.copyFromUtf8("a database");

    private List<ByteString> pieces = List.of();
    private Server server;

    @BeforeEach
    void open() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> answer) {
                        pieces.forEach(piece -> answer.onNext(
                                SnapshotResponse.newBuilder().setBlob(piece).build()));
                        answer.onCompleted();
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void close() {
        server.shutdownNow();
    }

    private long taken() throws IOException {
        try (var connector = EtcdConnector.start("test")) {
            String url = "http://127.0.0.1:" + server.getPort();
            return Snapshot.bytes(
                    connector.client(Protocol.GRPC, url, Duration.ofSeconds(60)), OutputStream.nullOutputStream());
        }
    }

    @Test
    void a_whole_one_ends_with_its_hash() throws Exception {
        ByteString hash =
                ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(DATABASE.toByteArray()));
        pieces = List.of(DATABASE.substring(0, 4), DATABASE.substring(4), hash);
        assertThat(taken()).isEqualTo(DATABASE.size());
    }

    @Test
    void one_that_breaks_off_before_its_hash_is_none() {
        pieces = List.of(DATABASE.substring(0, 4), DATABASE.substring(4));
        assertThatThrownBy(this::taken)
                .isInstanceOf(IOException.class)
                .hasMessage("the snapshot of 4 bytes is not what its hash says");
    }
}
