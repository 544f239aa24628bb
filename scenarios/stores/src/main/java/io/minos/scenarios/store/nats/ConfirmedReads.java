package io.minos.scenarios.store.nats;

import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.nats.client.api.KeyValueEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms on one connection that a key still has the revision that a get has returned. Not thread-safe.
 *
 * <p>A current server does that itself, in a conditional fence. NATS 2.10 only orders the writes, so there the client
 * follows the whole stream up to a plain fence. It skips a revision if the bucket has dropped that for a later write of
 * the same key. That write precedes the next fence, so what the client knows is exact once it has reached a fence
 * without skipping anything since it wrote it.
 */
final class ConfirmedReads {
    private final Bucket bucket;
    private final BooleanSupplier serversCompare;
    private final Map<String, Long> revisions = new HashMap<>();
    private Bucket.@Nullable Scan stream;
    private long reached;

    /** @param serversCompare whether every server {@linkplain NatsVersion#comparesOtherKeys compares other keys} */
    ConfirmedReads(Bucket bucket, BooleanSupplier serversCompare) {
        this.bucket = bucket;
        this.serversCompare = serversCompare;
    }

    /** Returns a new revision at which the key still had the given one, or fails with a conflict. */
    long fence(String key, long revision) {
        if (serversCompare.getAsBoolean()) {
            return bucket.fence(key, revision);
        }
        long fence = bucket.fence();
        if (!followsWithoutGap(fence) || revisions.getOrDefault(key, 0L) != revision) {
            throw new CallFailedException(new CallError(NatsStore.CONFLICT, true, "the revision was not confirmed"));
        }
        return fence;
    }

    private boolean followsWithoutGap(long fence) {
        Bucket.Scan scan = stream != null ? stream : bucket.follow(reached + 1);
        stream = scan;
        boolean isComplete = reached < fence;
        try {
            while (reached < fence) {
                KeyValueEntry entry = scan.next();
                isComplete &= entry.getRevision() == reached + 1;
                reached = entry.getRevision();
                revisions.put(entry.getKey(), reached);
            }
        } catch (CallFailedException e) { // The consumer's replica may be down, so the next call makes another.
            stream = null;
            scan.close();
            throw e;
        }
        return isComplete;
    }
}
