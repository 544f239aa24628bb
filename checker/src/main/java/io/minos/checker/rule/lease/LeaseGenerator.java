package io.minos.checker.rule.lease;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.workload.Magnitudes;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Leases from their grant to their end: keys are hung on them and looked at, they are renewed eagerly or lazily, granted once
 * more (which must be refused), and in the end revoked or left to run out. A fresh one takes the place of each that ended.
 *
 * @param prefix of all its keys; a lease's keys are {@code prefix}, its id, a slash and the key's number
 * @param ttlSeconds asked for
 * @param keysPerLease so many at most
 * @param operationsPerLease after which a lease is let go
 * @param slots the leases in use
 * @param fresh number of the next lease and of the next value
 * @param wholeApi whether it also asks for times to live and lists, lets the server choose ids, and renews at the moment of expiry
 */
public record LeaseGenerator(
        String prefix,
        long ttlSeconds,
        int keysPerLease,
        int operationsPerLease,
        List<Slot> slots,
        Fresh fresh,
        boolean wholeApi)
        implements OperationGenerator {
    /** So that no other workload's lease has the same id. */
    private static final long IDS_FROM = 1_000_000;

    private static final int PUT_PERCENT = 20;
    private static final int AGAIN_PERCENT = 3;
    private static final int EAGER_PERCENT = 35;
    private static final int LAZY_PERCENT = 4;
    private static final int LATE_PERCENT = 25;
    private static final int SERVERS_ID_PERCENT = 30;
    private static final int TIME_TO_LIVE_PERCENT = 35;
    private static final int LIST_PERCENT = 3;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;
    /** How many more operations name a lease after it was revoked. */
    private static final int AFTERWARDS = 4;

    enum Phase {
        NEW,
        ASKED_FOR,
        HELD,
        REVOKED
    }

    /**
     * @param lease 0 while the server chooses it
     * @param renewPercent of its operations that are keep-alives
     * @param lateNanos when its first renewal is due, close to its expiry; null if it waits for none
     */
    record Slot(
            long lease,
            Phase phase,
            int renewPercent,
            int used,
            @Nullable Long lateNanos) {
        Slot(long lease, Phase phase, int renewPercent, int used) {
            this(lease, phase, renewPercent, used, null);
        }

        Slot in(Phase next) {
            return new Slot(lease, next, renewPercent, 0);
        }
    }

    record Fresh(long lease, long value) {}

    public LeaseGenerator {
        slots = List.copyOf(slots);
        if (ttlSeconds < 1 || keysPerLease < 1 || operationsPerLease < 1) {
            throw new IllegalArgumentException("ttlSeconds, keysPerLease and operationsPerLease must be positive: "
                    + ttlSeconds + ", " + keysPerLease + ", " + operationsPerLease);
        }
    }

    public static LeaseGenerator of(
            String prefix, int leases, long ttlSeconds, int keysPerLease, int operationsPerLease, boolean wholeApi) {
        List<Slot> slots = LongStream.range(0, leases)
                .mapToObj(i -> new Slot(IDS_FROM + i, Phase.NEW, 0, 0))
                .toList();
        return new LeaseGenerator(
                prefix, ttlSeconds, keysPerLease, operationsPerLease, slots, new Fresh(IDS_FROM + leases, 0), wholeApi);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        for (int i = 0; i < slots.size(); i++) {
            Slot late = slots.get(i);
            if (late.phase() == Phase.HELD && late.lateNanos() != null && nowNanos - late.lateNanos() >= 0) {
                return step(
                        new LeaseAction.KeepAlive(late.lease()),
                        i,
                        new Slot(late.lease(), Phase.HELD, LAZY_PERCENT, 0));
            }
        }
        int index = random.nextInt(slots.size());
        Slot slot = slots.get(index);
        return switch (slot.phase()) {
            case NEW -> grant(index, slot, random, nowNanos);
            case ASKED_FOR -> new Step(new Action.Range(prefix), this);
            case HELD -> held(index, slot, random);
            case REVOKED -> revoked(index, slot, random);
        };
    }

    private Step grant(int index, Slot slot, RandomGenerator random, long nowNanos) {
        long id = !wholeApi
                ? slot.lease()
                : random.nextInt(100) < SERVERS_ID_PERCENT ? 0 : Magnitudes.spread(slot.lease(), random);
        Slot after = new Slot(id, Phase.ASKED_FOR, random.nextBoolean() ? EAGER_PERCENT : LAZY_PERCENT, 0);
        if (wholeApi && random.nextInt(100) < LATE_PERCENT) {
            // A leader looks for expired leases every 500 ms, so some renewals aim between the expiry and the
            // revocation.
            long offsetMillis = random.nextBoolean() ? random.nextInt(-60, 20) : random.nextInt(-20, 520);
            after = new Slot(id, Phase.ASKED_FOR, 0, 0, nowNanos + ttlSeconds * SECOND + offsetMillis * MILLISECOND);
        }
        return step(new LeaseAction.Grant(id, ttlSeconds), index, after);
    }

    private Step held(int index, Slot slot, RandomGenerator random) {
        if (slot.used() >= operationsPerLease && slot.lateNanos() == null) {
            return random.nextBoolean()
                    ? step(new LeaseAction.Revoke(slot.lease()), index, slot.in(Phase.REVOKED))
                    : new Step(new Action.Range(prefix), renewed(index));
        }
        Slot after = new Slot(slot.lease(), Phase.HELD, slot.renewPercent(), slot.used() + 1, slot.lateNanos());
        int percent = random.nextInt(100);
        if (percent < PUT_PERCENT) {
            Action put =
                    new LeaseAction.Put(slot.lease(), own(slot) + random.nextInt(keysPerLease), "v" + fresh.value());
            return new Step(put, with(index, after, new Fresh(fresh.lease(), fresh.value() + 1)));
        } else if (percent < PUT_PERCENT + AGAIN_PERCENT) {
            return step(new LeaseAction.Grant(slot.lease(), ttlSeconds), index, after);
        } else if (percent < PUT_PERCENT + AGAIN_PERCENT + slot.renewPercent()) {
            return step(new LeaseAction.KeepAlive(slot.lease()), index, after);
        }
        return step(look(slot, random), index, after);
    }

    /** A renewal may be on its way, or come too late: it must not bring the lease back. */
    private Step revoked(int index, Slot slot, RandomGenerator random) {
        Action operation = random.nextBoolean() ? new LeaseAction.KeepAlive(slot.lease()) : look(slot, random);
        return slot.used() + 1 < AFTERWARDS
                ? step(operation, index, new Slot(slot.lease(), Phase.REVOKED, 0, slot.used() + 1))
                : new Step(operation, renewed(index));
    }

    /** At its own keys, or at all, those of leases that were let go among them. */
    private Action look(Slot slot, RandomGenerator random) {
        int percent = wholeApi ? random.nextInt(100) : 100;
        if (percent < TIME_TO_LIVE_PERCENT) {
            return new LeaseAction.TimeToLive(slot.lease(), random.nextInt(4) > 0);
        } else if (percent < TIME_TO_LIVE_PERCENT + LIST_PERCENT) {
            return new Action.Administration.Leases();
        }
        return new Action.Range(random.nextBoolean() ? own(slot) : prefix);
    }

    private String own(Slot slot) {
        return prefix + slot.lease() + "/";
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        if (!(completion.request() instanceof LeaseAction concerned)) {
            return this;
        }
        for (int i = 0; i < slots.size(); i++) {
            if (slots.get(i).lease() == concerned.lease()) {
                return observed(i, slots.get(i), completion);
            }
        }
        return this;
    }

    private OperationGenerator observed(int index, Slot slot, Completion completion) {
        if (completion.request() instanceof LeaseAction.Grant) {
            boolean first = slot.phase() == Phase.ASKED_FOR;
            boolean granted = completion.ok();
            boolean refused = completion.failed();
            if (first && granted) {
                return with(index, granted(slot, completion.response()), fresh);
            }
            // Whether the id has one lease or two is not known any more, or there is none.
            return first || !refused ? renewed(index) : this;
        }
        boolean gone =
                completion.response() instanceof LeaseAction.KeepAlive alive && alive.ttl() != null && alive.ttl() == 0;
        return gone && slot.phase() == Phase.HELD ? renewed(index) : this;
    }

    /** The server may have chosen the id, and may have raised the time to live. */
    private Slot granted(Slot slot, @Nullable Action response) {
        if (!wholeApi || !(response instanceof LeaseAction.Grant grant)) {
            return slot.in(Phase.HELD);
        }
        Long late = slot.lateNanos() == null ? null : slot.lateNanos() + (grant.granted() - ttlSeconds) * SECOND;
        return new Slot(grant.lease(), Phase.HELD, slot.renewPercent(), 0, late);
    }

    private LeaseGenerator renewed(int index) {
        return with(index, new Slot(fresh.lease(), Phase.NEW, 0, 0), new Fresh(fresh.lease() + 1, fresh.value()));
    }

    private Step step(Action operation, int index, Slot after) {
        return new Step(operation, with(index, after, fresh));
    }

    private LeaseGenerator with(int index, Slot slot, Fresh after) {
        List<Slot> next = new ArrayList<>(slots);
        next.set(index, slot);
        return new LeaseGenerator(prefix, ttlSeconds, keysPerLease, operationsPerLease, next, after, wholeApi);
    }
}
