package io.minos.scenarios.scenario.etcd.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.scenarios.scenario.generator.Generator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Generates the requests of two kube-apiservers. A write is conditional on the mod revision that was seen last, which
 * may be stale, as it is in an apiserver's watch cache. Each method changes only a fresh copy, so a generator that has
 * been returned never changes.
 */
public final class KubernetesGenerator implements Generator {
    /** The prefix of all objects. */
    public static final String PREFIX = Registry.PREFIX;

    /** An apiserver attaches at most 1,000 objects to one lease. */
    private static final int EVENTS_PER_LEASE = 100;
    /** Real events live for an hour. These must outlive the run, because the check cannot tell when they expire. */
    private static final long EVENT_TTL_SECONDS = 30 * 24 * 3600;

    private static final int PAGE_MAX = 5;
    private static final int REVISIONS_BACK_MAX = 100;
    private static final int FOLLOW_UPS_MAX = 16;
    /** Without writes from a stale cache, only a race would show that a store does not compare revisions. */
    private static final int STALE_ONE_IN = 10;

    /**
     * @param objects the number of names that pods have, and events
     * @param operationsPerCompaction between two rounds of one compactor; 0 if the store must not be compacted
     * @param leases whether events are attached to leases
     */
    public record Settings(int objects, int operationsPerCompaction, boolean leases) {}

    private final Settings settings;
    /** The mod revision of each object that is believed to exist. */
    private Map<String, Long> cache = Map.of();
    /** What the cache had for each object before its last change. */
    private Map<String, Long> staleCache = Map.of();
    /** The requests that responses have called for: next pages, retries after conflicts, and compactions. */
    private List<Operation> followUps = List.of();

    private List<Compactor> compactors = List.of(Compactor.NEW, Compactor.NEW);
    private long drawn;
    private long written;
    private long revision;
    private long lease;
    private int leaseUsesLeft;

    public KubernetesGenerator(Settings settings) {
        this.settings = settings;
    }

    private KubernetesGenerator copy() {
        KubernetesGenerator copy = new KubernetesGenerator(settings);
        copy.cache = cache;
        copy.staleCache = staleCache;
        copy.followUps = followUps;
        copy.compactors = compactors;
        copy.drawn = drawn;
        copy.written = written;
        copy.revision = revision;
        copy.lease = lease;
        copy.leaseUsesLeft = leaseUsesLeft;
        return copy;
    }

    @Override
    public Step next(RandomGenerator random) {
        KubernetesGenerator next = copy();
        return new Step(next.draw(random), next);
    }

    private Operation draw(RandomGenerator random) {
        drawn++;
        int turn = settings.operationsPerCompaction() / compactors.size();
        if (turn > 0 && drawn % turn == 0) {
            return compactors.get((int) (drawn / turn % compactors.size())).claim();
        }
        // Other requests come in between, so that the store changes from one page to the next.
        if (!followUps.isEmpty() && random.nextBoolean()) {
            Operation first = followUps.get(0);
            followUps = List.copyOf(followUps.subList(1, followUps.size()));
            return first;
        }
        int percent = random.nextInt(100);
        String key = Registry.key(settings.objects(), random);
        return Registry.call(
                percent < 60
                        ? write(key, random)
                        : percent < 80 ? KubernetesRequests.get(key) : readCollection(random));
    }

    private Message write(String key, RandomGenerator random) {
        boolean leased = settings.leases() && key.startsWith(Registry.EVENTS);
        if (leased && leaseUsesLeft == 0) {
            leaseUsesLeft = lease == 0 ? 0 : EVENTS_PER_LEASE;
            // kine returns the time to live as the lease's id, so each grant asks for another.
            return LeaseGrantRequest.newBuilder()
                    .setTTL(EVENT_TTL_SECONDS + drawn)
                    .build();
        }
        leaseUsesLeft -= leased ? 1 : 0;
        long attached = leased ? lease : 0;
        long modRevision = (random.nextInt(STALE_ONE_IN) == 0 ? staleCache : cache).getOrDefault(key, 0L);
        int percent = random.nextInt(100);
        if (modRevision == 0 && percent < 20) {
            return KubernetesRequests.update(key, 0, value(), attached); // an update that may create
        } else if (modRevision == 0 || percent < 5) {
            return KubernetesRequests.create(key, value(), attached);
        }
        return percent < 25 && !key.startsWith(Registry.HEARTBEATS)
                ? KubernetesRequests.delete(key, modRevision)
                : KubernetesRequests.update(key, modRevision, value(), attached);
    }

    private String value() {
        return "v" + written++;
    }

    private Message readCollection(RandomGenerator random) {
        String prefix = Registry.collection(random);
        return switch (random.nextInt(10)) {
            case 0 -> KubernetesRequests.count(prefix);
            case 1 -> KubernetesRequests.keys(prefix);
            case 2 -> KubernetesRequests.get(prefix); // GetCurrentResourceVersion, which wants only the header
            case 3, 4 ->
                KubernetesRequests.list(
                        prefix,
                        prefix,
                        random.nextInt(PAGE_MAX + 1),
                        Math.max(0, revision - random.nextInt(REVISIONS_BACK_MAX))); // resourceVersionMatch=Exact
            default -> KubernetesRequests.list(prefix, prefix, random.nextInt(PAGE_MAX + 1), 0);
        };
    }

    @Override
    public boolean claims(Operation operation) {
        return operation.asked().firstKey().equals(KubernetesRequests.COMPACT_REV_KEY);
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        KubernetesGenerator next = copy();
        if (operation.asked() instanceof ApiCall call) {
            outcome.success().ifPresent(answer -> next.answered(call, answer));
            if (Registry.wasCompacted(outcome) && call.request().has("range_end")) {
                next.follow(Registry.firstPage(call));
            }
        }
        return next;
    }

    private void answered(ApiCall call, Answer answer) {
        revision = Math.max(revision, answer.facts().revision());
        if (call.space().equals(KubernetesRequests.COMPACT_REV_KEY)) {
            claimed(call, answer);
        } else if (call.f().equals(ApiCall.LEASE_GRANT)) {
            lease = Registry.response(answer).path("ID").asLong();
            leaseUsesLeft = EVENTS_PER_LEASE;
        } else if (call.f().equals(ApiCall.TXN)) {
            wrote(call.request(), answer);
        } else if (call.request().has("range_end")) {
            Registry.nextPage(answer).ifPresent(this::follow);
        } else {
            remember(
                    call.request().path("key").asText(),
                    Registry.response(answer).at("/kvs/0/mod_revision").asLong());
        }
    }

    private void claimed(ApiCall claim, Answer answer) {
        for (int i = 0; i < compactors.size(); i++) {
            Compactor compactor = compactors.get(i);
            if (compactor.hasSent(claim)) {
                compactor.compaction(answer).ifPresent(this::follow);
                List<Compactor> changed = new ArrayList<>(compactors);
                changed.set(i, compactor.after(answer));
                compactors = changed;
                return;
            }
        }
    }

    /** After a conflict, GuaranteedUpdate and conditionalDelete try again with the object that the transaction read. */
    private void wrote(JsonNode txn, Answer answer) {
        String key = txn.at("/compare/0/key").asText();
        JsonNode put = txn.at("/success/0/request_put");
        if (Registry.response(answer).path("succeeded").asBoolean()) {
            remember(key, put.isMissingNode() ? 0 : answer.facts().revision());
        } else if (!txn.has("failure")) {
            follow(Registry.call(KubernetesRequests.get(key)));
        } else {
            long current = Registry.readOnFailure(answer).path("mod_revision").asLong();
            remember(key, current);
            if (current > 0) {
                follow(Registry.call(
                        put.isMissingNode()
                                ? KubernetesRequests.delete(key, current)
                                : KubernetesRequests.update(
                                        key, current, value(), put.path("lease").asLong())));
            }
        }
    }

    private void remember(String key, long modRevision) {
        if (cache.getOrDefault(key, 0L) != modRevision) {
            staleCache = with(staleCache, key, cache.getOrDefault(key, 0L));
            cache = with(cache, key, modRevision);
        }
    }

    private static Map<String, Long> with(Map<String, Long> revisions, String key, long modRevision) {
        Map<String, Long> changed = new TreeMap<>(revisions);
        changed.put(key, modRevision);
        return changed;
    }

    private void follow(Operation operation) {
        if (followUps.size() < FOLLOW_UPS_MAX || !(operation.asked() instanceof ApiCall)) {
            List<Operation> longer = new ArrayList<>(followUps);
            longer.add(operation);
            followUps = longer;
        }
    }
}
