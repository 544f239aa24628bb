package io.minos.scenarios.store.nats;

import io.minos.checker.workload.shape.RawBytes;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.PrefixWatch;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.KeyValue;
import io.nats.client.KeyValueOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueWatcher;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import io.nats.client.support.NatsKeyValueUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one server, and the requests on Minos's bucket. It never reconnects, so nothing is sent twice. Each
 * request has the timeout, and throws {@link CallFailedException} if it has no response. Keys are the bucket's.
 */
final class Bucket implements AutoCloseable {
    /** Clients write to this key in order to learn the newest revision. No workload has it. */
    static final String FENCE = "fence";

    private static final String NAME = "minos";
    static final String STREAM = NatsKeyValueUtil.toStreamName(NAME);
    static final String SUBJECTS = NatsKeyValueUtil.toKeyPrefix(NAME);
    static final int NO_MESSAGE = 10037;
    /** The key has another revision, or a write to it is in flight. The leader then proposes nothing. */
    private static final Set<Integer> WRONG_REVISION = Set.of(10071, 10164);
    /** The server that got the request had no subscriber for it, and so did not forward it. */
    static final String NO_RESPONDERS = "503 No Responders";

    interface Request<T> {
        T send() throws IOException, JetStreamApiException, InterruptedException;
    }

    private final Connection connection;
    private final JetStreamOptions options;
    private final JetStreamManagement management;
    private @Nullable KeyValue keyValue;
    private @Nullable ConfirmedReads confirmed;

    /** @param lost runs when the connection has ended */
    Bucket(InetSocketAddress server, Duration timeout, Runnable lost) {
        options = JetStreamOptions.builder().requestTimeout(timeout).build();
        connection = send(
                false,
                () -> Nats.connect(Options.builder()
                        .server("nats://" + NatsSettings.text(server))
                        .noReconnect()
                        .ignoreDiscoveredServers()
                        .connectionTimeout(timeout)
                        .errorListener(new ErrorListener() {})
                        .connectionListener(new LossListener(lost))
                        .build()));
        management = send(false, () -> connection.jetStreamManagement(options));
    }

    /** Returns what the server calls itself. In a user's Compose file, that is not the node's name. */
    String serverName() {
        return connection.getServerInfo().getServerName();
    }

    /** Returns the version that the server reported when the connection was made. */
    NatsVersion version() {
        return new NatsVersion(connection.getServerInfo().getVersion());
    }

    private record LossListener(Runnable lost) implements ConnectionListener {
        @Override
        @SuppressWarnings("deprecation")
        public void connectionEvent(Connection connection, Events event) {
            if (event == Events.DISCONNECTED || event == Events.CLOSED) {
                lost.run();
            }
        }
    }

    /** @param writes whether the request may change a key of a workload */
    static <T> T send(boolean writes, Request<T> request) {
        try {
            return request.send();
        } catch (JetStreamApiException e) {
            boolean conflict = WRONG_REVISION.contains(e.getApiErrorCode());
            throw new CallFailedException(new CallError(
                    conflict ? NatsStore.CONFLICT : "error-" + e.getApiErrorCode(),
                    conflict || !writes,
                    e.getErrorDescription()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallFailedException(new CallError("interrupted", !writes, ""));
        } catch (IOException | IllegalStateException e) {
            throw new CallFailedException(error(String.valueOf(e.getMessage()), writes));
        }
    }

    static CallError error(String message, boolean writes) {
        if (message.contains(NO_RESPONDERS)) {
            return new CallError("no-responders", true, "");
        }
        return new CallError(
                message.toLowerCase(Locale.ROOT).contains("timeout") ? "timeout" : "connection", !writes, message);
    }

    boolean isConnected() {
        return connection.getStatus() == Connection.Status.CONNECTED;
    }

    JetStreamApi api() {
        return new JetStreamApi(connection, options.getRequestTimeout());
    }

    static String configuration(NatsSettings settings) {
        StreamConfiguration usual = KeyValueConfiguration.builder()
                .name(NAME)
                .storageType(StorageType.File)
                .maxHistoryPerKey(settings.history())
                .compression(settings.compresses())
                .build()
                .getBackingConfig();
        return StreamConfiguration.builder(usual)
                .allowDirect(settings.allowsDirectGets())
                .build()
                .toJson();
    }

    /** The first call reads the stream's configuration, by which jnats chooses between direct gets and the leader's. */
    private KeyValue keyValue() {
        if (keyValue == null) {
            keyValue = send(
                    false,
                    () -> connection.keyValue(
                            NAME, KeyValueOptions.builder(options).build()));
        }
        return keyValue;
    }

    /** Sends the request of {@code KeyValue.get}, which would hide a deletion and its revision. */
    Optional<KeyValueEntry> get(String key) {
        keyValue();
        return send(false, () -> {
            try {
                return Optional.of(new KeyValueEntry(management.getLastMessage(STREAM, SUBJECTS + key)));
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() != NO_MESSAGE) {
                    throw e;
                }
                return Optional.empty();
            }
        });
    }

    long put(String key, String value) {
        KeyValue bucket = keyValue();
        return send(true, () -> bucket.put(key, RawBytes.of(value)));
    }

    /** @param revision that the key must have; 0 creates a key that was never written */
    long update(String key, String value, long revision) {
        KeyValue bucket = keyValue();
        return send(true, () -> bucket.update(key, RawBytes.of(value), revision));
    }

    /** Sends the request of {@code KeyValue.delete} or {@code purge}, which would not return its revision. */
    long delete(String key, long revision, boolean purge) {
        return publish(
                true,
                key,
                purge ? NatsKeyValueUtil.getPurgeHeaders() : NatsKeyValueUtil.getDeleteHeaders(),
                PublishOptions.builder().expectedLastSubjectSequence(revision));
    }

    /** Returns a revision that is newer than every write that was acknowledged before the call. */
    long fence() {
        return publish(false, FENCE, new Headers(), PublishOptions.builder());
    }

    /** Returns this connection's confirmation of reads, which keeps what it has learned. */
    ConfirmedReads confirmed(NatsStreams streams) {
        if (confirmed == null) {
            confirmed = new ConfirmedReads(this, () -> !streams.hasOldServer());
        }
        return confirmed;
    }

    /** Returns a new revision at which the key still had the given one, if all servers can compare other keys. */
    long fence(String key, long revision) {
        return publish(
                false,
                FENCE,
                new Headers(),
                PublishOptions.builder()
                        .expectedLastSubjectSequence(revision)
                        .expectedLastSubjectSequenceSubject(SUBJECTS + key));
    }

    private long publish(boolean writes, String key, Headers headers, PublishOptions.Builder expected) {
        return send(
                        writes,
                        () -> management.jetStream().publish(SUBJECTS + key, headers, new byte[0], expected.build()))
                .getSeqno();
    }

    void watch(String keys, long fromRevision, KeyValueWatcher watcher) {
        KeyValue bucket = keyValue();
        send(false, () -> bucket.watch(keys, watcher, fromRevision));
    }

    /** Creates a consumer on a replica that the cluster chooses, as {@code KeyValue.keys} and {@code history} do. */
    Scan scan(List<String> keys, DeliverPolicy policy) {
        PushSubscribeOptions consumer = PushSubscribeOptions.builder().stream(STREAM)
                .ordered(true)
                .configuration(ConsumerConfiguration.builder()
                        .ackPolicy(AckPolicy.None)
                        .deliverPolicy(policy)
                        .filterSubjects(keys.stream().map(SUBJECTS::concat).toList())
                        .build())
                .build();
        return new Scan(send(false, () -> management.jetStream().subscribe(null, consumer)));
    }

    /** Creates a consumer of all keys' entries from this revision on, without their values. */
    Scan follow(long revision) {
        PushSubscribeOptions consumer = PushSubscribeOptions.builder().stream(STREAM)
                .ordered(true)
                .configuration(ConsumerConfiguration.builder()
                        .ackPolicy(AckPolicy.None)
                        .headersOnly(true)
                        .deliverPolicy(DeliverPolicy.ByStartSequence)
                        .startSequence(revision)
                        .build())
                .build();
        return new Scan(send(false, () -> management.jetStream().subscribe(SUBJECTS + ">", consumer)));
    }

    /** The entries of some keys, in the order of their revisions. */
    final class Scan implements AutoCloseable {
        private final JetStreamSubscription subscription;

        private Scan(JetStreamSubscription subscription) {
            this.subscription = subscription;
        }

        ConsumerInfo consumer() {
            return send(false, subscription::getConsumerInfo);
        }

        KeyValueEntry next() {
            return send(
                    false,
                    () -> new KeyValueEntry(Optional.ofNullable(subscription.nextMessage(options.getRequestTimeout()))
                            .orElseThrow(() -> new IOException("timeout while waiting for the next entry"))));
        }

        @Override
        public void close() {
            try {
                subscription.unsubscribe();
            } catch (IllegalStateException closed) {
                // The subscription has ended with the connection.
            }
        }
    }

    /** Returns at once, since the server may not answer. */
    @Override
    public void close() {
        PrefixWatch.inBackground(() -> {
            Waits.unlessInterrupted(() -> connection.close());
        });
    }
}
