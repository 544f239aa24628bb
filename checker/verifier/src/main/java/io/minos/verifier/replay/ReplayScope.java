package io.minos.verifier.replay;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions.Listing;
import io.minos.verifier.action.KeyInstructions.Put;
import io.minos.verifier.action.LeaseInstructions.Grant;
import io.minos.verifier.action.LeaseInstructions.Revoke;
import io.minos.verifier.action.RevisionInstructions;
import io.minos.verifier.action.RevisionInstructions.Compact;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.HistoryHeader;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.replay.RunCertificate.Claim;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operations are replayed. An operation is not covered if the verifier does not know it, or the run has
 * not asked for its guarantee. The keys and leases that such an operation may have changed are <em>foreign</em>, and
 * an operation that depends on a foreign key or lease is not covered either.
 *
 * <p>A step may set the store's revision back, so a replay with steps compares values, and the periods between the
 * windows of those steps are replayed once more, exactly. To such a period, all earlier writes are foreign.
 */
public final class ReplayScope {
    /** The keys of Minos's own probes, some of which are written outside the history. */
    private static final String PROBES = "p/";

    private record Written(String key, @Nullable String value) {}

    private final HistoryHeader header;
    private final Claim claim;
    private final Allowances allowances;
    private final long fromNanos;
    private final Set<OperationFamily> families = EnumSet.noneOf(OperationFamily.class);
    private final long lastLossNanos;
    private final boolean revisions;
    /** Whether only the values are replayed, of which each must still show the revision of its write. */
    private final boolean keepsMods;

    private final boolean behindAdapter;
    /** Every key that a request writes, with the time of the first such request. */
    private final NavigableMap<String, Long> firstWriteNanos = new TreeMap<>();

    private final Set<String> writtenAreas = new HashSet<>();
    private final Set<String> unlistedKeys = new HashSet<>();
    private final Set<String> unwatchedKeys = new HashSet<>();
    private final Map<Long, RecordedOperation> grants = new HashMap<>();
    /** For each key, its acknowledged writes that depend on nothing, in the order of their invocations. */
    private final Map<String, List<RecordedOperation>> overwrites = new HashMap<>();
    /** For each key and value, the revision that the store has acknowledged; 0 if several requests write that value. */
    private final Map<Written, Long> acknowledgedMods = new HashMap<>();

    private final Map<Long, Long> firstRevocationNanos = new HashMap<>();
    private final NavigableMap<String, Boolean> foreignKeys = new TreeMap<>();
    private final Set<Long> foreignLeases = new HashSet<>();
    private boolean hasOtherWriters;
    private boolean othersCompact;
    private @Nullable Moment gapsSince;
    private List<RecordedOperation> covered;

    /** Covers a whole history, for a certificate that may have these steps. */
    public ReplayScope(ParsedHistory history, Claim claim, Allowances allowances) {
        this(history, claim, allowances, Long.MIN_VALUE, history.operations(), null);
    }

    /** Covers the members of a {@link WeakScope} in place of the operations that the sequential store replays. */
    ReplayScope(ParsedHistory history, Predicate<RecordedOperation> isMember) {
        this(history, Claim.WHOLE, Allowances.NONE, Long.MIN_VALUE, history.operations(), isMember);
    }

    /** Covers the operations that began between two times. Those that were still open at the end are indeterminate. */
    public static ReplayScope ofPeriod(
            ParsedHistory history, Claim claim, Allowances allowances, long fromNanos, long toNanos) {
        var later = new LaterSightings(
                history.operations(),
                one -> one.completed().nanos() >= toNanos
                        && one.outcome() == Outcome.ANSWERED
                        && one.family().isGuaranteed(history.header())
                        && !claim.withoutFamilies().contains(one.family())
                        && !claim.withoutOperations().contains(one.id())
                        && !allowances.mayDiverge(one));
        List<RecordedOperation> operations = history.operations().stream()
                .filter(one -> one.invoked().nanos() < toNanos)
                .map(one -> one.completed().nanos() < toNanos ? later.claimedOf(one) : one.unanswered())
                .filter(one -> one.outcome() == Outcome.ANSWERED || one.writes())
                .toList();
        return new ReplayScope(history, claim, Allowances.NONE, fromNanos, operations, null);
    }

    private ReplayScope(
            ParsedHistory history,
            Claim claim,
            Allowances allowances,
            long fromNanos,
            List<RecordedOperation> operations,
            @Nullable Predicate<RecordedOperation> isMember) {
        this.header = history.header();
        this.claim = claim;
        this.allowances = allowances;
        this.fromNanos = fromNanos;
        for (OperationFamily family : OperationFamily.values()) {
            if (family.isGuaranteed(header) && !claim.withoutFamilies().contains(family)) families.add(family);
        }
        lastLossNanos = allowances.lastLossNanos();
        covered = operations;
        revisions = isExact() && history.hasRevisions();
        keepsMods = !isExact() && history.hasRevisions();
        // Beside keys with revisions, the change of an object without one may or may not have made a revision.
        if (revisions
                && history.operations().stream().noneMatch(one -> one.family().isOfObjects() && one.revision() != 0)) {
            families.removeIf(OperationFamily::isOfObjects);
        }
        behindAdapter = header.namesStore() && history.operations().stream().allMatch(one -> one.revision() == 0);
        hasOtherWriters = header.isShared() || header.isOfTest();
        gapsSince = hasOtherWriters || header.hasSparseRevisions() ? new Moment(0, 0) : null;
        // Another program need not record its compactions.
        othersCompact = hasOtherWriters
                || header.compactsItself()
                || (!header.namesStore()
                        && history.operations().stream()
                                .noneMatch(one -> one.f().equals("compact")));
        covered.forEach(operation -> operation.instruction().visit(part -> register(operation, part)));
        int before;
        do {
            before = covered.size();
            covered = withoutUncovered(covered, isMember == null ? this::isReplayable : isMember);
        } while (covered.size() < before);
    }

    private void register(RecordedOperation operation, Instruction part) {
        if (part instanceof Grant) grants.putIfAbsent(part.lease(), operation);
        if (part instanceof Revoke) {
            firstRevocationNanos.putIfAbsent(part.lease(), operation.invoked().nanos());
        }
        KeySpan keys = part.writes() ? part.keys() : null;
        if (keys == null || !keys.isSingleKey()) return;
        String key = keys.first();
        if (firstWriteNanos.putIfAbsent(key, operation.invoked().nanos()) == null) writtenAreas.add(area(key));
        if (!isExact()
                && operation.outcome() == Outcome.ANSWERED
                && operation.mayTakeEffect()
                && part instanceof Put
                && !operation.instruction().contains(Branch.class::isInstance)) {
            overwrites.computeIfAbsent(key, absent -> new ArrayList<>()).add(operation);
        }
        if (keepsMods && part instanceof Put put) {
            acknowledgedMods.merge(new Written(key, put.value()), operation.revision(), (first, second) -> 0L);
        }
        // Without revisions, a store may keep its objects and locks in any form, and its sets and leases from watches.
        OperationFamily family = operation.family();
        if (family.isOfObjects()
                || (family == OperationFamily.LOCKS && operation.f().equals("lock-try") && !revisions)) {
            unlistedKeys.add(key);
        }
        if (!revisions && family != OperationFamily.REGISTERS && family != OperationFamily.TRANSACTIONS) {
            unwatchedKeys.add(key);
        }
    }

    private static String area(String key) {
        return key.substring(0, key.indexOf('/') + 1);
    }

    private List<RecordedOperation> withoutUncovered(
            List<RecordedOperation> operations, Predicate<RecordedOperation> isKnown) {
        List<RecordedOperation> kept = new ArrayList<>(operations.size());
        for (RecordedOperation operation : operations) {
            boolean isCovered =
                    isKnown.test(operation) && !operation.instruction().contains(this::dependsOnForeign);
            if (isCovered) kept.add(operation);
            else if (operation.mayTakeEffect() || operation.beganNanos() <= fromNanos) {
                operation.instruction().visit(part -> makeForeign(operation, part));
            }
        }
        return kept;
    }

    private boolean isReplayable(RecordedOperation operation) {
        OperationFamily family = operation.family();
        if (!families.contains(family) || claim.withoutOperations().contains(operation.id())) return false;
        if (operation.beganNanos() <= fromNanos) return false;
        if (operation.serializable() && (!revisions || operation.revision() == 0)) return false;
        if (othersCompact && RevisionInstructions.COMPACTED.equals(operation.refusal())) return false;
        return switch (family) {
            case COMPACTIONS, API, ELECTIONS -> revisions;
            // A change of such an object builds on the one before it, so that no single one can be undone.
            case COUNTERS, BANKS, LISTS -> operation.beganNanos() > lastLossNanos;
            default -> true;
        };
    }

    /** A listing and a watch are compared key by key, so they only pass over the foreign keys. */
    private boolean dependsOnForeign(Instruction part) {
        long lease = part.lease();
        boolean mayPreExist = header.isShared() || header.isOfTest() || grants.isEmpty();
        if (lease != 0 && (foreignLeases.contains(lease) || (mayPreExist && !grants.containsKey(lease)))) {
            return true;
        }
        if (!hasOtherWriters || part instanceof Listing || part instanceof WatchDelivery) return false;
        KeySpan keys = part.keys();
        return keys != null
                && (keys.isSingleKey()
                        ? isForeign(keys.first())
                        : !keys.within(foreignKeys).isEmpty());
    }

    private void makeForeign(RecordedOperation operation, Instruction part) {
        othersCompact |= part instanceof Compact;
        if (!part.writes() || part instanceof Compact) return;
        hasOtherWriters = true;
        if (gapsSince == null || operation.invoked().index() < gapsSince.index()) gapsSince = operation.invoked();
        if (part.lease() != 0) foreignLeases.add(part.lease());
        KeySpan keys = part.keys();
        if (keys != null) keys.within(firstWriteNanos).keySet().forEach(key -> foreignKeys.put(key, true));
    }

    /** Other writers keep to areas of their own, so a key beside those that the history writes is not theirs. */
    private boolean isForeign(String key) {
        if (!hasOtherWriters) return false;
        if (firstWriteNanos.containsKey(key)) return foreignKeys.containsKey(key);
        return header.isOfTest() || key.startsWith(PROBES) || !writtenAreas.contains(area(key));
    }

    /** Returns the operations that are covered, in the order of their ids. */
    public List<RecordedOperation> operations() {
        return covered;
    }

    public Set<String> keys() {
        return firstWriteNanos.keySet();
    }

    public Allowances allowances() {
        return allowances;
    }

    /** Returns whether no step may fall short of the sequential store. */
    public boolean isExact() {
        return allowances.isEmpty();
    }

    public StoreContract contract() {
        return new StoreContract(
                revisions,
                header.omitsFields(),
                header.skipsEvents(),
                othersCompact,
                behindAdapter,
                key -> !unlistedKeys.contains(key) && !isForeign(key),
                key -> !unlistedKeys.contains(key) && !unwatchedKeys.contains(key) && !isForeign(key),
                key -> wasWrittenBy(new Cell.OfKey(key), lastLossNanos),
                held -> !keepsMods || unlistedKeys.contains(held.key())
                        ? 0
                        : acknowledgedMods.getOrDefault(new Written(held.key(), held.value()), 0L));
    }

    /** Returns from when on writes that are not replayed can make revisions; null if none can. */
    public @Nullable Moment gapsSince() {
        return gapsSince;
    }

    /** Returns whether a request to write a key, or to grant a lease, was sent by a time. */
    public boolean wasWrittenBy(Cell cell, long nanos) {
        RecordedOperation grant = cell instanceof Cell.OfLease(long id) ? grants.get(id) : null;
        Long first = cell instanceof Cell.OfKey(String key)
                ? firstWriteNanos.get(key)
                : grant == null ? null : (Long) grant.invoked().nanos();
        return first != null && first <= nanos;
    }

    /** Returns whether members that diverged by one time can still differ in a cell at another. A plain write ends that. */
    boolean mayDiffer(Cell cell, long divergedNanos, long nanos) {
        List<RecordedOperation> writes = overwrites.getOrDefault(cell.toString(), List.of());
        int next = SequentialStore.countWhile(writes, one -> one.invoked().nanos() <= divergedNanos);
        return wasWrittenBy(cell, divergedNanos)
                && writes.subList(next, writes.size()).stream()
                        .takeWhile(one -> one.invoked().nanos() < nanos)
                        .noneMatch(one -> one.completed().nanos() < nanos);
    }

    /** Returns the operation that has granted a lease; 0 if there is none. */
    long grantOf(long lease) {
        RecordedOperation grant = grants.get(lease);
        return grant == null ? 0 : grant.id();
    }

    long firstRevocationNanos(long lease) {
        return firstRevocationNanos.getOrDefault(lease, Long.MAX_VALUE);
    }
}
