package io.minos.scenarios.store.etcd;

import com.google.protobuf.ByteString;
import io.minos.client.EtcdClient;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.SnapshotRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.commons.codec.digest.DigestUtils;

/** A backup as {@code etcdctl snapshot save} takes it: a member's database in pieces, and after them the SHA-256 of all. */
final class Snapshot {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Snapshot() {}

    /**
     * Takes one.
     *
     * @param member speaks gRPC; it is closed afterwards
     * @param copy gets it, with its hash
     * @return its size
     * @throws IOException it broke off, or is not what its hash says
     */
    static long bytes(EtcdClient member, OutputStream copy) throws IOException {
        BlockingQueue<Object> received = new LinkedBlockingQueue<>();
        Streams.Sender<SnapshotRequest> stream = member.streams()
                .orElseThrow()
                .open(
                        Rpc.SNAPSHOT,
                        Streams.Options.DEFAULT,
                        Streams.Listener.of(piece -> received.add(piece.getBlob()), received::add));
        try {
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.halfClose();
            return checked(stream, received, copy);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the snapshot was interrupted");
        } finally {
            member.close();
        }
    }

    /** @param received gets each piece that is requested, and then the stream's end */
    private static long checked(Streams.Sender<?> stream, BlockingQueue<Object> received, OutputStream copy)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        MessageDigest digest = DigestUtils.getSha256Digest();
        ByteString last = ByteString.EMPTY;
        long bytes = 0;
        stream.request(1);
        Object next = received.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        while (next instanceof ByteString piece) {
            stream.request(1);
            digest.update(last.asReadOnlyByteBuffer());
            bytes += last.size();
            last = piece;
            last.writeTo(copy);
            next = received.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        if (!(next instanceof WatchEnd.Finished)) {
            throw new IOException("the snapshot failed: "
                    + (next instanceof WatchEnd.Broken broken
                            ? broken.error()
                            : "it took more than " + TIMEOUT.toSeconds() + " s"));
        }
        if (!MessageDigest.isEqual(digest.digest(), last.toByteArray())) {
            throw new IOException("the snapshot of " + bytes + " bytes is not what its hash says");
        }
        return bytes;
    }
}
