package io.minos.checker.rule.lease;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Cover;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the responses to {@code LeaseTimeToLive} and {@code LeaseLeases}. Neither goes through the log. The first is
 * answered by any member that believes it leads, and a new leader extends every lease, so it is held to the
 * clock once the leader is known, and until then to the longest extension. The second is answered from the member's own
 * state, so it is held to what that member has applied.
 */
final class LeaseQueries {
    private static final double SECOND = 1e9;

    /** A store may start a lease's time at its next tick. etcd itself looks for expired leases only this often. */
    private static final double TICK_SECONDS = 0.5;
    /** A new leader spreads the expiries of its leases so that this many fall into a second (lessor.go, Promote). */
    private static final int EXPIRIES_PER_SECOND = 750;
    /** A hundred years, which is a third of the time that etcd reports for a lease without an expiry. */
    private static final double SKEW_SECONDS_MAX = 100 * 365 * 86_400.0;

    private final History history;
    private final Leases leases;
    private final double drift;
    private final Ruling ruling;
    private final Map<Long, List<Operation>> puts = new HashMap<>();

    LeaseQueries(History history, double drift, Ruling ruling) {
        this.history = history;
        this.leases = Leases.of(history);
        this.drift = drift;
        this.ruling = ruling;
        history.operations(LeaseAction.Put.class).stream()
                .filter(put -> !put.failed())
                .forEach(put -> puts.computeIfAbsent(Changes.lease(put), absent -> new ArrayList<>())
                        .add(put));
    }

    /** Returns how many times to live were held to the clock. */
    long check() {
        history.operations(Administration.Leases.class).stream()
                .filter(Operation::ok)
                .forEach(this::list);
        long timed = 0;
        for (Operation operation : history.operations(LeaseAction.TimeToLive.class)) {
            LeaseAction.TimeToLive query = (LeaseAction.TimeToLive) operation.action();
            Lease lease = leases.byId(query.lease());
            if (!operation.ok()
                    || lease == null
                    || !isPlausible(operation, query, lease)
                    || !isOnly(lease, operation)) {
                continue;
            }
            Optional<Operation> underLeader = Stream.concat(
                            lease.grants.stream().limit(1),
                            MemberProgress.of(history)
                                    .lastBefore(operation)
                                    .filter(call -> !mayBeSkewed(lease, operation)
                                            && Changes.madeRevision(call)
                                            && term(call) == term(operation))
                                    .stream())
                    .filter(since -> hasOneLeader(since, operation))
                    .findFirst();
            if (underLeader.isPresent()) {
                timed++;
                current(operation, query, lease, !underLeader.get().equals(lease.grants.get(0)));
            }
        }
        return timed;
    }

    /** Checks what holds however old the answering member's state is. */
    private boolean isPlausible(Operation operation, LeaseAction.TimeToLive query, Lease lease) {
        List<String> keys = Objects.requireNonNull(query.keys());
        Set<String> attached =
                putsBefore(lease, operation).map(put -> put.action().firstKey()).collect(Collectors.toSet());
        if (query.granted() == 0
                ? query.ttl() != -1
                : isOnly(lease, operation) && query.granted() != lease.ttlSeconds()) {
            inexcusable("wrong-ttl", operation, "has another time to live than was granted");
        } else if (query.granted() != 0 && !isPossibleUnderAnyLeader(operation, query, lease)) {
            inexcusable("impossible-ttl", operation, "has a remaining time that no change of leader explains");
        } else if (!keys.isEmpty() && (!query.withKeys() || query.granted() == 0)) {
            inexcusable("wrong-keys", operation, "lists keys, although it should list none");
        } else if (Set.copyOf(keys).size() < keys.size() || !attached.containsAll(keys)) {
            inexcusable("wrong-keys", operation, "lists a key twice, or one that no request attached to the lease");
        } else {
            return true;
        }
        return false;
    }

    /**
     * A new leader adds an election timeout, and no lease is granted for less than that (server.go, minTTL). A store
     * that times leases by its wall clock also shows the jumps of that clock.
     */
    private boolean isPossibleUnderAnyLeader(Operation operation, LeaseAction.TimeToLive query, Lease lease) {
        double slack = 1 + (mayBeSkewed(lease, operation) ? SKEW_SECONDS_MAX : 0);
        double age = isOnly(lease, operation)
                ? (operation.completedNanos() - lease.grants.get(0).invokedNanos()) / SECOND
                : SKEW_SECONDS_MAX;
        return query.ttl() <= 2.0 * query.granted() + (double) leases.all().size() / EXPIRIES_PER_SECOND + slack
                && query.ttl() >= query.granted() - age / (1 - drift) - slack;
    }

    private boolean mayBeSkewed(Lease lease, Operation query) {
        long grantedNanos = lease.grants.isEmpty() ? 0 : lease.grants.get(0).invokedNanos();
        return EventIndex.of(history).faults().stream()
                .anyMatch(fault -> fault.mayHave(FaultTrait.SKEWS_CLOCK, FaultTrait.RUNS_COMMAND)
                        && fault.injectedNanos() < query.completedNanos()
                        && grantedNanos < fault.healedNanos());
    }

    /** @param extended whether the leader may have taken over after the grant */
    private void current(Operation operation, LeaseAction.TimeToLive query, Lease lease, boolean extended) {
        Optional<Operation> revoked = lease.revokes.stream()
                .filter(revoke -> revoke.ok() && revoke.completed() < operation.index())
                .findFirst();
        double least = Stream.concat(
                        lease.grants.stream().limit(1),
                        lease.keepAlives.stream().filter(Leases::renewed))
                .filter(renewal -> renewal.completed() < operation.index())
                .mapToDouble(renewal -> lease.ttlSeconds()
                        - (operation.completedNanos() - renewal.invokedNanos()) / SECOND / (1 - drift))
                .max()
                .orElse(0);
        boolean covered = least > 0 && operation.completed() < lease.mayBeRevokedFrom();
        if (query.granted() == 0) {
            if (covered) {
                wrong(
                        "gone",
                        operation,
                        "finds no lease, although an acknowledged grant or renewal covers it",
                        lease.grants.get(0));
            }
        } else if (revoked.isPresent()) {
            wrong("unrevoked", operation, "finds the lease after its revocation was acknowledged", revoked.get());
        } else if (!extended && query.ttl() > Math.max(0, most(lease, operation))
                || covered && query.ttl() < (long) least) {
            wrong(
                    "wrong-ttl",
                    operation,
                    "has a remaining time that the grant and the renewals do not explain",
                    lease.grants.get(0));
        } else if (covered && query.withKeys()) {
            missingPut(operation, query, lease)
                    .ifPresent(put -> wrong(
                            "wrong-keys",
                            operation,
                            "lacks the attached key " + put.action().firstKey(),
                            put));
        }
    }

    /** Returns the most seconds that can remain. A renewal without a response may have taken effect at any time. */
    private double most(Lease lease, Operation query) {
        long renewedNanos = lease.keepAlives.stream()
                .filter(renewal -> renewal.index() < query.completed())
                .mapToLong(renewal -> renewal.ok() ? renewal.completedNanos() : query.invokedNanos())
                .reduce(startedByNanos(lease), Math::max);
        return lease.ttlSeconds()
                + TICK_SECONDS
                - Math.max(0, query.invokedNanos() - renewedNanos) / SECOND * (1 - drift);
    }

    /**
     * A lease's time starts when the leader applies the grant. A follower can acknowledge the grant long before that,
     * while the leader waits for its disk, and a response does not say which member leads.
     */
    private long startedByNanos(Lease lease) {
        long everywhere = MemberProgress.of(history)
                .appliedEverywhereNanos(EventIndex.of(history).header().nodes(), lease.grants.get(0));
        return lease.keepAlives.stream()
                .filter(Leases::renewed)
                .mapToLong(Operation::completedNanos)
                .reduce(everywhere, Math::min);
    }

    /** A put detaches its key before it attaches it again, so a key counts only while no put of it is under way. */
    private Optional<Operation> missingPut(Operation operation, LeaseAction.TimeToLive query, Lease lease) {
        Set<String> excused = new HashSet<>(Objects.requireNonNull(query.keys()));
        putsBefore(lease, operation)
                .filter(put -> put.completed() > operation.index())
                .forEach(put -> excused.add(put.action().firstKey()));
        return putsBefore(lease, operation)
                .filter(put -> {
                    String key = put.action().firstKey();
                    return !excused.contains(key)
                            && leases.ofKey(key) == lease
                            && !leases.mayBeDeletedBy(key, operation.completed());
                })
                .findFirst();
    }

    private void list(Operation list) {
        Set<String> listed = Set.copyOf(Objects.requireNonNull(((Administration.Leases) list.action()).ids()));
        Predicate<Operation> applied = other -> MemberProgress.of(history).hasApplied(other, list);
        for (Lease lease : leases.all()) {
            if (!isOnly(lease, list)) {
                continue;
            }
            if (listed.contains(Long.toHexString(lease.id))) {
                lease.revokes.stream()
                        .filter(applied)
                        .findFirst()
                        .ifPresent(revoke -> wrong(
                                "wrong-list",
                                list,
                                "has lease " + lease.id + ", whose revocation the member has applied",
                                revoke));
            } else if (list.completed() < lease.mayBeRevokedFrom()
                    && applied.test(lease.grants.get(0))
                    && list.completedNanos()
                            < lease.cover(drift).map(Cover::untilNanos).orElse(0L)) {
                wrong(
                        "gone",
                        list,
                        "lacks lease " + lease.id + ", whose grant the member has applied and which "
                                + "an answered grant or renewal covers",
                        lease.grants.get(0));
            }
        }
    }

    /** Returns whether the id's first grant was acknowledged before the operation, and no other can concern it. */
    private static boolean isOnly(Lease lease, Operation operation) {
        return lease.ttlSeconds() > 0
                && lease.grants.get(0).completed() < operation.index()
                && lease.until() > operation.completed();
    }

    /** Returns whether no fault was active, and the term was the same before a call, in the query and after it. */
    private boolean hasOneLeader(Operation since, Operation query) {
        Told told = Told.of(history);
        int before = Sorted.firstNotBelow(since.index(), told.byCompletion(), Operation::completed) - 1;
        int after = Sorted.firstNotBelow(query.completed(), told.answers(), Operation::index);
        return before >= 0
                && term(query) > 0
                && term(told.byCompletion().get(before)) == term(query)
                && Calm.of(history).sinceNanos(query.completedNanos()) <= since.invokedNanos()
                && told.answers().subList(after, told.answers().size()).stream()
                        .filter(Changes::madeRevision)
                        .findFirst()
                        .filter(write -> term(write) == term(query))
                        .isPresent();
    }

    private static long term(Operation operation) {
        return operation.facts() == null ? 0 : operation.facts().raftTerm();
    }

    private Stream<Operation> putsBefore(Lease lease, Operation query) {
        return puts.getOrDefault(lease.id, List.of()).stream().filter(put -> put.index() < query.completed());
    }

    private void inexcusable(String kind, Operation operation, String what) {
        ruling.anomaly(ViolationExcuses.inexcusable(
                kind, "#" + operation.index() + " (" + operation.says() + ") " + what + ".", operation));
    }

    private void wrong(String kind, Operation operation, String what, Operation... earlier) {
        ruling.anomaly(
                kind,
                "#" + operation.index() + " (" + operation.says() + ") " + what + ".",
                null,
                Stream.concat(Stream.of(earlier), Stream.of(operation)).toArray(Operation[]::new));
    }
}
