package io.minos.checker.rule.lease;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Cover;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.History;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Who was told to own which lock, and until when he could believe it. */
final class Holdings {
    /** @param acquired the first try whose answer made the contender the owner */
    private record Holding(Operation acquired, LockAction.Try attempt, long untilNanos) {
        long fromNanos() {
            return acquired.completedNanos();
        }
    }

    private final Leases leases;
    /** By lock, in order of the answers. */
    private final Map<String, List<Operation>> acquired = new TreeMap<>();
    /** By contender's key, the releases that did not fail, in order of invocation. */
    private final Map<String, List<Operation>> releases = new HashMap<>();
    private long count;

    Holdings(History history) {
        this.leases = Leases.of(history);
        Map<String, Operation> first = new HashMap<>();
        history.operations(LockAction.Release.class).stream().filter(release -> !release.failed()).forEach(release ->
                releases.computeIfAbsent(release.action().firstKey(), absent -> new ArrayList<>()).add(release));
        for (Operation operation : history.operations(LockAction.Try.class)) {
            if (operation.ok() && operation.action() instanceof LockAction.Try attempt && attempt.owns()) {
                // A contender that takes the lock again after a release begins another holding.
                first.merge(attempt.key() + " " + releasesAfter(operation).size(), operation,
                        (one, other) -> one.completed() < other.completed() ? one : other);
            }
        }
        first.values().stream().sorted(Comparator.comparingLong(Operation::completed)).forEach(operation ->
                acquired.computeIfAbsent(((LockAction.Try) operation.action()).lock(), absent -> new ArrayList<>()).add(operation));
        count = first.size();
    }

    /** Returns the contender's releases that may have taken effect after this try, in order of invocation. */
    List<Operation> releasesAfter(Operation attempt) {
        return releases.getOrDefault(((LockAction) attempt.action()).key(), List.of()).stream()
                .filter(release -> release.completed() > attempt.index()).toList();
    }

    /** How many times a lock went from one to another. */
    long overlaps(double drift, Ruling ruling) {
        long handovers = 0;
        for (List<Operation> ofLock : acquired.values()) {
            Holding longest = null;
            for (Operation operation : ofLock) {
                Holding holding = holding(operation, drift);
                if (longest != null) {
                    handovers++;
                    if (holding.fromNanos() < Math.min(longest.untilNanos(), holding.untilNanos())) overlap(longest, holding, ruling);
                }
                if (longest == null || holding.untilNanos() > longest.untilNanos()) longest = holding;
            }
        }
        return handovers;
    }

    /** Checks that each holder's fencing token exceeds all that were given before it asked. Returns how many there are. */
    long risingTokens(Ruling ruling) {
        long tokens = 0;
        for (List<Operation> ofLock : acquired.values()) {
            // By completion, the holder with the highest token so far.
            TreeMap<Long, Operation> highest = new TreeMap<>();
            for (Operation holder : ofLock.stream().filter(Holdings::hasToken).toList()) {
                tokens++;
                Map.Entry<Long, Operation> before = highest.lowerEntry(holder.index());
                if (before != null && token(before.getValue()) >= token(holder)) {
                    ruling.anomaly("fence", "#" + holder.index() + " got the fencing token " + token(holder) + " after an earlier holder had got "
                            + token(before.getValue()) + ".", ((LockAction.Try) holder.action()).lock(), before.getValue(), holder);
                }
                if (highest.isEmpty() || token(holder) > token(highest.lastEntry().getValue())) highest.put(holder.completed(), holder);
            }
        }
        return tokens;
    }

    private static boolean hasToken(Operation acquisition) {
        return token(acquisition) != 0 || ((LockAction.Try) acquisition.action()).token() != null;
    }

    private static long token(Operation acquisition) {
        return ((LockAction.Try) acquisition.action()).create();
    }

    private Holding holding(Operation operation, double drift) {
        LockAction.Try attempt = (LockAction.Try) operation.action();
        @Nullable Lease lease = leases.byId(attempt.lease());
        long until = lease == null ? 0 : lease.cover(drift).map(Cover::untilNanos).orElse(0L);
        if (lease != null && !lease.revokes.isEmpty()) until = Math.min(until, lease.revokes.get(0).invokedNanos());
        return new Holding(operation, attempt, releasesAfter(operation).stream().mapToLong(Operation::invokedNanos)
                .reduce(until, Math::min));
    }

    private static void overlap(Holding one, Holding other, Ruling ruling) {
        long together = Math.min(one.untilNanos(), other.untilNanos()) - other.fromNanos();
        ruling.anomaly("two-holders", "Lock " + one.attempt().lock() + " had two holders for " + together / 1_000_000 + " ms, " + one.attempt().key() + " and " + other.attempt().key() + ", although neither lease can have expired.", one.attempt().lock(),
                List.of(one.acquired().index(), other.acquired().index()),
                List.of(told(one), told(other)), new Impossible(other.acquired().index(), null, one.attempt().key() + " holds it"));
    }

    private static String told(Holding holding) {
        return holding.acquired().describe() + ", at " + holding.fromNanos() / 1_000_000 + " ms; held until " + holding.untilNanos() / 1_000_000 + " ms.";
    }

    /** Of all locks. */
    long count() {
        return count;
    }
}
