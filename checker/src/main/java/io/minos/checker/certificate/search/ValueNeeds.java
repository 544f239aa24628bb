package io.minos.checker.certificate.search;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.LeaseInstructions;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts, for each value of a key, the responses that are still to show it and the requests that can still write it. A
 * step that removes a value with such a response and without such a request is a dead end, however late that would
 * show. The existence of a lease is counted in the same way.
 */
final class ValueNeeds {
    static final class Need {
        final Cell cell;
        /** Null for a key that is absent, and for a lease. */
        final @Nullable String value;

        int readers;
        int suppliers;
        /** Whether an indeterminate request compares a key with this value, which no response says. */
        boolean isCompared;

        @Nullable
        Candidate lastReader;

        private Need(Cell cell, @Nullable String value) {
            this.cell = cell;
            this.value = value;
        }

        boolean isUnmet() {
            return readers > 0 && suppliers == 0;
        }
    }

    private record Name(Cell cell, @Nullable String value) {}

    private final Map<Name, Need> all = new HashMap<>();
    private final SequentialStore store;
    private final StoreContract contract;
    /** The order of the writes matters only for a key that has several. */
    private final Set<String> rewrittenKeys;

    ValueNeeds(SequentialStore store, StoreContract contract, Set<String> rewrittenKeys) {
        this.store = store;
        this.contract = contract;
        this.rewrittenKeys = rewrittenKeys;
    }

    @Nullable
    Need of(Cell cell, @Nullable String value) {
        return all.get(new Name(cell, value));
    }

    private Need named(Cell cell, @Nullable String value) {
        return all.computeIfAbsent(new Name(cell, value), absent -> new Need(cell, value));
    }

    /** Revisions order the writes by themselves, so with revisions only the leases are counted. */
    private void add(List<Need> needs, String key, @Nullable String value) {
        if (!contract.revisions() && rewrittenKeys.contains(key)) needs.add(named(new Cell.OfKey(key), value));
    }

    /** Counts what an operation's response needs against the candidate that must see it. */
    void addReader(Candidate reader, RecordedOperation operation, List<Instruction> parts) {
        List<Need> needs = new ArrayList<>(0);
        for (Instruction part : operation.refusal() == null ? parts : List.<Instruction>of()) {
            if (part instanceof KeyInstructions.Get get) add(needs, get.key(), value(get.shown()));
            if (part instanceof KeyInstructions.Listing listing && !contract.revisions()) {
                addListed(needs, listing, operation);
            }
            if (part instanceof Branch branch && Boolean.TRUE.equals(branch.succeeded())) {
                branch.comparisons().stream()
                        .filter(one -> one.field() == EntryField.VALUE
                                && one.keys().isSingleKey()
                                && one.relation() == Comparison.Relation.EQUAL)
                        .forEach(one ->
                                add(needs, one.keys().first(), one.operand().value()));
            }
            // Without a revision, the response to a lock does not say whether the request has put its key.
            boolean needsLease = (part instanceof KeyInstructions.Put
                            && part.lease() != 0
                            && !operation.f().equals("lock-try"))
                    || (part instanceof LeaseInstructions.Renew && part.writes())
                    || (part instanceof LeaseInstructions.Revoke revoke && revoke.mustExist());
            if (needsLease) needs.add(named(new Cell.OfLease(part.lease()), null));
        }
        for (Need need : needs) {
            need.readers++;
            if (need.lastReader == null || need.lastReader.invoked() < reader.invoked()) need.lastReader = reader;
        }
        if (!needs.isEmpty()) reader.needs = List.copyOf(needs);
    }

    /** Only a final read also counts for the keys that it lacks, which are many. */
    private void addListed(List<Need> needs, KeyInstructions.Listing listing, RecordedOperation operation) {
        Set<String> absent = operation.isFinalRead() ? new HashSet<>(store.keys(listing.keys())) : new HashSet<>();
        for (KeyEntry entry : listing.shown()) {
            absent.remove(entry.key());
            if (rewrittenKeys.contains(entry.key()) && contract.isListed().test(entry.key())) {
                add(needs, entry.key(), entry.value());
            }
        }
        absent.stream().filter(contract.isListed()).forEach(key -> add(needs, key, null));
    }

    /** Notes what a candidate may write. An expiry is never used up, and a deviation is not counted on. */
    void addSupplier(Candidate supplier, List<Instruction> parts) {
        List<Need> supplies = new ArrayList<>(1);
        for (Instruction part : parts) {
            if (part instanceof KeyInstructions.Put put) add(supplies, put.key(), put.value());
            if (part instanceof Comparison comparison
                    && comparison.field() == EntryField.VALUE
                    && !supplier.isDue
                    && !contract.revisions()) {
                named(
                                new Cell.OfKey(comparison.keys().first()),
                                comparison.operand().value())
                        .isCompared = true;
            }
            if (part instanceof LeaseInstructions.Grant) supplies.add(named(new Cell.OfLease(part.lease()), null));
        }
        if (supplier.deletes) {
            for (Cell cell : supplier.footprint.writes()) {
                if (cell instanceof Cell.OfKey key) add(supplies, key.key(), null);
            }
        }
        if (supplier.deviation() == null) supplies.forEach(need -> need.suppliers++);
        if (!supplies.isEmpty()) supplier.supplies = List.copyOf(supplies);
    }

    /** @param change -1 when the candidate is taken, and 1 when that is undone */
    static void count(Candidate candidate, int change) {
        for (Need need : candidate.needs) need.readers += change;
        if (candidate.deviation() != null) return;
        for (Need need : candidate.supplies) need.suppliers += change;
    }

    static @Nullable String value(@Nullable KeyEntry entry) {
        return entry == null ? null : entry.value();
    }
}
