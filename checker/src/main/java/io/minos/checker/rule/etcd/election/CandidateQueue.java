package io.minos.checker.rule.etcd.election;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges the calls of one lock or election. {@link ElectionCheck} lists the anomalies. */
final class CandidateQueue {
    /** The holder acquired recently unless responses were delayed, so this many are examined on either side. */
    private static final int NEIGHBOURS = 4;

    /** A response that shows who is first at a revision. */
    private record Sighting(Operation operation, Candidacy first) {}

    private final History history;
    private final List<Operation> operations;
    private final Ruling ruling;
    private final Map<String, Candidacy> byKey = new HashMap<>();

    /** In the order of their responses. */
    private final List<Candidacy> acquired = new ArrayList<>();

    private final List<Sighting> sightings = new ArrayList<>();

    /** @param operations all calls for one name */
    CandidateQueue(History history, List<Operation> operations, double drift, Ruling ruling) {
        this.history = history;
        this.operations = operations;
        this.ruling = ruling;
        for (Operation operation : operations) {
            if (operation.failed()) {
                continue;
            }
            if (operation.action() instanceof ElectionAction.Acquire) {
                Candidacy candidacy = new Candidacy(operation, Leases.of(history), drift);
                if (byKey.putIfAbsent(candidacy.key, candidacy) != null) {
                    ruling.doubt("lease " + candidacy.leaseId
                            + " was used for two calls, which this check cannot tell apart");
                    byKey.clear();
                    return;
                }
            } else {
                named(operation).ifPresent(candidacy -> candidacy.add(operation));
            }
        }
        byKey.values().stream()
                .filter(candidacy -> candidacy.call.ok())
                .sorted(Comparator.comparingLong(candidacy -> candidacy.call.completed()))
                .forEach(acquired::add);
    }

    /** Returns how many calls acquired the lock or the leadership. */
    long judge() {
        if (byKey.isEmpty()) {
            return 0;
        }
        for (Operation operation : operations) {
            if (operation.action() instanceof ElectionAction.Leader leader && operation.ok()) {
                leader(operation, Objects.requireNonNull(leader.seen()).kv());
            } else if (operation.action() instanceof ElectionAction.Observe observe && operation.ok()) {
                observed(operation, Objects.requireNonNull(observe.responses()));
            } else if ("election-no-leader".equals(operation.error())) {
                requireNoOtherHolder(operation, null);
            } else if (operation.action() instanceof ElectionAction.Proclaim proclaim) {
                proclaimed(operation, proclaim);
            }
        }
        acquired.forEach(this::acquired);
        inOrder();
        return acquired.size();
    }

    private Optional<Candidacy> named(Operation operation) {
        Action action = operation.action();
        return Optional.ofNullable(
                        action instanceof ElectionAction.Unlock unlock
                                ? unlock.key()
                                : action instanceof ElectionAction.Resign resign
                                        ? resign.key()
                                        : action instanceof ElectionAction.Proclaim proclaim ? proclaim.key() : null)
                .map(byKey::get);
    }

    /** etcd's Campaign does not look at its own key again, so only a lock proves that the key still exists. */
    private void acquired(Candidacy candidacy) {
        Operation call = candidacy.call;
        ElectionAction.Acquire acquire = (ElectionAction.Acquire) call.action();
        if (!candidacy.key.equals(acquire.key())) {
            inexcusable(call, "does not return the key " + candidacy.key);
        } else if (acquire instanceof ElectionAction.Campaign campaign && campaign.rev() != call.revision()) {
            wrong("wrong-key", call, "returns another create revision than the one that it made");
        } else if (acquire instanceof ElectionAction.Lock) {
            exists(call, candidacy);
        }
        requireNoOtherHolder(call, candidacy);
    }

    /**
     * The first response about a leader is a read at its header's revision. The others are the events of its key, whose
     * headers may be newer than they are (concurrency/election.go, observe).
     */
    private void observed(Operation stream, List<ElectionAction.Observed> responses) {
        // A fault may excuse the order of a stream, so the first disorder must not hide what no fault excuses.
        if (responses.stream()
                .anyMatch(response -> requester(stream, response.seen().kv()) == null)) return;
        Kv previous = null;
        long reached = Told.of(history).newestBefore(stream.index());
        for (ElectionAction.Observed response : responses) {
            Kv kv = response.seen().kv();
            long revision = response.revision();
            boolean skips = false;
            if (kv != null && previous != null && previous.key().equals(kv.key())) {
                skips = kv.version() != previous.version() + 1;
                revision = kv.mod();
            } else if (previous != null) {
                skips = wasReplaced(previous);
            }
            if (skips
                    || revision < reached
                    || revision > response.revision()
                    || response.revision() > Told.of(history).oldestAfter(stream.completed())) {
                wrong(
                        "out-of-order",
                        stream,
                        "skips or repeats a value, or has a revision out of order, at " + response);
                return;
            }
            leader(at(stream, revision), kv);
            previous = kv;
            reached = revision + 1;
        }
    }

    /** A stream turns to the next leader only when it has delivered all events of the last one's key. */
    private boolean wasReplaced(Kv value) {
        Candidacy leader = byKey.get(value.key());
        return leader != null
                && leader.proclamations.stream().anyMatch(later -> later.ok() && later.revision() > value.mod());
    }

    private static Operation at(Operation stream, long revision) {
        return new Operation(
                stream.index(),
                stream.completed(),
                stream.invokedNanos(),
                stream.completedNanos(),
                stream.process(),
                stream.node(),
                stream.f(),
                stream.outcome(),
                stream.action(),
                null,
                new Event.Facts(revision, 0, null));
    }

    /** Returns the candidate who has requested the key, its lease and its value; null after reporting that none has. */
    private @Nullable Candidacy requester(Operation read, @Nullable Kv kv) {
        Candidacy first = kv == null ? null : byKey.get(kv.key());
        if (kv == null || first == null || first.call.index() > read.completed()) {
            inexcusable(read, "shows no key that a candidate has requested");
            return null;
        }
        if (kv.lease() != first.leaseId
                || (!kv.value().equals(first.firstValue())
                        && first.proclamations.stream()
                                .map(CandidateQueue::value)
                                .noneMatch(kv.value()::equals))) {
            inexcusable(read, "shows a lease or a value that no request of the candidate has", first.call);
            return null;
        }
        return first;
    }

    private void leader(Operation read, @Nullable Kv kv) {
        Candidacy first = requester(read, kv);
        if (kv == null || first == null) return;
        if (!isCreatedAt(first, kv.create()) || !isCurrent(first, kv, read)) {
            wrong(
                    "wrong-key",
                    read,
                    "shows a value, version or revision that the candidate's requests do not explain",
                    first.call);
            return;
        }
        first.create = kv.create();
        exists(read, first);
        requireNoOtherHolder(read, first);
        long renewedNanos =
                first.lease == null || first.lease.ttlSeconds() == 0 ? Long.MAX_VALUE : first.lease.lastRenewedNanos();
        // The service renews the lease once, when the call begins.
        long overdueNanos = renewedNanos == Long.MAX_VALUE
                ? -1
                : Calm.of(history)
                        .overdueNanos(
                                Math.max(renewedNanos, lastCallNanos(first)),
                                first.lease.ttlSeconds(),
                                read.invokedNanos());
        if (overdueNanos > LeaseCheck.END_BOUND.toNanos()) {
            wrong(
                    "outlives",
                    read,
                    "shows a key " + overdueNanos / 1_000_000 + " ms after its lease must have expired",
                    first.call);
        }
    }

    private static long lastCallNanos(Candidacy candidacy) {
        return candidacy.proclamations.stream()
                .mapToLong(Operation::completedNanos)
                .reduce(candidacy.call.completedNanos(), Math::max);
    }

    private boolean isCreatedAt(Candidacy candidacy, long revision) {
        Operation call = candidacy.call;
        return candidacy.mayHaveCreate(revision)
                && revision > Told.of(history).newestBefore(call.index())
                && (!call.ok() || revision <= call.revision())
                && RevisionOwners.of(history)
                        .of(revision)
                        .filter(owner -> owner.operation().index() != call.index())
                        .isEmpty();
    }

    /** Returns whether the value, the mod revision and the version are those of the last change up to the read's revision. */
    private static boolean isCurrent(Candidacy candidacy, Kv kv, Operation read) {
        List<Operation> certain = candidacy.proclamations.stream()
                .filter(proclamation -> proclamation.ok() && proclamation.revision() <= read.revision())
                .toList();
        List<Operation> possible = candidacy.proclamations.stream()
                .filter(proclamation -> proclamation.indefinite() && proclamation.index() < read.completed())
                .toList();
        Optional<Operation> last = certain.stream().max(Comparator.comparingLong(Operation::revision));
        long mod = last.map(Operation::revision).orElse(kv.create());
        long unknown = kv.version() - 1 - certain.size();
        if (unknown < 0 || unknown > possible.size() || kv.mod() < mod || kv.mod() > read.revision()) {
            return false;
        }
        return kv.mod() == mod
                ? kv.value().equals(last.map(CandidateQueue::value).orElseGet(candidacy::firstValue))
                : unknown > 0 && possible.stream().map(CandidateQueue::value).anyMatch(kv.value()::equals);
    }

    private static String value(Operation proclamation) {
        return ((ElectionAction.Proclaim) proclamation.action()).value();
    }

    private void proclaimed(Operation operation, ElectionAction.Proclaim proclaim) {
        Candidacy candidacy = byKey.get(proclaim.key());
        if (operation.ok() && (candidacy == null || !candidacy.mayHaveCreate(proclaim.rev()))) {
            wrong("not-leader", operation, "succeeded, although no such key was created at that revision");
        } else if (operation.ok()) {
            candidacy
                    .releasedBy(operation.revision(), operation)
                    .ifPresent(
                            release -> wrong("not-leader", operation, "succeeded after the key was deleted", release));
        } else if ("election-not-leader".equals(operation.error())
                && candidacy != null
                && candidacy.create == proclaim.rev()
                && candidacy.call.completed() < operation.index()
                && candidacy.lastsThrough(operation)) {
            wrong(kind("wrong-refusal", candidacy), operation, "was refused while its key must exist", candidacy.call);
        }
    }

    private void exists(Operation operation, Candidacy first) {
        sightings.add(new Sighting(operation, first));
        first.releasedBy(operation.revision(), operation)
                .ifPresent(release -> wrong(
                        "unreleased", operation, "shows the key " + first.key + " after it was deleted", release));
    }

    /** @param first the holder that the operation reports; null if it reports none */
    private void requireNoOtherHolder(Operation operation, @Nullable Candidacy first) {
        int at = Sorted.firstNotBelow(operation.completed(), acquired, candidacy -> candidacy.call.completed());
        for (Candidacy other :
                acquired.subList(Math.max(0, at - NEIGHBOURS), Math.min(acquired.size(), at + NEIGHBOURS))) {
            if (other != first && other.lastsThrough(operation) && precedes(other, first, operation)) {
                wrong(
                        kind(first == null ? "wrong-refusal" : "two-holders", other),
                        operation,
                        "passes over " + other.key
                                + ", which is older, has not been released, and has a lease that an acknowledged renewal covers",
                        other.call);
                return;
            }
        }
    }

    private static boolean precedes(Candidacy other, @Nullable Candidacy first, Operation operation) {
        if (other.call.completed() < operation.index()) {
            return true;
        }
        return first != null
                && (other.create > 0 && other.create < first.create
                        || first.call == operation
                                && other.call.completed() < operation.completed()
                                && first.lastsThrough(operation));
    }

    /** In the order of revisions, a former holder never holds again, and later holders have younger keys. */
    private void inOrder() {
        sightings.sort(Comparator.comparingLong(sighting -> sighting.operation().revision()));
        Set<Candidacy> past = new HashSet<>();
        for (int i = 1; i < sightings.size(); i++) {
            Sighting before = sightings.get(i - 1);
            Sighting after = sightings.get(i);
            if (before.first() == after.first()) {
                continue;
            }
            past.add(before.first());
            if (before.operation().revision() == after.operation().revision()
                    || past.contains(after.first())
                    || after.first().create > 0 && after.first().create <= before.first().create) {
                wrong(
                        "out-of-order",
                        after.operation(),
                        "has " + after.first().key + " first at revision "
                                + after.operation().revision() + ", which cannot follow " + before.first().key
                                + " at revision " + before.operation().revision(),
                        before.operation());
                return;
            }
        }
    }

    /** If the lease ended too early, that is the cause, and the anomaly has the kind that the check {@code lease} gives it. */
    private static String kind(String kind, Candidacy passedOver) {
        return passedOver.lostItsLeaseEarly() ? "gone" : kind;
    }

    private void inexcusable(Operation operation, String what, Operation... earlier) {
        ruling.anomaly(ViolationExcuses.inexcusable(
                        "wrong-key",
                        "#" + operation.index() + " (" + operation.says() + ") " + what + ".",
                        Stream.concat(Stream.of(earlier), Stream.of(operation)).toArray(Operation[]::new))
                .about(operation.action().firstKey())
                .with(new Impossible(operation.index(), null, null)));
    }

    private void wrong(String kind, Operation operation, String what, Operation... earlier) {
        List<Operation> all =
                Stream.concat(Stream.of(earlier), Stream.of(operation)).toList();
        ruling.anomaly(
                kind,
                "#" + operation.index() + " (" + operation.says() + ") " + what + ".",
                operation.action().firstKey(),
                all.stream().map(Operation::index).toList(),
                all.stream().map(one -> one.describe() + ".").toList(),
                new Impossible(operation.index(), null, null));
    }
}
