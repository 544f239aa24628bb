package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.client.CallFailedException;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.members.VerifiedActions;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** What operators do to JetStream. No action removes a message that a workload may still read. */
record NatsOperator(Function<String, InetSocketAddress> addresses, Supplier<NatsStreams> streams)
        implements VerifiedActions {
    static final Set<OperatorAction> ACTIONS = Set.of(
            OperatorAction.TRANSFER_LEADER,
            OperatorAction.SNAPSHOT,
            OperatorAction.COMPACT,
            OperatorAction.EXPIRE,
            OperatorAction.DROP_REPLICA,
            OperatorAction.ADD_REPLICA);

    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(2);
    private static final Duration SCALED_WITHIN = Duration.ofSeconds(6);
    private static final Duration CURRENT_WITHIN = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 50;

    @Override
    public String performAndVerify(OperatorActions.Request request) throws IOException {
        try (var bucket = new Bucket(addresses.apply(request.via()), RESPONSE_WITHIN, () -> {})) {
            JetStreamApi api = bucket.api();
            return switch (request.action()) {
                case TRANSFER_LEADER -> stepDown(api, serverName(request.node()));
                case SNAPSHOT -> "the bucket's backup has " + api.backUp(Bucket.STREAM) + " bytes";
                case COMPACT -> new ScratchMessages(api, streams.get()).purge(request.keep());
                case EXPIRE -> new ScratchMessages(api, streams.get()).expire();
                case DROP_REPLICA -> dropReplica(api, serverName(request.node()));
                case ADD_REPLICA -> restoreReplicas(api);
                default ->
                    throw new IOException(
                            "NATS has no operator action " + request.action().text());
            };
        } catch (CallFailedException e) {
            throw new IOException(request.action().text() + " failed at " + request.via() + ": " + e.error(), e);
        }
    }

    private String serverName(String node) {
        try (var bucket = new Bucket(addresses.apply(node), RESPONSE_WITHIN, () -> {})) {
            return bucket.serverName();
        } catch (CallFailedException down) {
            return node; // That is its name if Minos has configured it.
        }
    }

    private static String stepDown(JetStreamApi api, String next) {
        api.call("STREAM.LEADER.STEPDOWN." + Bucket.STREAM, Map.of("placement", Map.of("preferred", next)));
        return "the leader stepped down";
    }

    /** The cluster chooses which replica goes. If that was another node's, the target's replica then moves there. */
    private String dropReplica(JetStreamApi api, String node) throws IOException {
        Set<String> before = await(api, Bucket.STREAM, CURRENT_WITHIN, nodes -> !nodes.isEmpty());
        if (before.size() < 3 || !before.contains(node)) {
            throw new IOException("the bucket needs three or more replicas, one of them on " + node);
        }
        int fewer = before.size() - 1;
        if (api.info(Bucket.STREAM).at("/cluster/leader").asText().equals(node)) {
            // The removal of a leader would cost an election timeout.
            stepDown(
                    api,
                    before.stream()
                            .filter(other -> !other.equals(node))
                            .findFirst()
                            .orElseThrow());
        }
        streams.get().scale(api, fewer);
        Set<String> after = await(api, Bucket.STREAM, SCALED_WITHIN, nodes -> nodes.size() == fewer);
        if (after.contains(node)) {
            api.call("STREAM.PEER.REMOVE." + Bucket.STREAM, Map.of("peer", node));
            after = await(api, Bucket.STREAM, SCALED_WITHIN, nodes -> nodes.size() == fewer && !nodes.contains(node));
        }
        return "the bucket's replicas were " + before + " and are " + after;
    }

    private String restoreReplicas(JetStreamApi api) throws IOException {
        int all = streams.get().replicas();
        streams.get().scale(api, all);
        for (String stream : streams.get().scaled()) {
            await(api, stream, SCALED_WITHIN, nodes -> nodes.size() == all);
            streams.get().scaled().remove(stream);
        }
        return "every stream has " + all + " replicas";
    }

    private static Set<String> await(JetStreamApi api, String stream, Duration within, Predicate<Set<String>> wanted)
            throws IOException {
        Deadline deadline = Deadline.after(within);
        // A request is lost while the stream changes its leader.
        var hasty = new JetStreamApi(api.connection(), RESPONSE_WITHIN.dividedBy(4));
        String problem;
        do {
            try {
                Set<String> nodes = currentReplicas(hasty, stream);
                if (wanted.test(nodes)) {
                    return nodes;
                }
                problem = nodes.isEmpty() ? "one is still catching up" : "they are " + nodes;
            } catch (CallFailedException e) {
                problem = e.error().toString();
            }
        } while (!deadline.hasPassed() && Deadline.pause(POLL_MILLIS));
        throw new IOException("the replicas of " + stream + " did not settle: " + problem);
    }

    /** Returns the nodes with a replica, or none while the stream has no leader, is being moved, or a replica lags. */
    private static Set<String> currentReplicas(JetStreamApi api, String stream) {
        JsonNode cluster = api.info(stream).path("cluster");
        JsonNode followers = cluster.path("replicas");
        if (!cluster.has("leader")
                || cluster.has("desired")
                || !followers
                        .valueStream()
                        .allMatch(follower -> follower.path("current").asBoolean())) {
            return Set.of();
        }
        Set<String> nodes = new TreeSet<>(followers.findValuesAsText("name"));
        nodes.add(cluster.path("leader").asText());
        return nodes;
    }
}
