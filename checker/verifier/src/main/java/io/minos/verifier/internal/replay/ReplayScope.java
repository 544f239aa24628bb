package io.minos.verifier.internal.replay;

import io.minos.verifier.internal.action.Instruction;
import io.minos.verifier.internal.action.KeyInstructions.Listing;
import io.minos.verifier.internal.action.KeyInstructions.Put;
import io.minos.verifier.internal.action.LeaseInstructions.Grant;
import io.minos.verifier.internal.action.LeaseInstructions.Revoke;
import io.minos.verifier.internal.action.RevisionInstructions;
import io.minos.verifier.internal.action.RevisionInstructions.Compact;
import io.minos.verifier.internal.action.WatchDelivery;
import io.minos.verifier.internal.history.HistoryHeader;
import io.minos.verifier.internal.history.OperationFamily;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.history.RecordedOperation.Moment;
import io.minos.verifier.internal.history.Rejection;
import io.minos.verifier.internal.replay.RunCertificate.Claim;
import io.minos.verifier.internal.store.KeySpan;
import io.minos.verifier.internal.store.StoreContract;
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
 */
public final class ReplayScope {
    /** The keys of Minos's own probes, some of which are written outside the history. */
    private static final String PROBES = "p/";

    private final HistoryHeader header;
    private final Claim claim;
    private final Set<OperationFamily> families = EnumSet.noneOf(OperationFamily.class);
    private final long lastLossNanos;
    private final boolean revisions;
    private final boolean behindAdapter;
    /** Every key that a request writes, with the time of the first such request. */
    private final NavigableMap<String, Long> firstWriteNanos = new TreeMap<>();
    private final Set<String> writtenAreas = new HashSet<>();
    private final Set<String> unlistedKeys = new HashSet<>();
    private final Set<String> unwatchedKeys = new HashSet<>();
    private final Set<Long> grantedLeases = new HashSet<>();
    private final Map<Long, Long> firstRevocationNanos = new HashMap<>();
    private final NavigableMap<String, Boolean> foreignKeys = new TreeMap<>();
    private final Set<Long> foreignLeases = new HashSet<>();
    private boolean hasOtherWriters;
    private boolean othersCompact;
    private @Nullable Moment gapsSince;
    private List<RecordedOperation> covered;

    /** @throws Rejection if the claim is less than exact, although nothing allows a deviation */
    public ReplayScope(ParsedHistory history, Allowances allowances, Claim claim) {
        this(history, allowances, claim, null);
    }

    /** Covers the members of a {@link WeakScope} in place of the operations that the sequential store replays. */
    ReplayScope(ParsedHistory history, Predicate<RecordedOperation> isMember) {
        this(history, new Allowances(history, List.of()), Claim.EXACT, isMember);
    }

    private ReplayScope(ParsedHistory history, Allowances allowances, Claim claim,
            @Nullable Predicate<RecordedOperation> isMember) {
        if (!claim.exact() && allowances.isEmpty()) {
            throw new Rejection("the certificate is not exact, and no deviation is allowed");
        }
        this.header = history.header();
        this.claim = claim;
        for (OperationFamily family : OperationFamily.values()) {
            if (family.isGuaranteed(header) && !claim.withoutFamilies().contains(family)) families.add(family);
        }
        lastLossNanos = claim.exact() ? Long.MIN_VALUE : allowances.windows(Deviation.LOST_WRITE).stream()
                .mapToLong(Allowances.Window::toNanos).max().orElse(Long.MIN_VALUE);
        covered = history.operations();
        boolean hasRevisions = covered.stream().anyMatch(operation -> operation.revision() != 0);
        revisions = hasRevisions && claim.exact() && header.asksFor("revision")
                && covered.stream().noneMatch(ReplayScope::lacksRevision);
        behindAdapter = header.namesStore() && !hasRevisions;
        hasOtherWriters = header.isShared() || header.isOfTest();
        gapsSince = hasOtherWriters || header.hasSparseRevisions() ? new Moment(0, 0) : null;
        // Another program need not record its compactions.
        othersCompact = hasOtherWriters || header.compactsItself()
                || (!header.namesStore() && covered.stream().noneMatch(operation -> operation.f().equals("compact")));
        covered.forEach(operation -> operation.instruction().visit(part -> register(operation, part)));
        int before;
        do {
            before = covered.size();
            covered = withoutUncovered(covered, isMember == null ? this::isReplayable : isMember);
        } while (covered.size() < before);
    }

    private static boolean lacksRevision(RecordedOperation operation) {
        return operation.revision() == 0 && operation.outcome() == RecordedOperation.Outcome.ANSWERED
                && operation.refusal() == null && !operation.hasFailedCondition()
                && operation.instruction().contains(Put.class::isInstance);
    }

    private void register(RecordedOperation operation, Instruction part) {
        if (part instanceof Grant) grantedLeases.add(part.lease());
        if (part instanceof Revoke) firstRevocationNanos.putIfAbsent(part.lease(), operation.invoked().nanos());
        KeySpan keys = part.writes() ? part.keys() : null;
        if (keys == null || !keys.isSingleKey()) return;
        String key = keys.first();
        if (firstWriteNanos.putIfAbsent(key, operation.invoked().nanos()) == null) writtenAreas.add(area(key));
        // Without revisions, a store may keep its objects and locks in any form, and its sets and leases from watches.
        OperationFamily family = operation.family();
        if (family.isOfObjects() || (family == OperationFamily.LOCKS && operation.f().equals("lock-try")
                && !revisions)) {
            unlistedKeys.add(key);
        }
        if (!revisions && family != OperationFamily.REGISTERS && family != OperationFamily.TRANSACTIONS) {
            unwatchedKeys.add(key);
        }
    }

    private static String area(String key) {
        return key.substring(0, key.indexOf('/') + 1);
    }

    private List<RecordedOperation> withoutUncovered(List<RecordedOperation> operations,
            Predicate<RecordedOperation> isKnown) {
        List<RecordedOperation> kept = new ArrayList<>(operations.size());
        for (RecordedOperation operation : operations) {
            boolean isCovered = isKnown.test(operation) && !operation.instruction().contains(this::dependsOnForeign);
            if (isCovered) kept.add(operation);
            else if (operation.mayTakeEffect()) operation.instruction().visit(part -> makeForeign(operation, part));
        }
        return kept;
    }

    private boolean isReplayable(RecordedOperation operation) {
        OperationFamily family = operation.family();
        if (!families.contains(family) || claim.withoutOperations().contains(operation.id())) return false;
        if (operation.serializable() && (!revisions || operation.revision() == 0)) return false;
        if (othersCompact && RevisionInstructions.COMPACTED.equals(operation.refusal())) return false;
        return switch (family) {
            case REGISTERS, SETS, LISTINGS, TRANSACTIONS -> true;
            case COMPACTIONS, API -> revisions;
            // The verifier undoes only the puts and deletions of plain keys.
            default -> Allowances.beganNanos(operation) > lastLossNanos;
        };
    }

    /** A listing and a watch are compared key by key, so they only pass over the foreign keys. */
    private boolean dependsOnForeign(Instruction part) {
        long lease = part.lease();
        boolean mayPreExist = header.isShared() || header.isOfTest() || grantedLeases.isEmpty();
        if (lease != 0 && (foreignLeases.contains(lease) || (mayPreExist && !grantedLeases.contains(lease)))) {
            return true;
        }
        if (!hasOtherWriters || part instanceof Listing || part instanceof WatchDelivery) return false;
        KeySpan keys = part.keys();
        return keys != null && (keys.isSingleKey() ? isForeign(keys.first()) : !keys.within(foreignKeys).isEmpty());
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

    public Claim claim() {
        return claim;
    }

    public StoreContract contract() {
        return new StoreContract(revisions, header.omitsFields(), header.skipsEvents(), othersCompact, behindAdapter,
                key -> !unlistedKeys.contains(key) && !isForeign(key),
                key -> !unlistedKeys.contains(key) && !unwatchedKeys.contains(key) && !isForeign(key));
    }

    /** Returns from when on writes that are not replayed can make revisions; null if none can. */
    public @Nullable Moment gapsSince() {
        return gapsSince;
    }

    long firstWriteNanos(String key) {
        return firstWriteNanos.getOrDefault(key, Long.MAX_VALUE);
    }

    long firstRevocationNanos(long lease) {
        return firstRevocationNanos.getOrDefault(lease, Long.MAX_VALUE);
    }
}
