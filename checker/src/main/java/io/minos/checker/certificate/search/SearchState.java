package io.minos.checker.certificate.search;

import io.minos.checker.linear.Budget;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Replay;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Journal;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a search has taken so far, which it can take back. The verifier's own replay decides whether a step is
 * possible, so no translation stands between the history and the search.
 */
final class SearchState {
    /** Ends a search whose budget is spent. */
    static final class OutOfBudget extends RuntimeException {
        OutOfBudget() {
            super(null, null, false, false);
        }
    }

    final ReplayScope scope;
    final StoreContract contract;
    final SequentialStore store;
    final Journal journal;
    final Candidates candidates;
    final List<CertificateStep> steps = new ArrayList<>();
    /** The candidate of each step. */
    final List<Candidate> taken = new ArrayList<>();
    /** The leases that exist, each with its expiry. */
    final Map<Long, Candidate> liveLeases = new TreeMap<>();

    /** Null except in the pass that follows the schedule. */
    @Nullable
    RevisionSchedule schedule;

    private final Replay replay;
    private final Budget budget;
    private final DueList byInvocation;
    private final DueList byCompletion;
    private final DueList byRevision;
    /** Whether no later step can depend on the earlier values of a key, so that only its present value counts. */
    private final boolean forgetsPast;

    private final Map<Object, Long> hashParts = new HashMap<>();
    private long hash;
    private long attemptsLeft;

    SearchState(ReplayScope scope, Budget budget, long attemptsMax) {
        this.scope = scope;
        this.budget = budget;
        attemptsLeft = attemptsMax;
        contract = scope.contract();
        replay = new Replay(scope);
        store = replay.store();
        journal = store.journal();
        candidates = new Candidates(scope, store);
        byInvocation = new DueList(candidates.due, any -> true, Comparator.comparingLong(Candidate::invoked));
        byCompletion = new DueList(candidates.due, any -> true, Comparator.comparingLong(Candidate::completed));
        byRevision =
                new DueList(candidates.due, one -> one.revision != 0, Comparator.comparingLong(one -> one.revision));
        forgetsPast = !contract.revisions()
                && !candidates.allows(Deviation.STALE_READ)
                && !candidates.allows(Deviation.LOST_UPDATE)
                && !candidates.allows(Deviation.DUPLICATE_WRITE)
                && !candidates.allows(Deviation.FAILED_WRITE_APPLIED)
                && !candidates.mayLose()
                && !has(OperationFamily.WATCHES)
                && !has(OperationFamily.LOCKS);
    }

    boolean has(OperationFamily family) {
        return scope.operations().stream().anyMatch(operation -> operation.family() == family);
    }

    /** Returns the operation that is due and that completed first; null when the certificate is complete. */
    @Nullable
    Candidate mostUrgent() {
        return byCompletion.first();
    }

    /** Returns the moment before which the next step must begin. */
    Moment deadline() {
        Candidate urgent = mostUrgent();
        return urgent == null
                ? Moment.NEVER
                : Objects.requireNonNull(urgent.operation).completed();
    }

    /** Returns the operation that is due at the lowest revision. */
    @Nullable
    Candidate lowestRevision() {
        return byRevision.first();
    }

    /** Returns whether real time lets a candidate come next. */
    boolean isOpen(Candidate candidate) {
        return !candidate.isTaken && candidate.invoked() < deadline().index();
    }

    /** Returns the operations that are due, and that real time lets come next. */
    List<Candidate> open() {
        List<Candidate> open = new ArrayList<>();
        for (Candidate one = byInvocation.first(); one != null && isOpen(one); one = byInvocation.after(one)) {
            open.add(one);
        }
        return open;
    }

    long hash() {
        return mix(
                hash,
                store.revision() * (contract.revisions() ? 1 : 0) + store.compactRevision() * 0x9e3779b97f4a7c15L);
    }

    int position() {
        return replay.position();
    }

    /** Returns the changes of keys that the last step has made. */
    List<KeyVersion> lastChanges() {
        List<KeyVersion> log = store.log();
        int from = log.size();
        while (from > 0 && log.get(from - 1).position() == position()) from--;
        return log.subList(from, log.size());
    }

    /**
     * Takes every operation that is possible now, and that cannot be a mistake.
     *
     * @param changed what the last step may have changed; null if that is anything
     * @param triedBefore the deadline before that step. What was open then was impossible then.
     */
    void takeHarmless(@Nullable Footprint changed, long triedBefore) {
        for (Candidate one = byInvocation.first(); one != null && isOpen(one); one = byInvocation.after(one)) {
            if (one.revision != 0 && one.revision != store.revision()) continue;
            // At the present revision, an operation can only be one that changes no key.
            boolean isHarmless = one.isHarmless
                    || (one.revision != 0 && one.footprint.writes().stream().allMatch(Cell.OfKey.class::isInstance));
            if (isHarmless
                    && (changed == null
                            || one.invoked() >= triedBefore
                            || one.footprint.touchesAny(changed.writes()))) {
                take(one, one.step);
            }
        }
    }

    /** Takes a step, or else changes nothing and returns why the step is impossible. */
    @Nullable
    Mismatch take(Candidate candidate, CertificateStep step) {
        if (attemptsLeft-- <= 0 || !budget.spend(0)) throw new OutOfBudget();
        int mark = journal.mark();
        Moment deadline = deadline();
        try {
            replay.take(step);
            Moment clock = replay.clock();
            if (clock.index() > deadline.index() || clock.nanos() > deadline.nanos()) {
                List<Cell> cells = candidate.footprint.cells();
                throw new Mismatch(cells.isEmpty() ? Cell.REVISION : cells.get(0), () -> "it is too early for that");
            }
        } catch (Mismatch mismatch) {
            journal.undoTo(mark);
            return mismatch;
        }
        journal.append(steps, step);
        journal.append(taken, candidate);
        long before = hash;
        boolean isUsedUp = candidate.operation != null;
        if (isUsedUp) setTaken(candidate, true);
        journal.onUndo(() -> {
            hash = before;
            if (isUsedUp) setTaken(candidate, false);
        });
        note(candidate, step);
        return null;
    }

    private void setTaken(Candidate candidate, boolean isTaken) {
        candidate.isTaken = isTaken;
        ValueNeeds.count(candidate, isTaken ? -1 : 1);
        if (!candidate.isDue) return;
        for (DueList list : List.of(byInvocation, byCompletion, byRevision)) {
            if (isTaken) list.remove(candidate);
            else list.restore(candidate);
        }
    }

    /** Keeps the hash a function of what was taken, and of all state that a later step can depend on. */
    private void note(Candidate candidate, CertificateStep step) {
        RecordedOperation operation = candidate.operation;
        if (operation != null) {
            Deviation deviation = candidate.deviation();
            if (operation.instruction() instanceof Instruction.Begin begin) setHashPart(begin, hash);
            if (operation.instruction() instanceof KeyInstructions.Listing listing && listing.since() != null) {
                setHashPart(listing.since(), 0);
            }
            hash ^= mix(operation.id(), deviation == null ? -1 : deviation.ordinal());
        }
        for (Cell cell : candidate.footprint.writes()) {
            if (cell instanceof Cell.OfLease lease) {
                SequentialStore.LiveLease live = store.lease(lease.id());
                journal.set(liveLeases, lease.id(), live == null ? null : candidates.expiry(lease.id()));
                long present = live == null ? 0 : mix(live.livesUntilNanos(), live.ttlSeconds());
                setHashPart(cell, candidates.mayLose() ? mix(hashParts.getOrDefault(cell, 0L), present) : present);
            } else if (cell instanceof Cell.OfKey key && forgetsPast) {
                KeyEntry entry = store.get(key.key(), SequentialStore.View.PRESENT);
                setHashPart(cell, entry == null ? 0 : mix(digest(entry.value()), entry.lease()));
            } else {
                long cause = operation != null
                        ? operation.id()
                        : step instanceof CertificateStep.Deviate loss ? -loss.operation() : step.hashCode();
                setHashPart(cell, mix(hashParts.getOrDefault(cell, 0L), mix(cause, revisionAsSeen(candidate, cell))));
            }
        }
    }

    /** Unless a response shows the revision of a change, it matters only between which reads of its key it lies. */
    private long revisionAsSeen(Candidate candidate, Cell cell) {
        RevisionHints hints = candidates.hints;
        if (hints == null) return 0;
        RecordedOperation operation = candidate.operation;
        boolean isShown = candidate.isDue
                || hints.keyChangedAt(store.revision()) != null
                || (operation != null && operation.family() == OperationFamily.API);
        return !isShown && cell instanceof Cell.OfKey key && !hints.isCompared(key.key(), store.revision())
                ? -hints.nextSightingAt(key.key(), store.revision())
                : store.revision();
    }

    private void setHashPart(Object name, long part) {
        long old = hashParts.getOrDefault(name, 0L);
        long salt = name instanceof Cell.OfKey key ? digest(key.key()) : name.hashCode();
        hash ^= (old == 0 ? 0 : mix(salt, old)) ^ (part == 0 ? 0 : mix(salt, part));
        journal.set(hashParts, name, part == 0 ? null : part);
    }

    /** The 32 bits of a string's own hash are too few, and similar short strings share them. */
    private static long digest(String text) {
        long digest = text.length();
        for (int i = 0; i < text.length(); i++) digest = digest * 0x100000001b3L + text.charAt(i);
        return digest;
    }

    /** SplitMix64's finalizer over both numbers. */
    private static long mix(long one, long other) {
        long mixed =
                (one + 0x632be59bd9b4e019L) * 0x9e3779b97f4a7c15L + Long.rotateLeft(other * 0xc2b2ae3d27d4eb4fL, 29);
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    /** Returns whether the search may keep so many more words in memory. */
    boolean mayKeep(long words) {
        return budget.spend(words);
    }
}
