package io.minos.checker.rule.lease;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.History;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the refusals of a store that does not name the holder of a lock. A refusal is a read: a refused {@code lock}
 * needs a possible holder, and a refused {@code unlock} needs a lease that may have ended. An {@code unlock} that
 * succeeds needs a lease that may hold the lock.
 */
final class LockRefusals {

    /**
     * A request that may keep others out. Even a refused one may, until it is answered, if the store queues contenders.
     *
     * @param endIndex the event by which it certainly no longer does, or {@link Operation#NEVER}
     * @param renewedNanos when its lease may last have been renewed
     * @param ttlSeconds 0 if the history does not say
     */
    private record Claim(Operation request, long endIndex, long renewedNanos, long ttlSeconds) {}

    private final History history;
    private final Ruling ruling;
    private final Leases leases;
    private final boolean current;
    private final Holdings holdings;
    /** A refusal that only a late expiry or a stale read explains. */
    private @Nullable Operation overdue;

    private boolean freedLate;

    LockRefusals(History history, Holdings holdings, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        this.leases = Leases.of(history);
        this.current = Guarantees.of(history).hasLinearizableReads();
        this.holdings = holdings;
    }

    /** @param drift see {@link LeaseCheck} */
    void judge(double drift) {
        Map<String, List<Operation>> byLock = new TreeMap<>();
        for (Operation request : history.operations(LockAction.Try.class)) {
            if (request.failed()) continue;
            byLock.computeIfAbsent(attempt(request).lock(), absent -> new ArrayList<>())
                    .add(request);
            if (current && isGranted(request)) judgeRelease(request, drift);
        }
        byLock.values().forEach(this::judgeLock);
        if (current) judgeUnlocks();
        if (overdue != null && !freedLate) {
            ruling.doubt(
                    "#" + overdue.index() + " was refused a lock that should have been free, and no client got that"
                            + " lock afterwards; a longer run shows whether it is ever freed");
        }
    }

    private void judgeLock(List<Operation> requests) {
        long lastGranted = requests.stream()
                .filter(LockRefusals::isGranted)
                .mapToLong(Operation::completed)
                .max()
                .orElse(-1);
        List<Claim> claims = new ArrayList<>();
        int next = 0;
        for (Operation refusal : requests) {
            if (!refusal.ok() || isGranted(refusal)) continue;
            while (next < requests.size() && requests.get(next).index() < refusal.completed()) {
                claims.add(claim(requests.get(next++)));
            }
            claims.removeIf(claim ->
                    claim.endIndex() < refusal.index() || hasExpired(claim, refusal, LeaseCheck.END_BOUND.toNanos()));
            List<Claim> others = claims.stream()
                    .filter(claim -> claim.request().index() != refusal.index()
                            && claim.request().index() < refusal.completed())
                    .toList();
            if (others.isEmpty() && current) {
                reportRefusal(refusal, requests.subList(0, next));
            } else if (others.stream().allMatch(claim -> hasExpired(claim, refusal, 0))) {
                overdue = refusal;
                freedLate |= lastGranted > refusal.index();
            }
        }
    }

    private void reportRefusal(Operation refusal, List<Operation> requests) {
        String lock = attempt(refusal).lock();
        Operation holder = null;
        for (int i = requests.size() - 1; i >= 0 && holder == null; i--) {
            if (isGranted(requests.get(i)) && requests.get(i).index() < refusal.index()) holder = requests.get(i);
        }
        String summary = "#" + refusal.index() + " was refused the lock " + lock + ", which no client can have held";
        if (holder == null) {
            ruling.anomaly("wrong-refusal", summary + ".", lock, refusal);
            return;
        }
        String end = claim(holder).endIndex() < refusal.index()
                ? "had released it"
                : "had a lease that should have expired more than " + LeaseCheck.END_BOUND.toSeconds() + " s before";
        ruling.anomaly(
                "wrong-refusal",
                summary + ": its last holder, #" + holder.index() + ", " + end + ".",
                lock,
                holder,
                refusal);
    }

    private Claim claim(Operation request) {
        if (request.ok() && !isGranted(request)) return new Claim(request, request.completed(), 0, 0);
        Lease lease = leases.byId(attempt(request).lease());
        if (lease == null || lease.grants.size() != 1) return new Claim(request, Operation.NEVER, 0, 0);
        List<Operation> released = holdings.releasesAfter(request);
        // A request without an answer may take effect after a release, but not after the end of its lease.
        long end = Stream.concat(
                        lease.revokes.stream(),
                        released.stream().filter(release -> release.index() > request.completed()))
                .filter(Operation::ok)
                .mapToLong(Operation::completed)
                .min()
                .orElse(Operation.NEVER);
        // Some stores take any request for a sign of life.
        long used = Stream.concat(Stream.of(request), released.stream())
                .map(Operation::completedNanos)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new Claim(request, end, Math.max(used, lease.lastRenewedNanos()), lease.ttlSeconds());
    }

    private boolean hasExpired(Claim claim, Operation refusal, long graceNanos) {
        return Calm.of(history).overdueNanos(claim.renewedNanos(), claim.ttlSeconds(), refusal.invokedNanos())
                > graceNanos;
    }

    private void judgeRelease(Operation granted, double drift) {
        LockAction.Try attempt = attempt(granted);
        List<Operation> released = holdings.releasesAfter(granted);
        Lease lease = leases.byId(attempt.lease());
        if (lease == null || released.isEmpty()) return;
        Operation release = released.get(0);
        if (released.size() > 1 && released.get(1).index() < release.completed()) return;
        boolean refused = release.ok() && Long.valueOf(0).equals(((LockAction.Release) release.action()).deleted());
        if (refused
                && granted.completed() < release.index()
                && release.completed() < lease.mayBeRevokedFrom()
                && lease.cover(drift)
                        .filter(cover -> release.completedNanos() < cover.untilNanos())
                        .isPresent()) {
            ruling.anomaly(
                    "not-held",
                    "#" + release.index() + " was refused because it does not hold the lock " + attempt.lock()
                            + ", which #" + granted.index() + " had acquired under a lease that was still live.",
                    attempt.lock(),
                    granted,
                    release);
        }
    }

    private void judgeUnlocks() {
        Map<String, List<Operation>> byKey = history.operations(LockAction.Try.class).stream()
                .collect(Collectors.groupingBy(request -> attempt(request).key()));
        for (Operation release : history.operations(LockAction.Release.class)) {
            if (!release.ok() || !Long.valueOf(1).equals(((LockAction.Release) release.action()).deleted())) continue;
            List<Operation> requests = byKey.getOrDefault(release.action().firstKey(), List.of()).stream()
                    .filter(request -> request.index() < release.completed())
                    .toList();
            if (requests.isEmpty() || requests.stream().anyMatch(request -> mayUndo(release, request))) continue;
            Operation last = requests.get(requests.size() - 1);
            ruling.anomaly(
                    "foreign-unlock",
                    "#" + release.index() + " released the lock "
                            + attempt(last).lock() + " with lease "
                            + attempt(last).lease() + ", which did not hold it.",
                    attempt(last).lock(),
                    last,
                    release);
        }
    }

    /** In a store that queues contenders, a release also takes one out of the queue. */
    private boolean mayUndo(Operation release, Operation request) {
        boolean queued = attempt(request).entered() && !isGranted(request);
        return !request.failed() && (queued || claim(request).endIndex() > release.index());
    }

    private static boolean isGranted(Operation request) {
        return request.ok() && attempt(request).owns();
    }

    private static LockAction.Try attempt(Operation request) {
        return (LockAction.Try) request.action();
    }
}
