package io.minos.checker.rule.lease;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.time.Duration;

/**
 * etcd's promises of leases. The kinds of anomaly:
 *
 * <ul>
 *   <li>gone: a key, or its lease, was gone while a grant or keep-alive that was answered covers it. It covers the time to live
 *       from the moment the request was sent, by the history's clock; the server counts by its own, later, so that only a clock
 *       that is faster by more than the slack could make a good store look bad.
 *   <li>outlives: a key was there long after nobody could have renewed its lease. It has its time to live, counted from the last
 *       answer to whoever may have renewed it and from when the cluster was last disturbed, because a new leader lets every lease
 *       run anew; and a bound on top: for the leader's extension (etcd: an election timeout), for noticing (half a second), for a
 *       proposal that is lost (tried again after 3 s).
 *   <li>unrevoked: a key was there at or after the revision at which its lease was revoked.
 *   <li>partial, split: some of a lease's keys were gone and others there, at one revision, or deleted at several.
 *   <li>renewed-after-revoke, renewed-after-gone: a keep-alive was told that the lease lives on, after it had ended.
 *   <li>used-after-end: any other request succeeded with a lease that had ended, in a store that declares it refuses
 *       them.
 *   <li>granted-twice: an id was granted while the lease of that id lived.
 *   <li>never-granted, wrong-ttl: a request succeeded with a lease that does not exist, or a time to live is not the granted one.
 *   <li>impossible-ttl, wrong-keys, wrong-list: see {@link LeaseQueries}.
 * </ul>
 */
public final class LeaseCheck implements Check {
    public static final String RENEWED_BY_USE = Leases.RENEWED_BY_USE;

    private static final double DRIFT = 0.01;
    public static final Duration END_BOUND = Duration.ofSeconds(8);

    private final double drift;
    private final long endBoundNanos;

    public LeaseCheck() {
        this(DRIFT, END_BOUND);
    }

    /**
     * @param drift how much faster than the history's clock the store's may be, as a part of the time: from 0 up to 1
     * @param endBound how long after its time to live a lease may last that nobody renews
     */
    public LeaseCheck(double drift, Duration endBound) {
        this.drift = drift;
        this.endBoundNanos = endBound.toNanos();
    }

    @Override
    public String name() {
        return "lease";
    }

    @Override
    public boolean concerns(History history) {
        // Without revisions, leases that only hold locks have no keys to look at, and the check of locks judges them.
        boolean onlyLocks = history.operations(LeaseAction.Put.class).isEmpty() && !history.operations(LockAction.class).isEmpty();
        // The keys of the lock and election services are judged by their own checks, and so are their leases.
        if (history.operations(LeaseAction.Put.class, LockAction.class).isEmpty() && !history.operations(ElectionAction.class).isEmpty()) return false;
        return !history.operations(LeaseAction.class).isEmpty() && (!onlyLocks || Told.hasRevisions(history));
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Keys attached to a lease stay while an acknowledged renewal covers them, and are deleted together when it is revoked or expires; no lease comes back.", history);
        Leases leases = Leases.of(history);
        LeaseLives lives = new LeaseLives(history, drift, ruling);
        for (Lease lease : leases.all()) {
            if (!budget.spend(0, 1 + lease.keepAlives.size())) {
                ruling.doubt("the time for this check ran out before all leases were checked");
                break;
            }
            lives.judge(lease);
        }
        LeaseResponses.check(history, ruling);
        ruling.fact("queriesUnderOneLeader", new LeaseQueries(history, drift, ruling).check());
        LeaseEnds ends = new LeaseEnds(history, endBoundNanos, ruling);
        ends.judge();
        long granted = leases.all().stream().filter(lease -> lease.ttlSeconds() > 0).count();
        ruling.fact("leases", granted);
        ruling.fact("renewals", leases.all().stream().flatMap(lease -> lease.keepAlives.stream()).filter(Leases::renewed).count());
        ruling.fact("looksWhileCovered", lives.looksWhileCovered());
        ruling.fact("keysSeenToHaveGone", ends.keysGone());
        ruling.fact("expiries", ends.expiries());
        long keys = ends.keysRemaining();
        String remaining = keys == 0 ? "" : "; " + Quantity.of(keys, "key") + " remained in the end";
        boolean current = Guarantees.of(history).hasLinearizableReads();
        if (granted == 0) ruling.tooLittleLoad("no lease was granted");
        else if (lives.looksWhileCovered() == 0 && current) ruling.tooLittleLoad("no key was read while its lease was certain to be alive");
        else if (ends.keysGone() == 0) ruling.doubt("no key was seen to be deleted with its lease");
        else if (ends.expiries() == 0 && !Told.hasRevisions(history)) {
            ruling.doubt("no lease was seen to expire, so expiry is not checked" + remaining);
        }
        String end = ends.expiries() == 0 ? "; none was seen to expire, so expiry is not checked" + remaining
                : keys == 0 ? ", and finally deleted with its keys" : "; " + ends.expiries() + " were seen to expire" + remaining;
        return ruling.result(Quantity.of(granted, "lease") + ", present in all " + Quantity.of(lives.looksWhileCovered(), "read") + " that a renewal covered" + end);
    }
}
