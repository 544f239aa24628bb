package io.minos.checker.rule.ledger;

import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.Posting.Condition;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides the levels between a snapshot and a point for each key, at which what a read sees of one account binds what
 * it sees of the others. That depends on the order of the writes and not only on their set, so this search tries the
 * orders one by one, and ends only for a few operations. An undo counts as a write of the accounts that it changes.
 */
final class ViewSearch {
    /** Sets of moves are the bits of a {@code long}, and a write may move twice. */
    private static final int POSTINGS_MAX = Long.SIZE / 2;

    private static final long WORK_MAX = 500_000;
    private static final AnomalyKind FRACTURED = new AnomalyKind(
            "fractured-balances",
            "Fractured read",
            "a read sees a transfer, and misses what it must see with it",
            "A read that sees a transfer in one account must see it, and what it depends on, in the others.");

    /** @param past the positions of the steps that a read must see with this one, which is among them */
    private record Step(Posting posting, boolean undo, long past, long[] state) {}

    private final Ledger ledger;
    private final LedgerLevel level;
    private final Budget budget;
    private final List<Posting> postings;
    private final List<Step> order = new ArrayList<>();
    private long work;
    /** The read that completed last among those that had no view in some order. */
    private Posting blocked;

    ViewSearch(Ledger ledger, LedgerLevel level, Budget budget) {
        this.ledger = ledger;
        this.level = level;
        this.budget = budget;
        postings = ledger.postings();
        blocked = postings.get(0);
    }

    LedgerFinding decide() {
        if (postings.size() > POSTINGS_MAX) return new LedgerFinding.Undecided();
        if (extend(0, 0)) {
            return new LedgerFinding.Explained(
                    order.stream()
                            .filter(Step::undo)
                            .map(step -> step.posting().invoked())
                            .toList(),
                    false,
                    false);
        }
        if (work > WORK_MAX || budget.exhausted()) return new LedgerFinding.Undecided();
        List<Posting> reads = postings.stream()
                .filter(one -> !one.writes() && one.completed() <= blocked.completed())
                .sorted(Comparator.comparingLong(Posting::invoked))
                .toList();
        return new LedgerFinding.Refuted(List.of(new Anomaly(
                FRACTURED,
                "No order of the transfers lets "
                        + reads.stream().map(read -> "#" + read.invoked()).collect(Collectors.joining(", "))
                        + " see the balances that were read, under " + level.name() + ".",
                ledger.keys().get(0),
                reads.stream().map(Posting::invoked).toList(),
                reads.stream().map(read -> read.operation().describe() + ".").toList())));
    }

    /** Leaves the explanation in {@link #order} if it returns true. The sets are of positions in the ledger. */
    private boolean extend(long placed, long undone) {
        if (++work > WORK_MAX || !budget.spend(0)) return false;
        List<Posting> pending = new ArrayList<>();
        for (int i = 0; i < postings.size(); i++) {
            if (!has(placed, i) && postings.get(i).operation().ok()) pending.add(postings.get(i));
        }
        if (pending.isEmpty()) return true;
        boolean onlyReadsLeft = pending.stream().noneMatch(Posting::writes);
        for (int i = 0; i < postings.size(); i++) {
            Posting next = postings.get(i);
            if (has(placed, i)) {
                if (next.writes()
                        && !has(undone, i)
                        && mayUndo(next, pending)
                        && write(next, true, placed, undone | (1L << i))) {
                    return true;
                }
            } else if (waits(next, pending)) {
                continue;
            } else if (next.writes()) {
                boolean funded = next.conditions().stream().allMatch(one -> holds(next, one, order.size() - 1));
                if (funded && write(next, false, placed | (1L << i), undone)) return true;
            } else if ((onlyReadsLeft && next.equals(pending.get(0))) || holdsBackWrites(next)) {
                // A read that is placed later has more views, so it waits unless a write waits for it.
                if (read(next, new int[next.conditions().size()], 0, placed | (1L << i), undone)) return true;
                if (next.completed() > blocked.completed()) blocked = next;
            }
        }
        return false;
    }

    private static boolean has(long set, int bit) {
        return ((set >> bit) & 1) != 0;
    }

    /** A write need not wait for an earlier read of its keys, because the read can choose a point before it. */
    private boolean waits(Posting next, List<Posting> pending) {
        return pending.stream()
                .anyMatch(one -> one.writes() ? level.precedes(one, next, ledger) : level.orders(one, next));
    }

    /** Returns whether the state after the position satisfies the condition, with no write from the reader's future. */
    private boolean holds(Posting reader, Condition condition, int position) {
        int inEffect = 0;
        for (Step step : order.subList(0, position + 1)) {
            if (step.posting().invoked() > reader.completed() && step.posting().writes(condition.key())) {
                inEffect += step.undo() ? -1 : 1;
            }
        }
        return inEffect == 0 && condition.holds(stateAfter(position));
    }

    private long[] state() {
        return stateAfter(order.size() - 1);
    }

    private long[] stateAfter(int position) {
        return position < 0 ? ledger.initialState() : order.get(position).state();
    }

    private boolean holdsBackWrites(Posting read) {
        return postings.stream().anyMatch(one -> one.writes() && level.orders(read, one))
                || ledger.windows().all().stream().anyMatch(window -> read.completed() < window.from());
    }

    private boolean mayUndo(Posting write, List<Posting> pending) {
        return write.losableSince() <= ledger.losableUntil(pending.get(0).completed())
                && order.stream()
                        .noneMatch(step ->
                                step.posting().isFinal() && step.posting().readsKeyOf(write));
    }

    private boolean write(Posting write, boolean undo, long placed, long undone) {
        long past = 0;
        for (Step step : level.view() == LedgerLevel.View.CAUSAL ? order : List.<Step>of()) {
            if (write.changes().stream().anyMatch(change -> step.posting().writes(change.key()))) past |= step.past();
        }
        return place(write, undo, undo ? past : past | pastOfSession(write), placed, undone);
    }

    /** Chooses for each key, from this one on, the position of the last write that the read sees. */
    private boolean read(Posting read, int[] points, int from, long placed, long undone) {
        if (from == points.length) {
            long past = pastOfSession(read);
            for (int point : points) past |= point < 0 ? 0 : order.get(point).past();
            return ++work <= WORK_MAX && seesAll(read, points, past) && place(read, false, past, placed, undone);
        }
        Condition condition = read.conditions().get(from);
        for (int point = -1; point < order.size(); point++) {
            if (point >= 0 && !order.get(point).posting().writes(condition.key())) continue;
            points[from] = point;
            if (holds(read, condition, point) && read(read, points, from + 1, placed, undone)) return true;
        }
        return false;
    }

    private boolean seesAll(Posting read, int[] points, long past) {
        // A final read follows every acknowledged write, and so also an indeterminate one that precedes any of them.
        int settled = -1;
        for (int at = 0; read.isFinal() && at < order.size(); at++) {
            Step step = order.get(at);
            if (step.undo()
                    || (step.posting().writes() && step.posting().operation().ok())) settled = at;
        }
        for (int i = 0; i < points.length; i++) {
            for (int later = points[i] + 1; later < order.size(); later++) {
                Step step = order.get(later);
                boolean due = has(past, later) || later <= settled;
                if (due && step.posting().writes(read.conditions().get(i).key())) return false;
            }
        }
        return true;
    }

    private long pastOfSession(Posting posting) {
        return order.stream()
                .filter(step -> !step.undo() && level.orders(step.posting(), posting))
                .mapToLong(Step::past)
                .reduce(0, (one, other) -> one | other);
    }

    private boolean place(Posting posting, boolean undo, long past, long placed, long undone) {
        order.add(new Step(posting, undo, past | (1L << order.size()), posting.applied(state(), undo)));
        if (extend(placed, undone)) return true;
        order.remove(order.size() - 1);
        return false;
    }
}
