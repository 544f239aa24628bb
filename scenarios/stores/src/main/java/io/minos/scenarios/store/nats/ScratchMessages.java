package io.minos.scenarios.store.nats;

import io.minos.client.CallFailedException;
import io.minos.nemesis.threads.Deadline;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Writes messages that no workload reads, and has the cluster remove them. Those in the bucket share their blocks with
 * the workloads' messages, so the checks see a removal that takes too much. Removals that would take a whole stream
 * go to a stream of their own.
 */
record ScratchMessages(JetStreamApi api, NatsStreams streams) {
    private static final String PURGED = Bucket.SUBJECTS + "purged.";
    private static final String EXPIRING = Bucket.SUBJECTS + "expiring.";
    private static final String OWN = NatsStreams.SCRATCH + ".";
    /** Together they fill several small blocks. */
    private static final int MESSAGES = 16;

    private static final int MESSAGE_BYTES = 6_000;
    private static final int SUBJECTS = 4;
    private static final Duration EXPIRED_WITHIN = Duration.ofSeconds(4);
    /** Long enough that some messages expire while a node is down. */
    private static final Duration AGE_MAX = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 100;

    String purge(long keep) throws IOException {
        write(PURGED, new Headers());
        // A scan waits for the last fence.
        long purged = purge(Bucket.STREAM, Map.of("filter", Bucket.SUBJECTS + Bucket.FENCE, "keep", Math.max(1, keep)))
                + purge(Bucket.STREAM, Map.of("filter", PURGED + ">"));
        if (purged == 0 || remain(PURGED)) {
            throw new IOException("the purge succeeded, but did not remove its messages");
        }
        return purged + " messages were purged from the bucket"
                + inOwnStream(last -> {
                    api.call("STREAM.MSG.DELETE." + NatsStreams.SCRATCH, Map.of("seq", last - 1));
                    purge(NatsStreams.SCRATCH, Map.of("seq", last - MESSAGES / 2));
                    purge(NatsStreams.SCRATCH, Map.of("keep", SUBJECTS));
                    purge(NatsStreams.SCRATCH, Map.of());
                });
    }

    private long purge(String stream, Map<String, ?> which) {
        return api.call("STREAM.PURGE." + stream, which).path("purged").asLong();
    }

    String expire() throws IOException {
        streams.update(api, Bucket.STREAM, Map.of("allow_msg_ttl", true));
        write(EXPIRING, new Headers().put("Nats-TTL", "1s"));
        Deadline deadline = Deadline.after(EXPIRED_WITHIN);
        String note = inOwnStream(last -> {
            streams.update(api, NatsStreams.SCRATCH, Map.of("max_msgs_per_subject", 2, "max_msgs", MESSAGES / 2));
            streams.update(
                    api,
                    NatsStreams.SCRATCH,
                    Map.of("max_msgs_per_subject", -1, "max_msgs", -1, "max_age", AGE_MAX.toNanos()));
        });
        while (remain(EXPIRING)) {
            if (deadline.hasPassed() || !Deadline.pause(POLL_MILLIS)) {
                throw new IOException("messages with a TTL of 1 s remain after " + EXPIRED_WITHIN.toSeconds() + " s");
            }
        }
        return "messages with a TTL of 1 s have left the bucket" + note;
    }

    /** That stream has another leader, and needs all nodes to be created, so a failure there is only noted. */
    private String inOwnStream(LongConsumer removal) {
        try {
            streams.create(api, NatsStreams.SCRATCH);
            removal.accept(write(OWN, new Headers()));
            write(OWN, new Headers());
            return "";
        } catch (CallFailedException e) {
            return "; the stream " + NatsStreams.SCRATCH + " failed: " + e.error();
        }
    }

    /** Returns the last sequence number. */
    private long write(String prefix, Headers headers) {
        Deadline deadline = Deadline.after(api.timeout());
        long last = 0;
        for (int i = 0; i < MESSAGES && !deadline.hasPassed(); i++) {
            last = api.publish(prefix + i % SUBJECTS, headers, new byte[MESSAGE_BYTES]);
        }
        return last;
    }

    private boolean remain(String prefix) {
        return !api.call("STREAM.INFO." + Bucket.STREAM, Map.of("subjects_filter", prefix + ">"))
                .at("/state/subjects")
                .isEmpty();
    }
}
