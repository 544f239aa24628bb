package io.minos.checker.definitions;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.definitions.SmallTxn.Ending;
import io.minos.checker.definitions.SmallTxn.Step;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides a counter below sequential consistency. Its replicas need no common order, so each read returns the sum of a
 * subset of the additions. This class tries every set of lost additions, and every subset for every read.
 */
final class EverySubset {
    private final SmallHistory history;
    private final List<SmallTxn> additions;

    private EverySubset(SmallHistory history) {
        this.history = history;
        additions = history.txns().stream()
                .filter(txn -> txn.writes() && txn.ending() != Ending.FAIL)
                .toList();
    }

    static boolean exists(SmallHistory history) {
        EverySubset counter = new EverySubset(history);
        return counter.subsets().anyMatch(counter::isExplainedByLosing);
    }

    private IntStream subsets() {
        return IntStream.range(0, 1 << additions.size());
    }

    private boolean isExplainedByLosing(int lost) {
        for (int i = 0; i < additions.size(); i++) {
            if ((lost & 1 << i) != 0 && !mayBeLost(additions.get(i), Integer.MAX_VALUE)) return false;
        }
        return history.txns().stream()
                .filter(txn -> txn.ok() && !txn.writes())
                .allMatch(txn -> txn.steps().stream()
                        .allMatch(read -> subsets().anyMatch(shown -> mayShow(txn, read, shown, lost))));
    }

    private boolean mayShow(SmallTxn reader, Step read, int shown, int lost) {
        int sum = 0;
        for (int i = 0; i < additions.size(); i++) {
            SmallTxn addition = additions.get(i);
            if (!addition.writes(read.key())) continue;
            boolean isLost = (lost & 1 << i) != 0;
            boolean isOwn = history.reads() == Reads.READ_YOUR_WRITES
                    && addition.process() == reader.process()
                    && addition.end() < reader.start()
                    && !(isLost && mayBeLost(addition, reader.end()));
            boolean must = addition.ok() && (history.isFinal(reader) ? !isLost : isOwn);
            boolean may = addition.start() < reader.end() && !(isLost && history.isFinal(reader));
            if ((shown & 1 << i) != 0 ? !may : must) return false;
            if ((shown & 1 << i) != 0) sum += addition.steps().get(0).value().get(0);
        }
        return read.value().equals(List.of(sum));
    }

    private boolean mayBeLost(SmallTxn addition, int by) {
        return history.faults().stream().anyMatch(fault -> fault.injected() < by && history.mayUndo(fault, addition));
    }
}
