package io.minos.checker.rule.revision;

import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Says which revisions the store may have compacted by a given event of the history. */
public final class CompactionRequests {
    /** The compactions that did not certainly fail, in the order of their invocations. */
    private final List<Operation> requests;

    private final long[] greatestSoFar;
    private final Map<Long, Long> firstInvocations = new HashMap<>();
    /** By the index of the response. */
    private final NavigableMap<Long, Long> greatestAcknowledged = new TreeMap<>();

    private final boolean unrecorded;
    private final History history;

    public static CompactionRequests of(History history) {
        return history.derived(CompactionRequests.class, CompactionRequests::new);
    }

    private CompactionRequests(History history) {
        this.history = history;
        unrecorded = ForeignWrites.isShared(history.run())
                || history.run().path(Compactions.COMPACTS_ITSELF).asBoolean();
        requests = history.operations(Action.Compact.class).stream()
                .filter(operation -> !operation.failed())
                .toList();
        greatestSoFar = new long[requests.size() + 1];
        // Another program need not record compactions. If it records none, a canceled watch proves one, at an unknown
        // time.
        if (requests.isEmpty() && !RunOrigin.of(history).recordsEveryField()) {
            history.watches().stream()
                    .flatMap(stream -> stream.responses().stream())
                    .forEach(response -> {
                        greatestSoFar[0] = Math.max(greatestSoFar[0], response.compactRevision());
                        firstInvocations.put(response.compactRevision(), -1L);
                    });
        }
        for (int i = 0; i < requests.size(); i++) {
            long revision = ((Action.Compact) requests.get(i).action()).revision();
            greatestSoFar[i + 1] = Math.max(greatestSoFar[i], revision);
            firstInvocations.putIfAbsent(revision, requests.get(i).index());
            if (requests.get(i).ok()) greatestAcknowledged.put(requests.get(i).completed(), revision);
        }
        long greatest = 0;
        for (Map.Entry<Long, Long> acknowledged : greatestAcknowledged.entrySet()) {
            greatest = Math.max(greatest, acknowledged.getValue());
            acknowledged.setValue(greatest);
        }
    }

    /** Returns whether the store or its other users compact it without a request in the history. */
    public boolean areUnrecorded() {
        return unrecorded;
    }

    /**
     * Returns whether a compaction without a request can have removed the previous values of a revision at a node by
     * the event. It cannot if that node still had as old a value for a later watch.
     */
    public boolean mayHaveDroppedPrevious(long revision, @Nullable String node, long index) {
        return unrecorded
                && history.watches().stream()
                        .filter(later -> later.request().index() > index
                                && Objects.equals(later.request().node(), node)
                                && !MemberProgress.of(history).mayRestart(index, later.request()))
                        .noneMatch(later -> later.responses().stream()
                                .filter(response -> response.watchId() != null)
                                .flatMap(response -> response.events().stream())
                                .takeWhile(event -> event.revision() <= revision)
                                .anyMatch(event -> event.prev() != null));
    }

    /** Returns whether a compaction that was requested before the event removes the state at this revision. */
    public boolean removed(long revision, long index) {
        return greatestSoFar[Sorted.firstNotBelow(index, requests, Operation::index)] > revision;
    }

    /** Returns the greatest revision whose compaction was acknowledged before the event; 0 if there is none. */
    public long acknowledgedBefore(long index) {
        Map.Entry<Long, Long> last = greatestAcknowledged.lowerEntry(index);
        return last == null ? 0 : last.getValue();
    }

    /**
     * Returns whether no loss or repetition explains a compaction at this revision. A request that failed may succeed
     * if it is repeated, and a user's command or the heal of a full disk may compact.
     */
    public boolean isNeverAt(long revision, long index) {
        return !mayBeAt(revision, index)
                && !ForeignWrites.of(history).mayHaveWritten(-1, index)
                && EventIndex.of(history).faults(FaultTrait.RUNS_COMMAND).isEmpty()
                && history.operations(Action.Compact.class).stream()
                        .noneMatch(request ->
                                request.index() < index && ((Action.Compact) request.action()).revision() == revision);
    }

    /** Returns whether the store may have been compacted at exactly this revision before the event. */
    public boolean mayBeAt(long revision, long index) {
        return unrecorded || firstInvocations.getOrDefault(revision, Operation.NEVER) < index;
    }
}
