package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** How far the store had come, as its answers told, at any point of the history. */
public final class Told {
    private final List<Operation> answers = new ArrayList<>();
    private final List<Operation> byCompletion;
    /** Those that told more than all before them, in the same order. */
    private final List<Operation> records = new ArrayList<>();

    /** For each of {@link #answers}, the oldest state that it or a later linearizable request acted on. */
    private final long[] oldestFrom;

    private Told(History history) {
        long newest = 0;
        for (Operation operation : history.operations()) if (tells(operation)) answers.add(operation);
        byCompletion = answers.stream().sorted(Comparator.comparingLong(Operation::completed)).toList();
        for (Operation operation : byCompletion) {
            if (operation.revision() <= newest) continue;
            newest = operation.revision();
            records.add(operation);
        }
        oldestFrom = new long[answers.size() + 1];
        oldestFrom[answers.size()] = Long.MAX_VALUE;
        for (int i = answers.size() - 1; i >= 0; i--) {
            Operation operation = answers.get(i);
            long actedOn = operation.revision() - (Changes.madeRevision(operation) ? 1 : 0);
            oldestFrom[i] = operation.action().serializable() ? oldestFrom[i + 1] : Math.min(oldestFrom[i + 1], actedOn);
        }
    }

    public static Told of(History history) {
        return history.derived(Told.class, Told::new);
    }

    /** Returns whether any response of the store has a revision. Without, checks can only go by real time. */
    public static boolean hasRevisions(History history) {
        return !of(history).answers.isEmpty() || history.watches().stream().flatMap(stream -> stream.responses().stream())
                .anyMatch(response -> response.revision() != 0 || response.events().stream().anyMatch(event -> event.revision() != 0));
    }

    /** Returns whether the history is whole, and its acknowledged writes have revisions. */
    public static boolean revisesEveryWrite(History history) {
        if (!history.isWhole() || of(history).answers().isEmpty()) return false;
        // A test may record its own client's writes without revisions, although Minos's final reads have them.
        return RunOrigin.of(history) != RunOrigin.TEST
                || Changes.operations(history).stream().noneMatch(write -> write.ok() && write.revision() == 0);
    }

    /** Whether the answer's revision is the store's: a compaction's, an administrator's and that of a lease itself need not be. */
    public static boolean tells(Operation operation) {
        return operation.ok() && operation.revision() != 0 && isOfKeys(operation.action());
    }

    /** Returns whether the request reads or changes keys. */
    public static boolean isOfKeys(Action action) {
        return action.effects().isOfKeys();
    }

    /** All that {@linkplain #tells tell}, in order of invocation. */
    public List<Operation> answers() {
        return answers;
    }

    /** The same, in order of the answers. */
    public List<Operation> byCompletion() {
        return byCompletion;
    }

    /** The greatest revision that anybody had been told before this point of the history; 0: none. */
    public long newestBefore(long index) {
        int next = Sorted.firstNotBelow(index, records, Operation::completed);
        return next == 0 ? 0 : records.get(next - 1).revision();
    }

    /** Returns the newest revision that the store can have had at this point of the history, by later requests. */
    public long oldestAfter(long index) {
        return oldestFrom[Sorted.firstNotBelow(index, answers, Operation::index)];
    }

    /** When somebody was first told a greater revision, in nanoseconds; the end of time: nobody was. */
    public long exceededNanos(long revision) {
        int first = Sorted.firstNotBelow(revision + 1, records, Operation::revision);
        return first == records.size() ? Long.MAX_VALUE : records.get(first).completedNanos();
    }
}
