package io.minos.scenarios.store.kubernetes;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.store.PrefixWatch;
import io.minos.scenarios.store.support.OutdatedVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A client of one API server. Its reads take turns at the requests that Kubernetes documents as "most recent": a get,
 * which goes to the store, and a list, which the watch cache may answer. A serializable read is "not older than" what
 * this client has seen.
 */
final class ConfigMapStore implements Store {
    private static final List<Long> PAGE_SIZES = List.of(20L, 0L, 100L, 7L);

    private final ApiServer server;
    private final boolean staleReads;
    private final Duration timeout;
    private final Executor threads;
    private final OutdatedVersions outdated = new OutdatedVersions();
    private final AtomicLong newestRevision = new AtomicLong();
    private final AtomicInteger turn = new AtomicInteger();

    /** @param staleReads whether a read of one key accepts any state, which is documented not to be linearizable */
    ConfigMapStore(ApiServer server, boolean staleReads, Duration timeout, Executor threads) {
        this.server = server;
        this.staleReads = staleReads;
        this.timeout = timeout;
        this.threads = threads;
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        return CompletableFuture.supplyAsync(() -> outcome(operation.asked(), deadlineNanos), threads)
                .completeOnTimeout(
                        Outcome.of(new CallError("timeout", operation.readOnly(), "")),
                        timeout.toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    /** After a conflict, the operation begins again with what is there now. */
    private Outcome<Answer> outcome(Action request, long deadlineNanos) {
        while (true) {
            try {
                Answer answer = answer(request);
                newestRevision.accumulateAndGet(answer.facts().revision(), Math::max);
                if (request instanceof Action.OfKey) {
                    answer.told().effects().shown().forEach(kv -> outdated.saw(kv.key(), kv.mod()));
                }
                return Outcome.ok(answer);
            } catch (CallFailedException e) {
                if (!e.error().name().equals(ApiServer.CONFLICT) || System.nanoTime() - deadlineNanos > 0) {
                    return Outcome.of(e.error());
                }
            }
        }
    }

    private Answer answer(Action request) {
        if (request instanceof Action.Read read) {
            return read(read);
        } else if (request instanceof Action.Write write) {
            return at(write(write.key(), write.value()), write);
        } else if (request instanceof Action.Cas cas) {
            return cas(cas, seen(server.get(cas.key())));
        } else if (request instanceof Action.Delete delete) {
            Seen deleted = seen(server.get(delete.key()).filter(server::delete));
            return at(0, new Action.Delete(delete.key(), deleted.missing() ? 0L : 1L, deleted));
        } else if (request instanceof Action.ReadAt read) {
            // The list has the old revision, and so says nothing about the newest.
            ConfigMapList list =
                    server.listOne(read.key(), version(read.revision(), "Exact").build());
            return at(0, new Action.ReadAt(read.key(), read.revision(), read.serializable(), seen(list)));
        } else if (request instanceof Action.Range range) {
            return range(range);
        }
        throw new IllegalArgumentException("Kubernetes does not support " + request.f());
    }

    private Answer cas(Action.Cas cas, Seen seen) {
        boolean holds = Objects.equals(seen.value(), cas.expect());
        OptionalLong sent = holds ? OptionalLong.of(seen.mod()) : outdated.of(cas, seen.mod());
        try {
            if (sent.isPresent()) {
                return at(
                        server.put(cas.key(), cas.value(), sent.getAsLong()),
                        new Action.Cas(cas.key(), cas.expect(), cas.value(), true, null));
            }
        } catch (CallFailedException e) {
            if (holds || !e.error().name().equals(ApiServer.CONFLICT)) {
                throw e;
            }
        }
        return at(0, new Action.Cas(cas.key(), cas.expect(), cas.value(), false, seen));
    }

    private long write(String key, String value) {
        try {
            return server.patch(key, value);
        } catch (CallFailedException e) {
            if (!e.error().name().equals(ApiServer.CONFLICT)) {
                throw e;
            }
            return server.put(key, value, 0);
        }
    }

    private Answer read(Action.Read read) {
        if (!read.serializable() && !staleReads && turn.getAndIncrement() % 2 == 1) {
            return at(0, new Action.Read(read.key(), false, seen(server.get(read.key()))));
        }
        ListOptionsBuilder options = staleReads && !read.serializable()
                ? new ListOptionsBuilder().withResourceVersion("0")
                : freshness(read);
        ConfigMapList list = server.listOne(read.key(), options.build());
        return at(revision(list), new Action.Read(read.key(), read.serializable(), seen(list)));
    }

    private ListOptionsBuilder freshness(Action request) {
        return request.serializable() ? version(newestRevision.get(), "NotOlderThan") : new ListOptionsBuilder();
    }

    private static ListOptionsBuilder version(long revision, String match) {
        return new ListOptionsBuilder()
                .withResourceVersion(Long.toString(revision))
                .withResourceVersionMatch(match);
    }

    /** All pages must show the revision of the first, so the checks compare them all with that. */
    private Answer range(Action.Range range) {
        Long limit = PAGE_SIZES.get(Math.floorMod(turn.getAndIncrement(), PAGE_SIZES.size()));
        ConfigMapList page =
                server.list(range.prefix(), freshness(range).withLimit(limit).build());
        long revision = revision(page);
        List<Kv> kvs = new ArrayList<>();
        while (true) {
            page.getItems().forEach(object -> kvs.add(ConfigMaps.kv(object)));
            String next = page.getMetadata().getContinue();
            if (next == null || next.isEmpty()) {
                return at(revision, new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size()));
            }
            try {
                page = server.list(
                        range.prefix(),
                        new ListOptionsBuilder()
                                .withLimit(limit)
                                .withContinue(next)
                                .build());
            } catch (CallFailedException e) {
                throw new CallFailedException(ofLaterPage(e.error()));
            }
        }
    }

    /** A compaction may overtake a list between its pages, although the range that was asked for names no revision. */
    static CallError ofLaterPage(CallError error) {
        return error.name().equals(ApiServer.COMPACTED)
                ? new CallError("continue-expired", true, error.detail())
                : error;
    }

    static long revision(ConfigMapList list) {
        return Long.parseLong(list.getMetadata().getResourceVersion());
    }

    private static Seen seen(ConfigMapList list) {
        return seen(list.getItems().stream().findFirst());
    }

    private static Seen seen(Optional<ConfigMap> object) {
        return object.map(found -> new Seen(ConfigMaps.kv(found))).orElse(Seen.MISSING);
    }

    private static Answer at(long revision, Action response) {
        return new Answer(response, new Event.Facts(revision, 0, null));
    }

    @Override
    public WatchSpec supported(WatchSpec spec) {
        return new WatchSpec(spec.prefix(), spec.startRevision(), false);
    }

    @Override
    public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
        return PrefixWatch.open(
                name, sink, stream -> new ConfigMapWatch(server, spec.prefix(), stream).open(spec.startRevision()));
    }
}
