package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.minos.etcd.api.MaintenanceGrpc;
import io.minos.etcd.api.SnapshotRequest;
import io.minos.etcd.api.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A backup as {@code etcdctl snapshot save} takes it: a member's database in pieces, and after them the SHA-256 of all. */
final class Snapshot {
    private static final int SECONDS_MAX = 20;

    /** Netty tells, through the JDK's own logging, what it finds on this machine. Kept here, as loggers are forgotten when nobody does. */
    private static final Logger NETTY = Logger.getLogger("io.grpc.netty.shaded");

    static {
        NETTY.setLevel(Level.WARNING);
    }

    private Snapshot() {}

    /**
     * Takes one.
     *
     * @param copy gets it, with its hash
     * @return its size
     * @throws IOException it broke off, or is not what its hash says
     */
    static long bytes(URI member, OutputStream copy) throws IOException {
        ManagedChannel channel = NettyChannelBuilder.forAddress(member.getHost(), member.getPort()).usePlaintext().build();
        try {
            return checked(MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS).snapshot(SnapshotRequest.getDefaultInstance()), copy);
        } catch (StatusRuntimeException e) {
            throw new IOException("the snapshot broke off: " + e.getStatus(), e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static long checked(Iterator<SnapshotResponse> pieces, OutputStream copy) throws IOException {
        MessageDigest digest = sha256();
        ByteString last = ByteString.EMPTY;
        long bytes = 0;
        while (pieces.hasNext()) {
            digest.update(last.asReadOnlyByteBuffer());
            bytes += last.size();
            last = pieces.next().getBlob();
            last.writeTo(copy);
        }
        if (!MessageDigest.isEqual(digest.digest(), last.toByteArray())) {
            throw new IOException("the snapshot of " + bytes + " bytes is not what its hash says");
        }
        return bytes;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
