package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The streams of one cluster, and the configuration that each should have. A stream is created when it is first needed,
 * and only once, so that a cluster which loses it is seen to. Thread-safe.
 */
final class NatsStreams {
    static final String QUEUES = "queues";
    /** No workload uses this stream, so operators may remove all of it. */
    static final String SCRATCH = "scratch";

    private static final String REPLICAS = "num_replicas";
    private static final int REPLICAS_MAX = 5;
    /** A stream that is opened with this limit gets blocks of 32 kB (stream.go, autoTuneFileStorageBlockSize). */
    private static final int SMALL_BYTES = 120_000;

    private final NatsSettings settings;
    private final int replicas;
    private final Map<String, ObjectNode> created = new ConcurrentSkipListMap<>();
    private volatile String bucketGroup = "";
    private volatile boolean bucketIsLimited;
    private volatile boolean hasOldServer;
    private final Set<String> scaled = new ConcurrentSkipListSet<>();

    NatsStreams(NatsSettings settings, int nodes) {
        this.settings = settings;
        replicas = Math.min(nodes, REPLICAS_MAX);
        bucketIsLimited = settings.hasSmallBlocks();
    }

    NatsSettings settings() {
        return settings;
    }

    int replicas() {
        return replicas;
    }

    /** Takes note of a server's version. Any server may come to lead, so the oldest decides. */
    void observe(NatsVersion version) {
        if (!version.comparesOtherKeys()) {
            hasOldServer = true;
        }
    }

    /** Returns whether some server has reported a version before 2.11. */
    boolean hasOldServer() {
        return hasOldServer;
    }

    /** Returns the streams that may lack replicas. The caller removes those that have them all again. */
    Set<String> scaled() {
        return scaled;
    }

    /** Only the scratch stream goes down to one replica, since a work queue takes half a minute to grow from there. */
    void scale(JetStreamApi api, int count) {
        for (String stream : count < replicas ? created.keySet() : scaled) {
            scaled.add(stream);
            update(api, stream, Map.of(REPLICAS, count < replicas && stream.equals(SCRATCH) ? 1 : count));
        }
    }

    /** Returns the name of the bucket's Raft group, which stays as long as it has two replicas. */
    String bucketGroup() {
        return bucketGroup;
    }

    void create(JetStreamApi api, String stream) {
        if (!created.containsKey(stream)) {
            ObjectNode configuration = initial(stream).put(REPLICAS, replicas);
            JsonNode info = api.call("STREAM.CREATE." + stream, configuration);
            if (stream.equals(Bucket.STREAM)) {
                bucketGroup = info.at("/cluster/raft_group").asText();
            }
            created.putIfAbsent(stream, configuration);
        }
        if (bucketIsLimited) {
            update(api, Bucket.STREAM, Map.of("max_bytes", -1));
            bucketIsLimited = false;
        }
    }

    /** Later updates repeat the change even if it fails, so none undoes another. */
    synchronized void update(JetStreamApi api, String stream, Map<String, ?> change) {
        ObjectNode configuration = Objects.requireNonNull(created.get(stream));
        change.forEach(configuration::putPOJO);
        api.call("STREAM.UPDATE." + stream, configuration);
    }

    private ObjectNode initial(String stream) {
        if (stream.equals(Bucket.STREAM)) {
            var bucket =
                    (ObjectNode) Bucket.send(false, () -> JetStreamApi.JSON.readTree(Bucket.configuration(settings)));
            return settings.hasSmallBlocks() ? bucket.put("max_bytes", SMALL_BYTES) : bucket;
        }
        ObjectNode other =
                JetStreamApi.JSON.createObjectNode().put("name", stream).put("storage", "file");
        other.putArray("subjects").add(stream + ".>");
        return stream.equals(QUEUES) ? other.put("retention", "workqueue") : other.put("max_bytes", SMALL_BYTES);
    }
}
