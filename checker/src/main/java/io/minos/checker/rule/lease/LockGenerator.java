package io.minos.checker.rule.lease;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.rule.lease.Contender.Phase;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Contenders for locks, each with a lease of his own: he tries until he owns the lock, reads and writes what it guards a few
 * times, with a fence or without, lets go, and begins again. Now and then one dozes off between his read and his write, as a
 * paused process would, until somebody else has got the lock and written in his place.
 *
 * @param prefix of all its keys: {@code locks/}, the lock's number and the contender's lease in hex, and {@code data/}, the
 *     lock's number and {@code fenced} or {@code plain}
 * @param ttlSeconds of the leases, as asked for
 * @param dozePercent how often a holder dozes off
 * @param guardsData false for a store that only has locks: a holder keeps the lock for a while, and one that dozes off
 *     leaves it to expire
 * @param nextLease id of the next lease
 * @param nextValue number of the next value
 */
public record LockGenerator(
        String prefix,
        long ttlSeconds,
        int dozePercent,
        boolean guardsData,
        List<Contender> contenders,
        long nextLease,
        long nextValue)
        implements OperationGenerator {
    /** So that no other workload's lease has the same id. */
    private static final long IDS_FROM = 2_000_000;

    private static final int RENEW_PERCENT = 15;
    private static final int RELEASE_PERCENT = 70;
    private static final int ROUNDS_MAX = 3;

    public LockGenerator {
        contenders = List.copyOf(contenders);
        if (ttlSeconds < 1 || dozePercent < 0 || dozePercent > 100) {
            throw new IllegalArgumentException(
                    "ttlSeconds must be positive, and dozePercent 0 to 100: " + ttlSeconds + ", " + dozePercent);
        }
    }

    public static LockGenerator of(
            String prefix, int locks, int contendersPerLock, long ttlSeconds, int dozePercent, boolean guardsData) {
        List<Contender> contenders = IntStream.range(0, locks * contendersPerLock)
                .mapToObj(
                        i -> Contender.outside(prefix + "locks/" + i % locks + "/", prefix + "data/" + i % locks + "/"))
                .toList();
        return new LockGenerator(prefix, ttlSeconds, dozePercent, guardsData, contenders, IDS_FROM, 0);
    }

    /** One who is idle does what comes next for him; when nobody is, somebody looks who waits. */
    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        int from = random.nextInt(contenders.size());
        for (int i = 0; i < contenders.size(); i++) {
            int index = (from + i) % contenders.size();
            Contender contender = contenders.get(index);
            if (!contender.busy() && !contender.dozing()) {
                return step(index, contender, random);
            }
        }
        if (guardsData) {
            return new Step(new Action.Range(prefix + "locks/"), this);
        }
        // The locks cannot be read, so another contender joins. There are never more than one for each client.
        List<Contender> more = new ArrayList<>(contenders);
        more.add(contenders.get(from).goneOutside());
        return new LockGenerator(prefix, ttlSeconds, dozePercent, false, more, nextLease, nextValue)
                .next(random, nowNanos);
    }

    private Step step(int index, Contender contender, RandomGenerator random) {
        boolean renews = contender.phase() != Phase.OUTSIDE
                && contender.phase() != Phase.RELEASED
                && random.nextInt(100) < RENEW_PERCENT;
        if (renews) {
            return new Step(new LeaseAction.KeepAlive(contender.lease()), with(index, contender.begun()));
        }
        return switch (contender.phase()) {
            case OUTSIDE ->
                new Step(
                        new LeaseAction.Grant(nextLease, ttlSeconds),
                        new LockGenerator(
                                prefix,
                                ttlSeconds,
                                dozePercent,
                                guardsData,
                                with(index, contender.under(nextLease).begun()).contenders,
                                nextLease + 1,
                                nextValue));
            case WAITING ->
                new Step(
                        new LockAction.Try(contender.lock(), contender.key(), contender.lease()),
                        with(index, contender.begun()));
            case HOLDING ->
                !guardsData
                        ? hold(index, contender, random)
                        : contender.rounds() < 1 + random.nextInt(ROUNDS_MAX)
                                ? read(index, contender, random)
                                : leave(index, contender, random);
            case READ -> write(index, contender);
            case RELEASED -> new Step(new LeaseAction.Revoke(contender.lease()), with(index, contender.begun()));
        };
    }

    private Step hold(int index, Contender contender, RandomGenerator random) {
        if (random.nextBoolean()) {
            return new Step(new LeaseAction.KeepAlive(contender.lease()), with(index, contender.begun()));
        }
        return random.nextInt(100) < dozePercent
                ? step(index, contender.goneOutside(), random)
                : leave(index, contender, random);
    }

    private Step read(int index, Contender contender, RandomGenerator random) {
        Contender reading = contender.reading(random.nextBoolean(), random.nextInt(100) < dozePercent);
        return new Step(new LockAction.GuardedRead(reading.guarded(), reading.key()), with(index, reading.begun()));
    }

    private Step write(int index, Contender contender) {
        Action write = new LockAction.GuardedWrite(
                contender.guarded(), "v" + nextValue, contender.key(), contender.create(), contender.fenced());
        return new Step(
                write,
                new LockGenerator(
                        prefix,
                        ttlSeconds,
                        dozePercent,
                        guardsData,
                        with(index, contender.begun()).contenders,
                        nextLease,
                        nextValue + 1));
    }

    /** The key goes, and the lease later; or the key goes with the lease. */
    private Step leave(int index, Contender contender, RandomGenerator random) {
        Action way = random.nextInt(100) < RELEASE_PERCENT
                ? new LockAction.Release(contender.key())
                : new LeaseAction.Revoke(contender.lease());
        return new Step(way, with(index, contender.begun()));
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        for (int i = 0; i < contenders.size(); i++) {
            if (contenders.get(i).asked(completion.request())) {
                return observed(i, contenders.get(i).ended(), completion);
            }
        }
        return this;
    }

    private LockGenerator observed(int index, Contender contender, Completion completion) {
        if (!completion.ok()) {
            // A renewal that failed may be tried again; after anything else he gives up, and what he holds runs out.
            boolean mayGoOn = completion.request() instanceof LeaseAction.KeepAlive && completion.failed();
            return with(index, mayGoOn ? contender : contender.goneOutside());
        }
        if (completion.response() instanceof LeaseAction.KeepAlive alive) {
            return with(index, alive.ttl() != null && alive.ttl() == 0 ? contender.goneOutside() : contender);
        } else if (completion.response() instanceof LockAction.Try attempt) {
            return with(index, attempt.owns() ? contender.holding(attempt.create()) : contender);
        } else if (completion.response() instanceof LockAction.GuardedWrite write) {
            boolean succeeded = Boolean.TRUE.equals(write.succeeded());
            return succeeded
                    ? with(index, contender.afterRound()).woken(write.key())
                    : with(index, contender.goneOutside());
        } else if (completion.request() instanceof LeaseAction.Revoke) {
            return with(index, contender.goneOutside());
        }
        return with(index, contender.afterAnswer(completion.request()));
    }

    /** Somebody else has written there, so that who still means to has lost the lock. */
    private LockGenerator woken(String written) {
        List<Contender> next = contenders.stream()
                .map(contender -> contender.guarded().equals(written) ? contender.awake() : contender)
                .toList();
        return new LockGenerator(prefix, ttlSeconds, dozePercent, guardsData, next, nextLease, nextValue);
    }

    private LockGenerator with(int index, Contender contender) {
        List<Contender> next = new ArrayList<>(contenders);
        next.set(index, contender);
        return new LockGenerator(prefix, ttlSeconds, dozePercent, guardsData, next, nextLease, nextValue);
    }
}
