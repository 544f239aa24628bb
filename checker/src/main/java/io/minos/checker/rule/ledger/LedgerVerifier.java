package io.minos.checker.rule.ledger;

import io.minos.checker.rule.ledger.Posting.Change;
import io.minos.checker.rule.ledger.Posting.Condition;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Replays an order of commits and undos, in which each read has one point. It shares no rule with the search. */
final class LedgerVerifier {
    /** @param posting its position in the ledger */
    record Move(int posting, boolean undo) {}

    private LedgerVerifier() {}

    static boolean accepts(Ledger ledger, LedgerLevel level, List<Move> order) {
        return explainsResponses(ledger, order)
                && keepsOrder(ledger, level, order)
                && undoesInWindows(ledger, level, order);
    }

    private static boolean explainsResponses(Ledger ledger, List<Move> order) {
        long[] state = ledger.initialState();
        BitSet committed = new BitSet();
        BitSet undone = new BitSet();
        for (Move move : order) {
            Posting posting = ledger.postings().get(move.posting());
            boolean legal = move.undo()
                    ? committed.get(move.posting()) && !undone.get(move.posting())
                    : !committed.get(move.posting()) && posting.holds(state);
            if (!legal) return false;
            (move.undo() ? undone : committed).set(move.posting());
            state = posting.applied(state, move.undo());
        }
        int missing = committed.nextClearBit(0);
        return missing == ledger.postings().size()
                || !ledger.postings().get(missing).operation().ok();
    }

    /** An operation must not complete before the invocation of one that it follows, where the level compares them. */
    private static boolean keepsOrder(Ledger ledger, LedgerLevel level, List<Move> order) {
        long lastInvoked = -1;
        long lastFinalRead = -1;
        Map<String, Long> lastOfProcess = new HashMap<>();
        // For each key, the invocations of the writes that are in effect.
        List<TreeSet<Long>> writes =
                ledger.keys().stream().map(key -> new TreeSet<Long>()).toList();
        BitSet finallyRead = new BitSet();
        for (Move move : order) {
            Posting posting = ledger.postings().get(move.posting());
            for (Change change : posting.changes()) {
                if (finallyRead.get(change.key())
                        && (move.undo() || posting.operation().ok())) return false;
                if (move.undo()) writes.get(change.key()).remove(posting.invoked());
                else writes.get(change.key()).add(posting.invoked());
            }
            if (move.undo()) continue;
            lastInvoked = Math.max(lastInvoked, posting.invoked());
            long lastOwn = lastOfProcess.merge(posting.operation().process(), posting.invoked(), Math::max);
            if (level.realTime() && posting.completed() < lastInvoked) return false;
            if (level.session() && posting.completed() < lastOwn) return false;
            if (posting.writes() && posting.completed() < lastFinalRead) return false;
            if (posting.isFinal()) lastFinalRead = Math.max(lastFinalRead, posting.invoked());
            for (Condition condition : posting.conditions()) {
                if (writes.get(condition.key()).higher(posting.completed()) != null) return false;
                if (posting.isFinal()) finallyRead.set(condition.key());
            }
        }
        return true;
    }

    private static boolean undoesInWindows(Ledger ledger, LedgerLevel level, List<Move> order) {
        long[] firstCompletionAfter = new long[order.size() + 1];
        firstCompletionAfter[order.size()] = Long.MAX_VALUE;
        for (int i = order.size() - 1; i >= 0; i--) {
            long completed = order.get(i).undo()
                    ? Long.MAX_VALUE
                    : ledger.postings().get(order.get(i).posting()).completed();
            firstCompletionAfter[i] = Math.min(completed, firstCompletionAfter[i + 1]);
        }
        long lastInvoked = -1;
        for (int i = 0; i < order.size(); i++) {
            Posting posting = ledger.postings().get(order.get(i).posting());
            long before = lastInvoked;
            long after = firstCompletionAfter[i];
            if (!order.get(i).undo()) {
                lastInvoked = Math.max(lastInvoked, posting.invoked());
            } else if (ledger.windows().mayUndo(posting.operation()).stream()
                    .noneMatch(window -> window.from() <= after && (!level.realTime() || before <= window.to()))) {
                return false;
            }
        }
        return true;
    }
}
