package io.minos.checker.certificate.search;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.LeaseInstructions;
import io.minos.verifier.action.ObjectInstructions;
import io.minos.verifier.action.QueueInstructions;
import io.minos.verifier.action.RangeQuery;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Everything that can happen in one history, indexed by the cells that it changes. */
final class Candidates {
    final List<Candidate> due = new ArrayList<>();
    /** The operations without a response, in the order of their invocations. */
    final List<Candidate> indeterminate = new ArrayList<>();

    final ValueNeeds needs;
    final @Nullable RevisionHints hints;

    private final SequentialStore store;
    private final StoreContract contract;
    private final List<Candidate> all = new ArrayList<>();
    private final Map<Cell, List<Candidate>> optionalWriters = new HashMap<>();
    private final Map<Long, Candidate> expiries = new HashMap<>();
    private final Map<Long, Set<String>> keysOfLeases = new TreeMap<>();
    private final Map<Long, Integer> grants = new TreeMap<>();
    private final Set<String> rewrittenKeys = new HashSet<>();
    private final Set<Deviation> allowed = new HashSet<>();

    Candidates(ReplayScope scope, SequentialStore store) {
        this.store = store;
        contract = scope.contract();
        for (Deviation deviation : Deviation.values()) {
            if (scope.allowances().allows(deviation)) allowed.add(deviation);
        }
        Set<String> written = new HashSet<>();
        scope.operations()
                .forEach(operation -> operation.instruction().visit(part -> register(operation, part, written)));
        needs = new ValueNeeds(store, contract, rewrittenKeys);
        grants.keySet().forEach(this::addExpiries);
        Map<Long, Candidate> beginnings = new HashMap<>();
        for (RecordedOperation operation : scope.operations()) {
            if (operation.outcome() != Outcome.FAILED) addOperation(operation, beginnings);
            addEffectsThatDeviate(operation);
        }
        if (allows(Deviation.STALE_READ) || allows(Deviation.LOST_UPDATE)) orderWritesThatAreReadTogether();
        hints = contract.revisions() ? new RevisionHints(all, contract) : null;
    }

    boolean allows(Deviation deviation) {
        return allowed.contains(deviation);
    }

    /** Returns the candidates that change a cell and that the certificate need not have, the oldest first. */
    List<Candidate> optionalWriters(Cell cell) {
        return optionalWriters.getOrDefault(cell, List.of());
    }

    @Nullable
    Candidate expiry(long lease) {
        return expiries.get(lease);
    }

    boolean mayLose() {
        return allows(Deviation.LOST_WRITE) || allows(Deviation.DIRTY_READ);
    }

    private void register(RecordedOperation operation, Instruction part, Set<String> written) {
        if (part instanceof LeaseInstructions.Grant && operation.mayTakeEffect()) {
            grants.merge(part.lease(), 1, Integer::sum);
        }
        if (part instanceof KeyInstructions.Put put && put.lease() != 0) {
            keysOfLeases.computeIfAbsent(put.lease(), absent -> new TreeSet<>()).add(put.key());
            rewrittenKeys.add(put.key());
        }
        if (part.writes() && part.keys() != null && !written.add(part.keys().first())) {
            rewrittenKeys.add(part.keys().first());
        }
    }

    private void addExpiries(long lease) {
        List<Cell> ofLease = List.of(new Cell.OfLease(lease));
        List<Cell> keys = keysOfLeases.getOrDefault(lease, Set.of()).stream()
                .<Cell>map(Cell.OfKey::new)
                .toList();
        Footprint whole = Footprint.NONE.changing(ofLease);
        expiries.put(
                lease,
                addExpiry(
                        new CertificateStep.Expire(lease, null),
                        contract.behindAdapter() ? whole : whole.changing(keys)));
        if (!contract.behindAdapter()) return;
        for (Cell key : keys) {
            addExpiry(
                    new CertificateStep.Expire(lease, key.toString()),
                    new Footprint(List.of(), ofLease, List.of()).changing(List.of(key)));
        }
    }

    private Candidate addExpiry(CertificateStep step, Footprint footprint) {
        var expiry = new Candidate(step, null, false, footprint);
        expiry.deletes = true;
        add(expiry, List.of());
        return expiry;
    }

    private void addOperation(RecordedOperation operation, Map<Long, Candidate> beginnings) {
        List<Instruction> parts = new ArrayList<>(2);
        Footprint.visitPerformed(operation.instruction(), parts::add);
        boolean isDue = operation.outcome() == Outcome.ANSWERED;
        boolean isRefused = operation.refusal() != null;
        var candidate = new Candidate(
                new CertificateStep.Perform(operation.id()),
                operation,
                isDue,
                Footprint.of(parts, isRefused, store, keysOfLeases));
        candidate.revision = contract.revisions() && !operation.serializable() ? operation.revision() : 0;
        candidate.isHarmless = isDue && candidate.footprint.writes().isEmpty();
        candidate.blamesAllCells = isRefused || !isDue;
        candidate.makesRevision =
                isDue && !isRefused && CertificateSearch.certainlyChangesKeys(operation.instruction());
        Candidate reader = candidate;
        for (Instruction part : parts) {
            candidate.blamesAllCells |= isAboutSeveralKeys(part);
            // A renewal that comes early only postpones an expiry that must follow it anyway.
            candidate.isHarmless |=
                    part instanceof LeaseInstructions.Renew && grants.getOrDefault(part.lease(), 0) == 1;
            if (part instanceof Instruction.Begin) beginnings.put(operation.id(), candidate);
            // A read that is not atomic needs its values only until it has begun.
            if (part instanceof KeyInstructions.Listing listing && listing.since() != null) {
                reader = beginnings.getOrDefault(listing.since().operation(), candidate);
            }
        }
        if (isDue) needs.addReader(reader, operation, parts);
        if (!isDue) indeterminate.add(candidate);
        add(candidate, isRefused ? List.of() : parts);
    }

    private static boolean isAboutSeveralKeys(Instruction part) {
        return part instanceof RangeQuery
                || part instanceof QueueInstructions.Owner
                || part instanceof QueueInstructions.Leader
                || part instanceof QueueInstructions.Acquired
                || part instanceof ObjectInstructions.Transfer
                || (part instanceof KeyInstructions.Delete delete
                        && !delete.keys().isSingleKey())
                || (part instanceof Branch branch
                        && (!Boolean.TRUE.equals(branch.succeeded())
                                || branch.comparisons().stream()
                                        .anyMatch(one -> !one.keys().isSingleKey())));
    }

    private void addEffectsThatDeviate(RecordedOperation operation) {
        boolean isRefused = !operation.mayTakeEffect() || operation.hasFailedCondition();
        boolean mayRepeat = allows(Deviation.DUPLICATE_WRITE) && operation.mayTakeEffect();
        boolean mayApply = allows(Deviation.FAILED_WRITE_APPLIED) && isRefused;
        if (!mayRepeat && !mayApply) return;
        List<Instruction> parts = new ArrayList<>();
        // What the response says about the first effect says nothing about this one.
        operation
                .instruction()
                .visit(part -> parts.add(
                        part instanceof KeyInstructions.Delete delete
                                ? new KeyInstructions.Delete(delete.keys(), KeyInstructions.UNSTATED)
                                : part));
        if (parts.stream().noneMatch(part -> part.writes() && part.keys() != null)) return;
        for (Deviation deviation : List.of(Deviation.FAILED_WRITE_APPLIED, Deviation.DUPLICATE_WRITE)) {
            if (deviation == Deviation.DUPLICATE_WRITE ? !mayRepeat : !mayApply) continue;
            var effect = new Candidate(
                    new CertificateStep.Deviate(deviation, operation.id(), 0, 0),
                    operation,
                    false,
                    Footprint.of(parts, false, store, keysOfLeases));
            effect.blamesAllCells = true;
            add(effect, parts);
        }
    }

    private void add(Candidate candidate, List<Instruction> parts) {
        for (Instruction part : parts) {
            candidate.deletes |= Footprint.changes(part)
                    && (part instanceof KeyInstructions.Delete || part instanceof LeaseInstructions.Revoke);
        }
        needs.addSupplier(candidate, parts);
        all.add(candidate);
        if (candidate.isDue) {
            candidate.number = due.size();
            due.add(candidate);
            return;
        }
        candidate
                .footprint
                .writes()
                .forEach(cell -> optionalWriters
                        .computeIfAbsent(cell, absent -> new ArrayList<>())
                        .add(candidate));
    }

    /**
     * A stale read of several keys can show the order of two writes that otherwise commute. So each writer also counts
     * as a writer of one key of every such read that includes its own keys.
     */
    private void orderWritesThatAreReadTogether() {
        Map<Cell, Set<Cell>> representatives = new HashMap<>();
        Set<Object> seen = new HashSet<>();
        for (Candidate reader : due) {
            RecordedOperation operation = reader.operation;
            boolean isAtomic = operation != null
                    && !operation.isFinalRead()
                    && !operation.f().equals("watch-response")
                    && !(operation.instruction() instanceof KeyInstructions.Listing listing && listing.since() != null);
            if (!isAtomic || !seen.add(List.of(reader.footprint.cells(), reader.footprint.spans()))) continue;
            List<Cell> keys = reader.footprint.allCells(store).stream()
                    .filter(Cell.OfKey.class::isInstance)
                    .toList();
            if (keys.size() < 2) continue;
            keys.forEach(key -> representatives
                    .computeIfAbsent(key, absent -> new HashSet<>())
                    .add(keys.get(0)));
        }
        for (Candidate writer : all) {
            List<Cell> more = writer.footprint.writes().stream()
                    .flatMap(cell -> representatives.getOrDefault(cell, Set.of()).stream())
                    .distinct()
                    .toList();
            if (more.isEmpty()) continue;
            if (!writer.isDue) {
                more.stream()
                        .filter(cell -> !writer.footprint.writes().contains(cell))
                        .forEach(cell -> optionalWriters
                                .computeIfAbsent(cell, absent -> new ArrayList<>())
                                .add(writer));
            }
            writer.footprint = writer.footprint.changing(more);
        }
        optionalWriters.values().forEach(writers -> writers.sort(Comparator.comparingLong(Candidate::invoked)));
    }
}
