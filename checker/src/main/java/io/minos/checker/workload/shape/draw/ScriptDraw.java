package io.minos.checker.workload.shape.draw;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LeaseAction.Grant;
import io.minos.checker.history.LeaseAction.KeepAlive;
import io.minos.checker.history.LeaseAction.Revoke;
import io.minos.checker.history.LockAction;
import io.minos.checker.workload.Magnitudes;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Draws the relations between requests that no well-behaved client of a workload has. For one load and one thread. */
public final class ScriptDraw {
    /** Below a workload's prefix, the keys whose leases outlast the run. */
    public static final String OUTLASTING = "long/";
    /** etcd's limit. In nanoseconds it still fits 64 bits. */
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;
    /** A shorter lease gets no key, which might vanish while the final states of the nodes are compared. */
    private static final long OUTLASTING_SECONDS = 1 << 15;
    /** Each overflows 16 or 32 bits, with or without a sign, as seconds or as milliseconds. */
    private static final List<Long> EDGE_TTLS = List.of(
            1L << 15, 1L << 31, (1L << 31) / 1_000 + 1, 1L << 32, 1L << 16, TTL_SECONDS_MAX, (1L << 32) / 1_000 + 1);
    /** Of leases and values. It lies above those of the generators. */
    private static final long FIRST_ID = 800_000_000;

    private static final int PAUSE_SECONDS_MAX = 30;
    /** A contender's key has a slash and its lease after the name of the lock. */
    private static final int CONTENDER_BYTES = 9;

    private static final int SIMILAR_PAIRS = 6;
    private static final int WRITES_PER_KEY = 20;

    private final Shapes shapes;
    private final RandomGenerator random;
    private final ShapeDraw names;
    private long nextId = FIRST_ID;
    private int locks;
    private int ttls;
    private int lists;
    private int writes;

    public ScriptDraw(Shapes shapes, RandomGenerator random) {
        this.shapes = shapes;
        this.random = random;
        names = new ShapeDraw(new Shapes(shapes.kinds(), 0, Math.max(0, shapes.keyBytes() - CONTENDER_BYTES)), random);
        ttls = random.nextInt(EDGE_TTLS.size());
    }

    /** Returns whether a script made this lease. Its requests follow each other, and show nothing about races. */
    public static boolean isScripted(long lease) {
        return lease / FIRST_ID == 1;
    }

    /** Returns the next round of scripts for the workload {@code lease}. */
    public List<RequestScript> ofLeases(String prefix, long ttl) {
        List<RequestScript> round = new ArrayList<>(endedLeases(
                ttl, lease -> put(lease, prefix + lease + "/0"), lease -> List.of(put(lease, prefix + lease + "/1"))));
        for (int i = 0; i < 3 && shapes.has(Shape.LONG_LEASES); i++) {
            round.add(longLease(ttl, lease -> List.of(put(lease, prefix + OUTLASTING + lease))));
        }
        if (shapes.has(Shape.PREFIXES)) {
            ShapedPrefix listed = ShapedPrefix.below(prefix, shapes);
            long lease = nextId++;
            round.add(new RequestScript(List.of(
                    new Grant(lease, ttl),
                    put(lease, listed.text() + lists),
                    put(lease, listed.lookalike(lists) + lists),
                    new Action.Range(listed.text()),
                    new Revoke(lease))));
            lists++;
        }
        return round;
    }

    /** Returns the next round of scripts for the workload {@code lock}. */
    public List<RequestScript> ofLocks(String prefix, long ttl) {
        List<RequestScript> round = new ArrayList<>();
        if (shapes.has(Shape.LOCK_MOVES)) round.addAll(List.of(movingLock(prefix, ttl), similarLocks(prefix, ttl)));
        round.addAll(endedLeases(
                ttl,
                lease -> lock(lease, prefix + lease),
                lease -> List.of(unlock(lease, prefix + lease), lock(lease, prefix + "b" + lease))));
        if (shapes.has(Shape.LONG_LEASES)) round.add(longLease(ttl, lease -> List.of()));
        return round;
    }

    /**
     * Returns writes of a register that a watch of the {@link ShapedPrefix} must deliver, and of one that it must not.
     */
    public List<RequestScript> ofWatches(ShapedPrefix watched) {
        int key = writes++ / WRITES_PER_KEY;
        return List.of(new RequestScript(List.of(
                new Action.Write(watched.text() + key, "v" + nextId++),
                new Action.Write(
                        watched.lookalike(writes) + key / watched.lookalikes().size(), "v" + nextId++))));
    }

    /** One lease is revoked and one expires. Each then gets every request, in any order. */
    private List<RequestScript> endedLeases(long ttl, LongFunction<Action> use, LongFunction<List<Action>> lateUses) {
        if (!shapes.has(Shape.ENDED_LEASES)) return List.of();
        return Stream.of(false, true)
                .map(isRevoked -> {
                    long lease = nextId++;
                    List<Action> late = new ArrayList<>(List.of(new KeepAlive(lease), new Revoke(lease)));
                    late.addAll(lateUses.apply(lease));
                    Collections.shuffle(late, new Random(random.nextLong()));
                    if (isRevoked) late.add(0, new Revoke(lease));
                    return new RequestScript(
                            List.of(new Grant(lease, ttl), use.apply(lease)),
                            Duration.ofSeconds(isRevoked ? 0 : ttl + 1),
                            late);
                })
                .toList();
    }

    private RequestScript longLease(long ttlMin, LongFunction<List<Action>> uses) {
        long lease = nextId++;
        long ttl = random.nextInt(3) > 0
                ? EDGE_TTLS.get(ttls++ % EDGE_TTLS.size())
                : ttlMin + Magnitudes.upTo(TTL_SECONDS_MAX - ttlMin, random);
        List<Action> first = new ArrayList<>(List.of(new Grant(lease, ttl)));
        if (ttl >= OUTLASTING_SECONDS) first.addAll(uses.apply(lease));
        // A renewal computes the deadline anew, and may be the only place where it overflows.
        if (random.nextBoolean()) first.add(new KeepAlive(lease));
        return new RequestScript(
                first,
                Duration.ofSeconds(Magnitudes.upTo(Math.min(ttl / 2, PAUSE_SECONDS_MAX), random)),
                List.of(new Revoke(lease)));
    }

    /**
     * A lock goes from one lease to another and back, and neither the unlock nor the end of the other lease may free
     * it. No holder asks for its own lock, since stores differ in whether locks are reentrant.
     */
    public RequestScript movingLock(String prefix, long ttl) {
        long a = nextId++;
        long b = nextId++;
        String name = prefix + a;
        return new RequestScript(List.of(
                new Grant(a, ttl),
                new Grant(b, ttl),
                lock(a, name),
                lock(b, name),
                unlock(b, name),
                unlock(a, name),
                lock(b, name),
                unlock(a, name),
                unlock(b, name),
                lock(a, name),
                new Revoke(b),
                unlock(a, name),
                unlock(a, name),
                new Revoke(a)));
    }

    /** Two leases take locks whose names are easy to confuse. One ends with all of its locks, which must free each. */
    private RequestScript similarLocks(String prefix, long ttl) {
        long a = nextId++;
        long b = nextId++;
        List<Action> requests = new ArrayList<>(List.of(new Grant(a, ttl), new Grant(b, ttl)));
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < SIMILAR_PAIRS; i++) {
            kept.add(names.key(prefix + "named/" + locks++));
            String other = names.key(prefix + "named/" + locks++);
            requests.addAll(List.of(lock(a, kept.get(i)), lock(b, other), unlock(b, other)));
        }
        requests.addAll(List.of(new Revoke(a), lock(b, kept.get(random.nextInt(kept.size()))), new Revoke(b)));
        return new RequestScript(requests);
    }

    private Action put(long lease, String key) {
        return new LeaseAction.Put(lease, key, "v" + nextId++);
    }

    private static LockAction lock(long lease, String name) {
        return new LockAction.Try(name + "/", name + "/" + Long.toHexString(lease), lease);
    }

    private static Action unlock(long lease, String name) {
        return new LockAction.Release(lock(lease, name).key());
    }
}
