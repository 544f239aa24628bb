package io.minos.checker.rule.etcd.election;

import io.minos.checker.history.Action;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Candidates for one lock of the lock service, or for one election. Each takes a new lease and blocks until it is
 * first. Then it proclaims values, lets go or lets its lease expire, and tries its lost leadership once more. Between
 * these steps the generator reads who is first, and once a second it observes an election.
 *
 * @param isLock whether candidates lock and unlock; otherwise they campaign, proclaim and resign
 * @param serial the next number for a lease or a value
 * @param observedSecond the second of the load's clock in which it last opened a stream
 */
public record ElectionGenerator(
        String name, boolean isLock, long ttlSeconds, List<Candidate> candidates, long serial, long observedSecond)
        implements OperationGenerator {

    /** No other workload's lease has an id in these ranges. */
    private static final long LOCK_LEASES_FROM = 1L << 32;

    private static final long ELECTION_LEASES_FROM = 2L << 32;

    private static final int LEADER_PERCENT = 30;
    private static final long SECOND = 1_000_000_000;

    enum Phase {
        OUTSIDE,
        GRANTED,
        FIRST,
        RELEASED
    }

    /**
     * @param busy whether a request of its is under way, other than a renewal
     * @param rev the create revision of its key, if a campaign has returned it
     */
    record Candidate(long lease, Phase phase, boolean busy, long rev, long renewedNanos) {
        static final Candidate OUTSIDE = new Candidate(0, Phase.OUTSIDE, false, 0, 0);

        Candidate in(Phase next, boolean nowBusy) {
            return new Candidate(lease, next, nowBusy, rev, renewedNanos);
        }
    }

    public ElectionGenerator {
        candidates = List.copyOf(candidates);
    }

    public static ElectionGenerator of(String name, boolean isLock, int candidates, long ttlSeconds) {
        return new ElectionGenerator(
                name,
                isLock,
                ttlSeconds,
                Collections.nCopies(candidates, Candidate.OUTSIDE),
                isLock ? LOCK_LEASES_FROM : ELECTION_LEASES_FROM,
                0);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        boolean reads = random.nextInt(100) < LEADER_PERCENT;
        int from = random.nextInt(candidates.size());
        for (int i = 0; i < candidates.size() && !reads; i++) {
            int index = (from + i) % candidates.size();
            Candidate one = candidates.get(index);
            boolean needsLease = one.phase() == Phase.GRANTED || one.phase() == Phase.FIRST;
            if (needsLease && nowNanos - one.renewedNanos() > ttlSeconds * SECOND / 3) {
                return new Step(
                        new LeaseAction.KeepAlive(one.lease()),
                        with(index, new Candidate(one.lease(), one.phase(), one.busy(), one.rev(), nowNanos)));
            } else if (!one.busy()) {
                return step(index, one, random.nextInt(100), nowNanos);
            }
        }
        // An observer occupies its client, so observers must stay rare at any rate.
        boolean observes = !isLock && nowNanos / SECOND != observedSecond;
        return observes
                ? new Step(
                        new ElectionAction.Observe(name, null),
                        new ElectionGenerator(name, false, ttlSeconds, candidates, serial, nowNanos / SECOND))
                : new Step(new ElectionAction.Leader(name, null), this);
    }

    private Step step(int index, Candidate one, int percent, long nowNanos) {
        return switch (one.phase()) {
            case OUTSIDE ->
                new Step(
                        new LeaseAction.Grant(serial, ttlSeconds),
                        with(index, new Candidate(serial, Phase.OUTSIDE, true, 0, nowNanos)));
            case GRANTED ->
                send(
                        index,
                        Phase.GRANTED,
                        isLock
                                ? new ElectionAction.Lock(name, one.lease(), null)
                                : new ElectionAction.Campaign(name, one.lease(), "v" + serial, null, 0));
            case FIRST -> first(index, one, percent);
            case RELEASED ->
                one.rev() > 0 && percent < 25
                        ? send(index, Phase.RELEASED, proclaim(one, one.rev()))
                        : send(index, Phase.RELEASED, new LeaseAction.Revoke(one.lease()));
        };
    }

    private Step first(int index, Candidate one, int percent) {
        String key = ElectionAction.keyOf(name, one.lease());
        if (percent < 2) {
            return new Step(new ElectionAction.Leader(name, null), with(index, Candidate.OUTSIDE));
        } else if (percent < 12) {
            return send(index, Phase.RELEASED, new LeaseAction.Revoke(one.lease()));
        } else if (percent < 45) {
            return send(
                    index,
                    Phase.RELEASED,
                    isLock
                            ? new ElectionAction.Unlock(name, key)
                            : new ElectionAction.Resign(name, key, one.rev(), one.lease()));
        } else if (isLock) {
            return new Step(new ElectionAction.Leader(name, null), this);
        }
        // With a wrong create revision, a resignation and a proclamation must change nothing.
        return send(
                index,
                Phase.FIRST,
                percent < 52
                        ? new ElectionAction.Resign(name, key, one.rev() - 1, one.lease())
                        : proclaim(one, percent < 59 ? one.rev() - 1 : one.rev()));
    }

    private Action proclaim(Candidate one, long rev) {
        return new ElectionAction.Proclaim(
                name, ElectionAction.keyOf(name, one.lease()), rev, one.lease(), "v" + serial);
    }

    private Step send(int index, Phase phase, Action request) {
        return new Step(request, with(index, candidates.get(index).in(phase, true)));
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        for (int i = 0; i < candidates.size(); i++) {
            if (isBusyWith(candidates.get(i), completion.request())) {
                return with(
                        i, after(candidates.get(i), completion.request(), Optional.ofNullable(completion.response())));
            }
        }
        return this;
    }

    private boolean isBusyWith(Candidate one, Action request) {
        if (request instanceof ElectionAction.Unlock unlock) {
            return unlock.key().equals(ElectionAction.keyOf(name, one.lease()));
        }
        return one.busy()
                && (request instanceof LeaseAction.Grant grant && grant.lease() == one.lease()
                        || request instanceof LeaseAction.Revoke revoke && revoke.lease() == one.lease()
                        || request instanceof ElectionAction.Acquire acquire && acquire.lease() == one.lease()
                        || request instanceof ElectionAction.Proclaim proclaim && proclaim.lease() == one.lease()
                        || request instanceof ElectionAction.Resign resign && resign.lease() == one.lease());
    }

    private static Candidate after(Candidate one, Action request, Optional<Action> response) {
        if (request instanceof LeaseAction) {
            return request instanceof LeaseAction.Grant && response.isPresent()
                    ? one.in(Phase.GRANTED, false)
                    : Candidate.OUTSIDE;
        } else if (!(request instanceof ElectionAction.Acquire)) {
            return one.in(one.phase(), false);
        }
        return response.map(acquired -> new Candidate(
                        one.lease(),
                        Phase.FIRST,
                        false,
                        acquired instanceof ElectionAction.Campaign campaign ? campaign.rev() : 0,
                        one.renewedNanos()))
                .orElseGet(() -> one.in(Phase.RELEASED, false));
    }

    private ElectionGenerator with(int index, Candidate candidate) {
        List<Candidate> next = new ArrayList<>(candidates);
        next.set(index, candidate);
        return new ElectionGenerator(name, isLock, ttlSeconds, next, serial + 1, observedSecond);
    }
}
