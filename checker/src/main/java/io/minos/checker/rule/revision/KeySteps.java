package io.minos.checker.rule.revision;

import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.revision.KeyStep.Claim;
import io.minos.checker.rule.revision.KeyStep.CreatedAt;
import io.minos.checker.rule.revision.KeyStep.DiffersFrom;
import io.minos.checker.rule.revision.KeyStep.Exists;
import io.minos.checker.rule.revision.KeyStep.Is;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Translates every request and response of a history into {@link KeyStep}s, key by key. */
public final class KeySteps {
    public static final Claim MISSING = new Exists(false);
    private static final Claim EXISTS = new Exists(true);

    /**
     * Everything that the history says of one key.
     *
     * @param indeterminate the changes that may have happened at any free revision, in the order of their invocations
     */
    public record OfKey(List<KeyStep> steps, List<Changes.Change> indeterminate) {}

    private record ByKey(NavigableMap<String, OfKey> keys) {}

    private final RevisionOwners owners;
    private final Map<String, OfKey> keys = new HashMap<>();

    private KeySteps(History history) {
        owners = RevisionOwners.of(history);
    }

    /** Returns the steps of each key, in the order of revisions, with changes before observations. */
    public static NavigableMap<String, OfKey> of(History history) {
        return history.derived(ByKey.class, whole -> new ByKey(translate(whole)))
                .keys();
    }

    private static NavigableMap<String, OfKey> translate(History history) {
        KeySteps steps = new KeySteps(history);
        RangeObservations ranges = new RangeObservations();
        for (Operation operation : history.operations()) {
            if (operation.failed()) continue;
            if (operation.ok() && operation.revision() > 0 && operation.action() instanceof Action.Range) {
                ranges.add(operation);
            } else {
                steps.add(operation);
            }
        }
        Changes.watches(history).forEach(steps::add);
        steps.addLockQueues(history);
        ranges.forEachShown((range, kv) -> steps.shown(range, null, kv, range.revision()));
        NavigableMap<String, OfKey> sorted = new TreeMap<>(steps.keys);
        ranges.addAbsences(sorted);
        Comparator<KeyStep> order =
                Comparator.comparingLong(KeyStep::revision).thenComparing(step -> !(step instanceof KeyStep.Change));
        sorted.values().forEach(key -> key.steps().sort(order));
        return sorted;
    }

    private OfKey key(String key) {
        return keys.computeIfAbsent(key, absent -> new OfKey(new ArrayList<>(), new ArrayList<>(0)));
    }

    private void add(Operation operation) {
        boolean hasRevision = operation.ok() && operation.revision() > 0;
        if (!hasRevision) {
            Changes.shown(operation, kv -> shown(operation, null, kv, kv.mod()));
        }
        Optional<RevisionOwners.Owner> owner = owners.of(operation);
        if (owner.isPresent()) {
            wrote(operation, owner.get().revision());
        } else if (hasRevision || operation.ok() && operation.action() instanceof Action.ReadAt) {
            read(operation, operation.revision());
        } else {
            Changes.of(operation)
                    .forEach(change -> key(change.key()).indeterminate().add(change));
        }
    }

    /** Adds an operation that certainly made this revision. Its comparisons and previous values are of the revision before. */
    private void wrote(Operation operation, long revision) {
        Action action = operation.action();
        long before = revision - 1;
        if (action instanceof Action.Txn txn) {
            reads(operation, txn, before);
            for (Action.Micro micro : txn.micros()) {
                if (micro instanceof Action.Micro.Read) continue;
                String value = micro instanceof Action.Micro.Write write ? write.value() : null;
                key(micro.key()).steps().add(new KeyStep.Change(revision, operation, value, 0));
            }
            return;
        }
        if (action instanceof Action.Write write) {
            seen(operation, write.key(), write.prev(), before);
        } else if (action instanceof Action.Delete delete) {
            claim(operation, delete.key(), EXISTS, before);
            seen(operation, delete.key(), delete.prev(), before);
        } else if (action instanceof Action.Cas cas) {
            String expect = cas.expect();
            claim(operation, cas.key(), expect == null ? MISSING : new Is(new Kv(cas.key(), expect)), before);
        } else if (action instanceof LockAction.Try attempt) {
            claim(operation, attempt.key(), MISSING, before);
            lockOwner(operation, attempt, revision);
        } else if (action instanceof LockAction.Release release) {
            claim(operation, release.key(), EXISTS, before);
        } else if (action instanceof LockAction.GuardedWrite write) {
            fence(operation, write, true, before);
            seen(operation, write.key(), write.prev(), before);
        }
        for (Changes.Change change : Changes.of(operation)) {
            key(change.key())
                    .steps()
                    .add(new KeyStep.Change(revision, operation, change.value(), Changes.lease(operation)));
        }
    }

    /** Adds a response at this revision that is not known to have made it. */
    private void read(Operation operation, long revision) {
        Action action = operation.action();
        if (action instanceof Action.Read read) {
            seen(operation, read.key(), read.seen(), revision);
        } else if (action instanceof Action.ReadAt read) {
            seen(operation, read.key(), read.seen(), read.revision() > 0 ? read.revision() : revision);
        } else if (action instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) {
            String expect = cas.expect();
            claim(operation, cas.key(), expect == null ? EXISTS : new DiffersFrom(expect), revision);
            seen(operation, cas.key(), cas.seen(), revision);
        } else if (action instanceof Action.Delete delete) {
            deleted(operation, delete.key(), delete.deleted() == null, revision);
        } else if (action instanceof LockAction.Release release) {
            deleted(operation, release.key(), release.deleted() == null, revision);
        } else if (action instanceof Action.Txn txn) {
            Set<String> read = reads(operation, txn, revision);
            Changes.of(operation)
                    .forEach(change -> deleted(operation, change.key(), !read.contains(change.key()), revision));
        } else if (action instanceof LockAction.Try attempt) {
            createdAt(operation, attempt.key(), attempt.create(), true, revision);
            lockOwner(operation, attempt, revision);
        } else if (action instanceof LockAction.GuardedRead read) {
            seen(operation, read.key(), read.seen(), revision);
        } else if (action instanceof LockAction.GuardedWrite write && Boolean.FALSE.equals(write.succeeded())) {
            fence(operation, write, false, revision);
        } else {
            Changes.of(operation)
                    .forEach(change -> key(change.key()).indeterminate().add(change));
        }
    }

    /** A deletion whose response does not say what it found either made the revision or found nothing. */
    private void deleted(Operation operation, String key, boolean mayHaveFound, long revision) {
        if (mayHaveFound && owners.isFree(revision) && owners.inTime(operation, revision)) {
            key(key).steps().add(new KeyStep.Change(revision, operation, null, 0));
        } else {
            claim(operation, key, MISSING, revision);
        }
    }

    /** Adds the reads that come before the transaction's own change of their key, and returns their keys. */
    private Set<String> reads(Operation operation, Action.Txn txn, long revision) {
        Set<String> changed = new HashSet<>();
        Set<String> read = new HashSet<>();
        for (Action.Micro micro : txn.micros()) {
            if (!(micro instanceof Action.Micro.Read one)) {
                changed.add(micro.key());
            } else if (!changed.contains(one.key())) {
                seen(operation, one.key(), one.seen(), revision);
                read.add(one.key());
            }
        }
        return read;
    }

    private void fence(Operation operation, LockAction.GuardedWrite write, boolean held, long revision) {
        if (write.fenced()) createdAt(operation, write.holder(), write.create(), held, revision);
    }

    private void createdAt(Operation operation, String key, long create, boolean holds, long revision) {
        mention(key, create);
        claim(operation, key, new CreatedAt(create, holds), revision);
    }

    private void lockOwner(Operation operation, LockAction.Try attempt, long revision) {
        Kv owner = attempt.owner() == null ? null : attempt.owner().kv();
        if (owner != null) shown(operation, null, owner, revision);
    }

    /** The owner of a lock is its oldest key, so every contender that entered before the owner must be gone. */
    private void addLockQueues(History history) {
        List<Operation> attempts = new ArrayList<>(history.operations(LockAction.Try.class));
        attempts.removeIf(operation -> !operation.ok() || operation.revision() == 0);
        attempts.sort(Comparator.comparingLong(Operation::revision));
        Map<String, TreeMap<Long, String>> queues = new HashMap<>();
        for (Operation operation : attempts) {
            LockAction.Try attempt = (LockAction.Try) operation.action();
            TreeMap<Long, String> queue = queues.computeIfAbsent(attempt.lock(), absent -> new TreeMap<>());
            queue.put(attempt.create(), attempt.key());
            Kv owner = attempt.owner() == null ? null : attempt.owner().kv();
            Map<Long, String> older = queue.headMap(owner == null ? 0 : owner.create());
            older.forEach((create, key) -> createdAt(operation, key, create, false, operation.revision()));
            older.clear();
        }
    }

    private void add(WatchStream stream) {
        Operation watch = stream.request();
        for (WatchStream.Response response : stream.responses()) {
            Long line = response.index();
            for (WatchStream.WatchEvent event : response.events()) {
                long revision = event.revision();
                if (revision <= 0) continue;
                if (event.prev() != null) shown(watch, line, event.prev(), revision - 1);
                if (event.delete()) {
                    List<KeyStep> steps = key(event.kv().key()).steps();
                    steps.add(new KeyStep.Observation(revision - 1, watch, line, EXISTS));
                    steps.add(new KeyStep.Observation(revision, watch, line, MISSING));
                } else {
                    shown(watch, line, event.kv(), revision);
                }
            }
        }
    }

    private void seen(Operation operation, String key, @Nullable Seen seen, long revision) {
        if (seen == null || revision == 0 && seen.missing()) return;
        Kv kv = seen.kv();
        if (kv == null) claim(operation, key, MISSING, revision);
        else shown(operation, null, kv, revision);
    }

    private void shown(Operation operation, @Nullable Long line, Kv kv, long revision) {
        if (revision <= 0) return;
        mention(kv.key(), kv.create());
        mention(kv.key(), kv.mod());
        key(kv.key()).steps().add(new KeyStep.Observation(revision, operation, line, new Is(kv)));
    }

    private void mention(String key, long revision) {
        if (owners.isFree(revision)) key(key).steps().add(new KeyStep.Mention(revision));
    }

    private void claim(Operation operation, String key, Claim claim, long revision) {
        key(key).steps().add(new KeyStep.Observation(revision, operation, null, claim));
    }
}
