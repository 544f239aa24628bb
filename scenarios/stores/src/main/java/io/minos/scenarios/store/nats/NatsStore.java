package io.minos.scenarios.store.nats;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.store.PrefixWatch;
import io.minos.scenarios.store.support.OutdatedVersions;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueWatcher;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client of one server. The caller's thread waits for the response.
 *
 * <p>NATS orders writes, and lets any get be stale. A linearizable read is therefore a get and then a write to another
 * key, which succeeds only if the revision that was read is still the key's last. A refusal proves nothing, since the
 * leader also refuses while any write to the key is in flight, so the operation begins again.
 */
final class NatsStore implements Store {
    static final String CONFLICT = "conflict";

    private static final long RETRY_MILLIS = 3;
    /** The cluster places a consumer on a random replica of at most five. */
    private static final int PLACEMENTS_MAX = 30;

    private final String node;
    private final InetSocketAddress server;
    private final NatsStreams streams;
    private final NatsSettings settings;
    private final Duration timeout;
    private final OutdatedVersions outdated = new OutdatedVersions();
    private volatile @Nullable Bucket connected;

    NatsStore(String node, InetSocketAddress server, NatsStreams streams, Duration timeout) {
        this.node = node;
        this.server = server;
        this.streams = streams;
        this.settings = streams.settings();
        this.timeout = timeout;
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Deadline deadline = Deadline.after(timeout);
        while (true) {
            try {
                return CompletableFuture.completedFuture(Outcome.ok(answer(bucket(), operation.asked())));
            } catch (CallFailedException e) {
                if (!e.error().name().equals(CONFLICT) || deadline.hasPassed()) {
                    return CompletableFuture.completedFuture(Outcome.of(e.error()));
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private Bucket bucket() {
        Bucket bucket = connected;
        if (bucket == null || !bucket.isConnected()) {
            disconnect();
            bucket = new Bucket(server, timeout, () -> {});
            streams.observe(bucket.version());
            connected = bucket;
        }
        return bucket;
    }

    private Answer answer(Bucket bucket, Action request) {
        if (request instanceof Action.Write write) {
            return at(bucket.put(NatsKeys.encode(write.key()), write.value()), write);
        } else if (request instanceof Action.OfKey ofKey) {
            return afterGet(bucket, ofKey);
        } else if (request instanceof Action.Range range) {
            return range.serializable() ? ownRange(bucket, range) : range(bucket, range);
        } else if (request instanceof Action.ReadAt read) {
            return history(bucket, read);
        } else if (request instanceof CustomAction custom) {
            streams.create(bucket.api(), NatsStreams.QUEUES);
            return new Answer(new WorkQueues(bucket.api()).answer(custom));
        }
        throw new IllegalArgumentException("NATS does not support " + request.f());
    }

    private Answer afterGet(Bucket bucket, Action.OfKey request) {
        String key = NatsKeys.encode(request.key());
        Optional<KeyValueEntry> last = bucket.get(key);
        long revision = last.map(KeyValueEntry::getRevision).orElse(0L);
        Seen seen = seen(last);
        outdated.saw(request.key(), revision);
        if (request instanceof Action.Cas cas) {
            return cas(bucket, key, cas, seen, revision);
        } else if (request instanceof Action.Delete) {
            return at(
                    seen.missing()
                            ? bucket.confirmed(streams).fence(key, revision)
                            : bucket.delete(key, revision, settings.deletesByPurge()),
                    new Action.Delete(request.key(), seen.missing() ? 0L : 1L, seen));
        }
        boolean fenced = !request.serializable() && settings.fencesReads();
        return at(
                fenced ? bucket.confirmed(streams).fence(key, revision) : 0,
                new Action.Read(request.key(), request.serializable(), seen));
    }

    private Answer cas(Bucket bucket, String key, Action.Cas cas, Seen seen, long revision) {
        boolean holds = Objects.equals(seen.value(), cas.expect());
        OptionalLong sent = holds ? OptionalLong.of(revision) : outdated.of(cas, revision);
        try {
            if (sent.isPresent()) {
                return at(
                        bucket.update(key, cas.value(), sent.getAsLong()),
                        new Action.Cas(cas.key(), cas.expect(), cas.value(), true, null));
            }
        } catch (CallFailedException e) {
            if (holds || !e.error().name().equals(CONFLICT)) {
                throw e;
            }
        }
        return at(
                bucket.confirmed(streams).fence(key, revision),
                new Action.Cas(cas.key(), cas.expect(), cas.value(), false, seen));
    }

    private static Seen seen(Optional<KeyValueEntry> entry) {
        return entry.filter(NatsKeys::isPut)
                .map(put -> new Seen(NatsKeys.kv(put)))
                .orElse(Seen.MISSING);
    }

    private static Answer at(long revision, Action response) {
        return new Answer(response, new Event.Facts(revision, 0, null));
    }

    /**
     * Ranges are read of sets, whose keys are written once, and after the load. If a late write replaces an entry
     * before the consumer has sent it, the second fence brings the new one.
     */
    private Answer range(Bucket bucket, Action.Range request) {
        List<KeyValueEntry> entries = new ArrayList<>();
        // Early releases of 2.10 refuse the last entries of several filters.
        DeliverPolicy policy = streams.hasOldServer() ? DeliverPolicy.All : DeliverPolicy.LastPerSubject;
        try (Bucket.Scan scan = bucket.scan(List.of(NatsKeys.below(request.prefix()), Bucket.FENCE), policy)) {
            readThroughFence(bucket, scan, entries);
            return range(request, entries, readThroughFence(bucket, scan, entries));
        }
    }

    /** Adds entries until the consumer has passed a new fence, and returns the revision that it has reached. */
    private static long readThroughFence(Bucket bucket, Bucket.Scan scan, List<KeyValueEntry> entries) {
        long fence = bucket.fence();
        while (true) {
            KeyValueEntry entry = scan.next();
            if (!entry.getKey().equals(Bucket.FENCE)) {
                entries.add(entry);
            }
            if (entry.getRevision() >= fence) {
                return entry.getRevision();
            }
        }
    }

    /** Reads this node's replica as it is, by creating consumers until one is placed there. */
    private Answer ownRange(Bucket bucket, Action.Range request) {
        for (int placement = 1; ; placement++) {
            try (Bucket.Scan scan =
                    bucket.scan(List.of(NatsKeys.below(request.prefix())), DeliverPolicy.LastPerSubject)) {
                ConsumerInfo consumer = scan.consumer();
                String host = Optional.ofNullable(consumer.getClusterInfo())
                        .map(ClusterInfo::getLeader)
                        .filter(name -> !name.equals(bucket.serverName()))
                        .orElse(node);
                if (host.equals(node) || placement == PLACEMENTS_MAX) {
                    List<KeyValueEntry> entries = Stream.generate(scan::next)
                            .limit(consumer.getCalculatedPending())
                            .toList();
                    return range(
                                    request,
                                    entries,
                                    entries.stream()
                                            .mapToLong(KeyValueEntry::getRevision)
                                            .max()
                                            .orElse(0))
                            .from(host);
                }
            }
        }
    }

    private static Answer range(Action.Range request, List<KeyValueEntry> entries, long revision) {
        Map<String, KeyValueEntry> last = new TreeMap<>();
        entries.forEach(entry -> last.put(NatsKeys.decode(entry.getKey()), entry));
        List<Kv> kvs =
                last.values().stream().filter(NatsKeys::isPut).map(NatsKeys::kv).toList();
        return at(revision, new Action.Range(request.prefix(), request.serializable(), kvs, kvs.size()));
    }

    /** Finds the key's value at an old revision in its history. The fence confirms that the scan has the last entry. */
    private Answer history(Bucket bucket, Action.ReadAt request) {
        String key = NatsKeys.encode(request.key());
        List<KeyValueEntry> entries = new ArrayList<>();
        try (Bucket.Scan scan = bucket.scan(List.of(key, Bucket.FENCE), DeliverPolicy.All)) {
            readThroughFence(bucket, scan, entries);
        }
        long revision = bucket.confirmed(streams)
                .fence(
                        key,
                        entries.isEmpty() ? 0 : entries.get(entries.size() - 1).getRevision());
        List<Long> revisions = entries.stream().map(KeyValueEntry::getRevision).toList();
        if (request.revision() > revision || !covers(revisions, settings.guaranteedHistory(), request.revision())) {
            throw new CallFailedException(new CallError("not-in-history", true, ""));
        }
        Optional<KeyValueEntry> then = entries.stream()
                .filter(entry -> entry.getRevision() <= request.revision())
                .reduce((older, newer) -> newer);
        return at(revision, new Action.ReadAt(request.key(), request.revision(), request.serializable(), seen(then)));
    }

    /**
     * Returns whether the scanned revisions of a key show its state at this revision. Only the last ones, which the
     * bucket still keeps, are sure to be complete: an older entry may have been removed just ahead of the consumer.
     */
    static boolean covers(List<Long> scanned, int history, long revision) {
        return scanned.size() < history || scanned.get(scanned.size() - history) <= revision;
    }

    @Override
    public WatchSpec supported(WatchSpec spec) {
        return new WatchSpec(spec.prefix(), spec.startRevision(), false);
    }

    @Override
    public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
        return PrefixWatch.open(name, sink, watch -> {
            var bucket = new Bucket(server, timeout, () -> watch.broken(new CallError("connection", false, "")));
            watch.afterEnd(bucket::close);
            long now = spec.startRevision() == 0 ? bucket.fence() : 0;
            var created = new CompletableFuture<Boolean>();
            watch.afterEnd(() -> created.complete(false));
            bucket.watch(
                    NatsKeys.below(spec.prefix()), Math.max(now + 1, spec.startRevision()), new Events(watch, created));
            watch.created(now);
            created.complete(true);
        });
    }

    /** @param created completes when the watch's first response is recorded, which its events must follow */
    private record Events(PrefixWatch stream, CompletableFuture<Boolean> created) implements KeyValueWatcher {
        @Override
        public void watch(KeyValueEntry entry) {
            created.join();
            stream.events(List.of(new WatchStream.WatchEvent(!NatsKeys.isPut(entry), NatsKeys.kv(entry), null)));
        }

        @Override
        public void endOfData() {
            // The end of the initial entries has no revision to check.
        }
    }

    @Override
    public boolean abort() {
        Bucket bucket = connected;
        if (bucket != null) {
            bucket.close();
        }
        return bucket != null;
    }

    @Override
    public void disconnect() {
        Bucket bucket = connected;
        connected = null;
        if (bucket != null) {
            bucket.close();
        }
    }
}
