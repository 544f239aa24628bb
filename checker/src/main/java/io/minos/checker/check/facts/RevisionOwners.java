package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Records which operation made which revision, where that is certain: an acknowledged write made the revision in its header,
 * and an indeterminate write made the revision at which a response shows a value that no other request wrote. All other
 * revisions are free: any indeterminate write, or the expiry of a lease, may have made them.
 */
public final class RevisionOwners {
    /** @param proof the index of the operation whose response proves it */
    public record Owner(Operation operation, long revision, long proof) {}

    /** The acknowledged owners, in the order of their invocations and of their revisions. Each is its own proof. */
    private final List<Operation> acknowledged;

    private final List<Operation> acknowledgedByRevision;
    /** The owners that the response to another operation proves. */
    private final Map<Long, Owner> byRevision = new HashMap<>();

    private final Map<Long, Owner> byOperation = new HashMap<>();
    private final long[] owned;
    /** All responses with a revision, in the order of their revisions. */
    private final List<Operation> responses;
    /** For each of {@link #responses}, the earliest completion among it and the later ones. */
    private final long[] earliestCompletion;

    public static RevisionOwners of(History history) {
        return history.derived(RevisionOwners.class, RevisionOwners::new);
    }

    private RevisionOwners(History history) {
        responses = new ArrayList<>(Told.of(history).answers());
        responses.sort(Comparator.comparingLong(Operation::revision));
        earliestCompletion = new long[responses.size() + 1];
        earliestCompletion[responses.size()] = Operation.NEVER;
        for (int i = responses.size() - 1; i >= 0; i--) {
            earliestCompletion[i] =
                    Math.min(earliestCompletion[i + 1], responses.get(i).completed());
        }
        acknowledged = Changes.operations(history).stream()
                .filter(operation -> operation.ok()
                        && operation.revision() > 0
                        && (Changes.madeRevision(operation) || deletesWhatItRead(operation)))
                .toList();
        acknowledgedByRevision = acknowledged.stream()
                .sorted(Comparator.comparingLong(Operation::revision))
                .toList();
        Timeline timeline = Timeline.of(history);
        for (Changes.Change change : Changes.of(history)) {
            if (!change.operation().ok() || change.operation().revision() == 0) prove(change, timeline);
        }
        owned = Stream.concat(
                        byRevision.keySet().stream(),
                        acknowledgedByRevision.stream().map(Operation::revision))
                .sorted()
                .distinct()
                .mapToLong(Long::longValue)
                .toArray();
    }

    private static boolean deletesWhatItRead(Operation operation) {
        if (!(operation.action() instanceof Action.Txn txn)) return false;
        Set<String> existing = new HashSet<>();
        for (Action.Micro micro : txn.micros()) {
            if (micro instanceof Action.Micro.Read read
                    && read.seen() != null
                    && !read.seen().missing()) existing.add(read.key());
            if (micro instanceof Action.Micro.Delete && existing.contains(micro.key())) return true;
        }
        return false;
    }

    private void prove(Changes.Change change, Timeline timeline) {
        Operation operation = change.operation();
        String value = change.value();
        if (value == null
                || byOperation.containsKey(operation.index())
                || timeline.attempts(change.key(), value).size() != 1) return;
        for (Timeline.Place place : timeline.of(change.key())) {
            if (value.equals(place.known().value())
                    && of(place.revision()).isEmpty()
                    && inTime(operation, place.revision())) {
                add(new Owner(operation, place.revision(), place.known().proof()));
                return;
            }
        }
    }

    private void add(Owner owner) {
        byRevision.putIfAbsent(owner.revision(), owner);
        byOperation.put(owner.operation().index(), owner);
    }

    public Optional<Owner> of(long revision) {
        return find(revision, acknowledgedByRevision, Operation::revision, byRevision);
    }

    public Optional<Owner> of(Operation operation) {
        return find(operation.index(), acknowledged, Operation::index, byOperation);
    }

    private static Optional<Owner> find(
            long number, List<Operation> sorted, ToLongFunction<Operation> numberOf, Map<Long, Owner> proved) {
        int place = Sorted.firstNotBelow(number, sorted, numberOf);
        Operation found = place < sorted.size() ? sorted.get(place) : null;
        return found == null || numberOf.applyAsLong(found) != number
                ? Optional.ofNullable(proved.get(number))
                : Optional.of(new Owner(found, found.revision(), found.index()));
    }

    /** A new store is at revision 1, which no request made. */
    public boolean isFree(long revision) {
        return revision > 1 && Arrays.binarySearch(owned, revision) < 0;
    }

    /** Returns the number of free revisions between two revisions, both excluded. */
    public long freeBetween(long after, long before) {
        long from = Math.max(after, 1) + 1;
        return before <= from ? 0 : before - from - (ownedBelow(before) - ownedBelow(from));
    }

    private int ownedBelow(long revision) {
        int found = Arrays.binarySearch(owned, revision);
        return found < 0 ? -found - 1 : found;
    }

    /** Returns whether the operation was invoked before any response reported this revision or a later one. */
    public boolean inTime(Operation operation, long revision) {
        return operation.index() < deadline(revision);
    }

    /** Returns the index of the first response that reported this revision or a later one. */
    public long deadline(long revision) {
        return earliestCompletion[Sorted.firstNotBelow(revision, responses, Operation::revision)];
    }
}
