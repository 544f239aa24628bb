package io.minos.checker.rule.lease;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Deletion;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.lease.Looks.Look;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** That a lease ends, and all its keys with it, at one revision. */
final class LeaseEnds {
    private final Leases leases;
    private final Looks looks;
    private final Calm calm;
    private final Guarantees guarantees;
    private final long boundNanos;
    private final Ruling ruling;
    private final Map<Lease, Long> touched = new HashMap<>();
    /** One anomaly a lease is enough: who looks again sees the same again. */
    private final Set<Lease> broken = new HashSet<>();
    private final Set<Lease> doubted = new HashSet<>();
    private final Set<String> keysGone = new HashSet<>();
    private final Set<Lease> expired = new HashSet<>();

    LeaseEnds(History history, long boundNanos, Ruling ruling) {
        this.leases = Leases.of(history);
        this.looks = Looks.of(history);
        this.calm = Calm.of(history);
        this.guarantees = Guarantees.of(history);
        this.boundNanos = boundNanos;
        this.ruling = ruling;
    }

    void judge() {
        for (Look look : looks.all()) look(look);
        for (Lease lease : leases.all()) seenGone(lease);
        split();
    }

    private void look(Look look) {
        Set<Lease> there = new HashSet<>();
        for (Kv kv : look.there().values()) {
            Lease lease = leaseOf(kv);
            if (lease == null || kv.lease() != lease.id || lease.until() < look.operation().completed() || broken.contains(lease)) continue;
            unrevoked(lease, kv, look);
            if (there.add(lease) && look.revision() > 0) partial(lease, look);
            outlives(lease, kv, look);
        }
    }

    /** A key that has moved must go with the lease of its last put. */
    private @Nullable Lease leaseOf(Kv kv) {
        Lease named = leases.byId(kv.lease());
        Operation put = named == null ? null : named.keys.get(kv.key());
        return put != null && leases.isLastPut(kv.key(), put) ? named : leases.ofKey(kv.key());
    }

    private void partial(Lease lease, Look look) {
        lease.keys.forEach((key, put) -> {
            boolean due = look.covers(key) && put.revision() <= look.revision() && leases.ofKey(key) == lease && !leases.mayBeDeletedBy(key, look.operation().completed());
            if (due && !look.there().containsKey(key)) {
                anomaly(lease, "partial", "Lease " + lease.id + " has ended for " + key + " and not for others of its keys, at one revision.", key, put, look);
            }
        });
    }

    private void unrevoked(Lease lease, Kv kv, Look look) {
        for (Operation revoke : lease.revokes) {
            if (revoke.ok() && look.follows(revoke)) {
                anomaly(lease, "unrevoked", look.revision() == 0 ? kv.key() + " was there after its lease " + lease.id + " had been revoked."
                        : kv.key() + " was there at revision " + look.revision() + ", although its lease " + lease.id + " was revoked at or before revision " + revoke.revision() + ".", kv.key(), revoke, look);
            }
        }
    }

    private void outlives(Lease lease, Kv kv, Look look) {
        Operation read = look.operation();
        if (lease.ttlSeconds() == 0 || read.action().serializable()) return;
        // Of reads that may be stale only the final ones must show an expiry, and only after the store has settled.
        if (!guarantees.hasLinearizableReads() && !read.f().equals(F.FINAL_READ)) return;
        long settleNanos = guarantees.hasLinearizableReads() ? 0 : guarantees.settle().toNanos();
        long overdue = calm.overdueNanos(touched.computeIfAbsent(lease, Lease::lastRenewedNanos), lease.ttlSeconds(), read.invokedNanos());
        if (overdue < boundNanos + settleNanos) {
            long summed = calm.overdueUnderLeaderNanos(touched.computeIfAbsent(lease, Lease::lastRenewedNanos), lease.ttlSeconds(), read.invokedNanos());
            // Each stable period may begin with a delay of its own, so only a multiple of the bound is a doubt.
            if (summed >= 3 * (boundNanos + settleNanos) && doubted.add(lease)) {
                ruling.suspect("lease " + lease.id + " of " + lease.ttlSeconds() + " s still had " + kv.key() + " after it was overdue for "
                        + summed / 1_000_000_000 + " s between the faults, under one leader");
            }
            return;
        }
        anomaly(lease, "outlives", kv.key() + " was there " + overdue / 1_000_000 + " ms after its lease " + lease.id + " of " + lease.ttlSeconds() + " s must have expired: no request can have renewed it since, and no fault was active.", kv.key(), lease.grants.get(0), look);
    }

    private void anomaly(Lease lease, String kind, String summary, String key, Operation before, Look look) {
        if (broken.add(lease)) ruling.anomaly(kind, summary, key, before, look.operation());
    }

    /** Keys that a look showed, or an answered put left there, and a later look did not: what the promise of an end was judged by. */
    private void seenGone(Lease lease) {
        lease.keys.forEach((key, put) -> {
            for (Look look : looks.since(put.completed())) {
                if (!look.covers(key) || look.there().containsKey(key) || !look.follows(put)) continue;
                if (!leases.mayBeDeletedBy(key, look.operation().completed())) gone(lease, key, look.operation().completed());
                return;
            }
        });
    }

    /** As watchers were told: all deletions of a lease's keys have one revision. */
    private void split() {
        Map<Lease, WatchStream.WatchEvent> first = new HashMap<>();
        for (Deletion deletion : leases.deletions()) {
            Lease lease = deletion.lease();
            WatchStream.WatchEvent event = deletion.event();
            if (lease.until() != Long.MAX_VALUE || leases.mayBeDeletedBy(event.kv().key(), deletion.response().index())) continue;
            gone(lease, event.kv().key(), deletion.response().index());
            WatchStream.WatchEvent other = first.putIfAbsent(lease, event);
            if (other != null && other.revision() != event.revision() && broken.add(lease)) split(lease, other, event, deletion.stream());
        }
    }

    private void split(Lease lease, WatchStream.WatchEvent one, WatchStream.WatchEvent other, WatchStream stream) {
        List<Long> operations = new ArrayList<>(List.of(stream.request().index()));
        for (Operation revoke : lease.revokes) operations.add(revoke.index());
        ruling.anomaly("split", "The keys of lease " + lease.id + " were deleted at several revisions: " + one.kv().key() + " at " + one.revision() + ", " + other.kv().key() + " at " + other.revision() + ".", other.kv().key(), operations,
                List.of("Watchers received " + one + ".", "Watchers received " + other + "."));
    }

    private void gone(Lease lease, String key, long index) {
        keysGone.add(key);
        if (index < lease.mayBeRevokedFrom()) expired.add(lease);
    }

    /** Returns how many leases were seen to lose their keys before anybody asked to revoke them. */
    long expiries() {
        return expired.size();
    }

    /** Returns how many leased keys the final reads show and no read has missed. */
    long keysRemaining() {
        return looks.all().stream().filter(look -> look.operation().f().equals(F.FINAL_READ))
                .flatMap(look -> look.there().keySet().stream())
                .filter(key -> leases.ofKey(key) != null && !keysGone.contains(key)).distinct().count();
    }

    /** How many keys were seen to have gone with their lease. */
    long keysGone() {
        return keysGone.size();
    }
}
