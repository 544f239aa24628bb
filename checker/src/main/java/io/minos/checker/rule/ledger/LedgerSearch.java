package io.minos.checker.rule.ledger;

import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.LedgerVerifier.Move;
import io.minos.checker.rule.ledger.Posting.Condition;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of commits and undos in which each read sees the state at one point. Sums commute, so the set
 * of moves decides the state, and each set is visited once. The search is best-first: it prefers to have placed many
 * acknowledged operations, to be near the sums of the next read, and to use few indeterminate writes and undos. It is
 * complete unless it reaches its limit.
 */
final class LedgerSearch {
    /** The operations that the search keeps in real-time order, beyond what the level demands. */
    enum RealTime {
        ALL,
        WRITES,
        NONE
    }

    private static final AnomalyKind NO_ORDER = new AnomalyKind(
            "unordered-sums",
            "Inconsistent sums",
            "no order of the operations explains the sums that they read",
            "The writes must have an order in which each read sees what the guaranteed level allows.");
    private static final long WORK_MIN = 3_000_000;
    private static final long WORK_PER_POSTING = 2_000;
    /** The work, and the words of memory, that a node and a candidate are charged with. */
    private static final int NODE_COST = 30;

    private static final int CANDIDATE_COST = 10;
    private static final int PRECEDING_SHOWN = 3;
    // A node's score is the number of its acknowledged operations, less these costs.
    /** For each write that it takes to reach the sums of the next read. */
    private static final double DISTANCE_COST = 0.1;
    /** For an indeterminate write or an undo that brings these sums nearer. */
    private static final double APPROACH_COST = 0.05;
    /** For one that does not. */
    private static final double DETOUR_COST = 20;
    /** For each event since an indeterminate write was invoked. */
    private static final double AGE_COST = 0.05;
    /** For the first of a series of undos, so that another order of the last operations is tried before a loss. */
    private static final double LOSS_COST = 10;

    /**
     * A set of moves. The bit sets are shared between nodes, and never changed.
     *
     * @param first the first acknowledged posting that is not placed
     * @param ahead the placed ones after it, counted from it
     * @param committed the indeterminate postings that are placed, counted from the first of them
     */
    private record Placed(int first, BitSet ahead, BitSet committed, BitSet undone) {}

    /** A move after those of its parent, and the reads that it makes possible. */
    private static final class Node {
        final @Nullable Node parent;
        final List<Move> moves = new ArrayList<>(2);
        Placed placed;
        long[] state;
        /** The keys of which a final read is placed. */
        BitSet sealed;
        /** The last invocation among the placed operations that are kept in real-time order. */
        long lastInvoked = -1;
        /** The score without the distance to the next read. */
        double gain;

        Node(long[] initial) {
            parent = null;
            placed = new Placed(0, new BitSet(), new BitSet(), new BitSet());
            state = initial;
            sealed = new BitSet();
        }

        Node(Node parent) {
            this.parent = parent;
            placed = parent.placed;
            state = parent.state;
            sealed = parent.sealed;
            lastInvoked = parent.lastInvoked;
            gain = parent.gain;
        }
    }

    /** @param optional null if the node is to be expanded, and otherwise a move that is yet to be made from it */
    private record Candidate(
            double score, long number, Node node, @Nullable Move optional, double cost) {}

    private final Ledger ledger;
    private final LedgerLevel level;
    private final RealTime realTime;
    private final double lossCost;
    private final Budget budget;
    private final List<Posting> postings;
    private final int acknowledged;
    /** For each acknowledged posting, the earliest invocation from it on. */
    private final long[] firstInvocationFrom;
    /** Postings with the same conditions and changes have the same number. */
    private final int[] kinds;

    private final int[] writesLatestFirst;
    private final double meanAmount;
    private final boolean onlyGrows;
    private final Set<Placed> visited = new HashSet<>();
    private final PriorityQueue<Candidate> queue = new PriorityQueue<>(Comparator.comparingDouble(Candidate::score)
            .thenComparingLong(Candidate::number)
            .reversed());
    private final Map<Integer, TreeSet<Long>> invocationsByKind = new HashMap<>();
    private boolean prefersRecent;
    private long candidates;
    private long work;
    /** The latest posting at which an order ended, and the first node that ended there. */
    private int blocked = -1;

    private Node deadEnd;

    private LedgerSearch(Ledger ledger, LedgerLevel level, RealTime realTime, double lossCost, Budget budget) {
        this.ledger = ledger;
        this.level = level;
        this.realTime = level.realTime() ? RealTime.ALL : realTime;
        this.lossCost = lossCost;
        this.budget = budget.limited(Long.MAX_VALUE);
        postings = ledger.postings();
        acknowledged =
                (int) postings.stream().filter(one -> one.operation().ok()).count();
        firstInvocationFrom = new long[acknowledged + 1];
        firstInvocationFrom[acknowledged] = Long.MAX_VALUE;
        for (int i = acknowledged - 1; i >= 0; i--) {
            firstInvocationFrom[i] = Math.min(postings.get(i).invoked(), firstInvocationFrom[i + 1]);
        }
        Map<List<?>, Integer> numbers = new HashMap<>();
        kinds = postings.stream()
                .mapToInt(one -> !one.writes()
                        ? 0
                        : numbers.computeIfAbsent(List.of(one.conditions(), one.changes()), absent -> numbers.size()))
                .toArray();
        ToLongFunction<Posting> time = this.realTime == RealTime.NONE ? Posting::invoked : Posting::losableSince;
        writesLatestFirst = IntStream.range(0, postings.size())
                .filter(i -> postings.get(i).writes())
                .boxed()
                .sorted(Comparator.comparingLong(i -> -time.applyAsLong(postings.get(i))))
                .mapToInt(i -> i)
                .toArray();
        meanAmount = Math.max(
                1,
                postings.stream()
                        .filter(one -> one.writes() && !one.changes().get(0).opens())
                        .mapToDouble(one -> one.changes().stream()
                                .mapToDouble(change -> Math.abs(change.amount()))
                                .sum())
                        .average()
                        .orElse(1));
        onlyGrows = !ledger.ofAccounts()
                && postings.stream().flatMap(one -> one.changes().stream()).allMatch(change -> change.amount() >= 0);
        deadEnd = new Node(ledger.initialState());
    }

    /** A refutation holds for the level only if no more of real time is kept than the level demands. */
    static LedgerFinding decide(Ledger ledger, LedgerLevel level, RealTime realTime, int effort, Budget budget) {
        LedgerFinding finding = new LedgerSearch(ledger, level, realTime, LOSS_COST, budget).run(effort);
        return finding instanceof LedgerFinding.Undecided && !ledger.windows().isEmpty()
                ? new LedgerSearch(ledger, level, realTime, 0, budget).run(effort)
                : finding;
    }

    private LedgerFinding run(int effort) {
        // The counters of other tools live long, and gather many old timeouts. A second search guesses the other way.
        prefersRecent = ledger.opened().isEmpty() == (effort > 1);
        for (int i = acknowledged; i < postings.size(); i++) {
            invocationsByKind
                    .computeIfAbsent(kinds[i], absent -> new TreeSet<>())
                    .add(postings.get(i).invoked());
        }
        offer(deadEnd);
        long workMax = effort * (WORK_MIN + WORK_PER_POSTING * postings.size());
        while (!queue.isEmpty()) {
            if (work > workMax || !budget.spend(0)) return new LedgerFinding.Undecided();
            Candidate next = queue.remove();
            if (next.optional() != null) {
                Node child = new Node(next.node());
                child.gain -= next.cost();
                make(next.optional(), child);
                offer(child);
            } else if (next.node().placed.first() == acknowledged) {
                return explained(next.node());
            } else {
                expand(next.node());
            }
        }
        return new LedgerFinding.Refuted(List.of(impasse()));
    }

    /** Places each read that can come next, since it is never better to wait, and queues the node if it is new. */
    private void offer(Node node) {
        work += NODE_COST;
        budget.spend(NODE_COST + node.state.length);
        int overshot = -1;
        for (int i = node.placed.first(); isInReach(i, node, realTime == RealTime.ALL); i = nextPending(i + 1, node)) {
            Posting read = postings.get(i);
            work++;
            if (read.writes()) continue;
            if (read.holds(node.state)) {
                if (isEnabled(read, node) && !endsUndos(read, node)) make(new Move(i, false), node);
            } else if (onlyGrows
                    && node.state[2 * read.conditions().get(0).key()]
                            > read.conditions().get(0).most()
                    && !mayUndo(read.completed(), node)) {
                overshot = i;
                break;
            }
        }
        int end = overshot >= 0 ? overshot : node.placed.first();
        if (end > blocked) {
            blocked = end;
            deadEnd = node;
        }
        if (overshot < 0 && visited.add(node.placed)) {
            push(node.gain - DISTANCE_COST * distance(target(node), node.state), node, null, 0);
        }
    }

    private void expand(Node node) {
        Posting target = target(node);
        // Of equal candidates the last one is taken, so the operation that completed first is queued last.
        List<Integer> enabled = new ArrayList<>();
        for (int i = node.placed.first(); isInReach(i, node, realTime == RealTime.ALL); i = nextPending(i + 1, node)) {
            work++;
            if (postings.get(i).holds(node.state) && isEnabled(postings.get(i), node)) enabled.add(0, i);
        }
        // Of equal indeterminate writes the earliest can stand in for any other.
        BitSet tried = new BitSet();
        for (int i = acknowledged; i < postings.size(); i++) {
            Posting write = postings.get(i);
            work++;
            if (node.placed.committed().get(i - acknowledged) || tried.get(kinds[i])) continue;
            if (realTime != RealTime.NONE && write.invoked() > horizon(node)) break;
            if (!write.holds(node.state) || !isEnabled(write, node)) continue;
            tried.set(kinds[i]);
            pushOptional(new Move(i, false), node, target, prefersRecent ? ageCost(i, node) : 0);
        }
        pushUndos(node, target);
        for (int i : enabled) {
            Node child = new Node(node);
            make(new Move(i, false), child);
            offer(child);
        }
    }

    /**
     * Of equal writes the latest is undone. In real time, every window that may undo it may undo the others too.
     * Otherwise no window closes, and every read that may see it may see the others too.
     */
    private void pushUndos(Node node, @Nullable Posting target) {
        if (!mayUndo(horizon(node), node)) return;
        long until = ledger.losableUntil(horizon(node));
        BitSet tried = new BitSet();
        List<Move> undos = new ArrayList<>();
        for (int i : writesLatestFirst) {
            Posting write = postings.get(i);
            work++;
            if (!isInEffect(i, node) || write.losableSince() > until || tried.get(kinds[i])) continue;
            tried.set(kinds[i]);
            if (write.changes().stream().noneMatch(change -> node.sealed.get(change.key()))) {
                undos.add(0, new Move(i, true));
            }
        }
        undos.forEach(undo -> pushOptional(undo, node, target, 0));
    }

    /** An indeterminate write mostly takes effect at once or never, so the latest of its kind says how likely it is. */
    private double ageCost(int write, Node node) {
        Long latest = invocationsByKind.get(kinds[write]).floor(horizon(node));
        return latest == null ? 0 : Math.min(LOSS_COST, AGE_COST * (horizon(node) - latest));
    }

    private void pushOptional(Move move, Node node, @Nullable Posting target, double extraCost) {
        double distance = distance(target, postings.get(move.posting()).applied(node.state, move.undo()));
        double cost = extraCost + (distance < distance(target, node.state) ? APPROACH_COST : DETOUR_COST);
        if (move.undo() && node.moves.stream().noneMatch(Move::undo)) cost += lossCost;
        push(node.gain - cost - DISTANCE_COST * distance, node, move, cost);
    }

    private void push(double score, Node node, @Nullable Move optional, double cost) {
        work += CANDIDATE_COST;
        budget.spend(CANDIDATE_COST);
        queue.add(new Candidate(score, candidates++, node, optional, cost));
    }

    private void make(Move move, Node node) {
        Posting posting = postings.get(move.posting());
        Placed old = node.placed;
        node.moves.add(move);
        if (posting.writes()) node.state = posting.applied(node.state, move.undo());
        if (move.undo()) {
            node.placed = new Placed(old.first(), old.ahead(), old.committed(), with(old.undone(), move.posting()));
            return;
        }
        if (isInRealTime(posting)) node.lastInvoked = Math.max(node.lastInvoked, posting.invoked());
        if (posting.isFinal()) for (Condition one : posting.conditions()) node.sealed = with(node.sealed, one.key());
        if (move.posting() >= acknowledged) {
            BitSet committed = with(old.committed(), move.posting() - acknowledged);
            node.placed = new Placed(old.first(), old.ahead(), committed, old.undone());
            return;
        }
        BitSet ahead = with(old.ahead(), move.posting() - old.first());
        int passed = ahead.nextClearBit(0);
        node.placed =
                new Placed(old.first() + passed, ahead.get(passed, ahead.length()), old.committed(), old.undone());
        node.gain++;
    }

    private static BitSet with(BitSet bits, int bit) {
        BitSet more = (BitSet) bits.clone();
        more.set(bit);
        return more;
    }

    private boolean isPlaced(int posting, Node node) {
        return posting >= acknowledged
                ? node.placed.committed().get(posting - acknowledged)
                : posting < node.placed.first() || node.placed.ahead().get(posting - node.placed.first());
    }

    private static int nextPending(int from, Node node) {
        int first = node.placed.first();
        return first + node.placed.ahead().nextClearBit(Math.max(0, from - first));
    }

    /** Returns the first completion of an operation that is not placed. */
    private long horizon(Node node) {
        return node.placed.first() == acknowledged
                ? Long.MAX_VALUE
                : postings.get(node.placed.first()).completed();
    }

    /** Returns false if no acknowledged posting from this one on can come next. */
    private boolean isInReach(int posting, Node node, boolean inRealTime) {
        return posting < acknowledged && (!inRealTime || firstInvocationFrom[posting] < horizon(node));
    }

    private boolean isInRealTime(Posting posting) {
        return realTime == RealTime.ALL || (realTime == RealTime.WRITES && posting.writes());
    }

    private boolean isEnabled(Posting posting, Node node) {
        if (isInRealTime(posting)) return posting.invoked() < horizon(node);
        for (int i = node.placed.first(); i < acknowledged; i = nextPending(i + 1, node)) {
            work++;
            if (postings.get(i).completed() > posting.invoked()) break;
            if (level.precedes(postings.get(i), posting, ledger)) return false;
        }
        // Writes in real-time order, and those that are never lost, have waited for the reads before them.
        return realTime != RealTime.NONE || ledger.losableUntil(posting.completed()) < 0 || !seesFuture(posting, node);
    }

    private boolean seesFuture(Posting reader, Node node) {
        for (int i : writesLatestFirst) {
            work++;
            if (postings.get(i).invoked() < reader.completed()) break;
            if (isInEffect(i, node) && reader.readsKeyOf(postings.get(i))) return true;
        }
        return false;
    }

    private boolean isInEffect(int write, Node node) {
        return isPlaced(write, node) && !node.placed.undone().get(write);
    }

    /** Returns whether some undo is possible only before this read, which therefore may have to wait. */
    private boolean endsUndos(Posting read, Node node) {
        return mayUndo(read.completed(), node)
                && (read.isFinal() || (isInRealTime(read) && read.invoked() > ledger.losableUntil(horizon(node))));
    }

    /** Returns whether a window that has begun by the event is still open after the node. */
    private boolean mayUndo(long event, Node node) {
        return ledger.losableUntil(event) >= Math.max(0, node.lastInvoked);
    }

    /** Returns the first posting that waits for another state. */
    private @Nullable Posting target(Node node) {
        for (int i = node.placed.first(); i < acknowledged; i = nextPending(i + 1, node)) {
            work++;
            if (!postings.get(i).holds(node.state)) return postings.get(i);
        }
        return null;
    }

    /** Returns about how many writes it takes until the target holds. */
    private double distance(@Nullable Posting target, long[] state) {
        double distance = 0;
        for (Condition condition : target == null ? List.<Condition>of() : target.conditions()) {
            if (condition.holds(state)) continue;
            double sum = state[2 * condition.key()];
            distance += condition.requiresMissing()
                    ? meanAmount
                    : Math.max(1, Math.max(condition.least() - sum, sum - condition.most()));
        }
        return distance / meanAmount;
    }

    private static List<Move> order(Node last) {
        List<Move> order = new ArrayList<>();
        for (Node node = last; node != null; node = node.parent) {
            for (int i = node.moves.size() - 1; i >= 0; i--) order.add(node.moves.get(i));
        }
        Collections.reverse(order);
        return order;
    }

    private LedgerFinding explained(Node last) {
        List<Move> order = order(last);
        if (!LedgerVerifier.accepts(ledger, level, order)) {
            throw new IllegalStateException(
                    "The verifier rejects the order for " + ledger.keys().get(0));
        }
        List<Long> lost = order.stream()
                .filter(Move::undo)
                .map(move -> postings.get(move.posting()).invoked())
                .toList();
        return new LedgerFinding.Explained(lost, true, realTime == RealTime.ALL, order);
    }

    /** The operations that completed up to the blocked one have no explanation, whatever came later. */
    private Anomaly impasse() {
        List<Move> order = order(deadEnd);
        Posting culprit = postings.get(blocked);
        Set<Long> involved = new HashSet<>(Set.of(culprit.invoked()));
        List<String> steps = new ArrayList<>();
        // A much later read may have been placed, because an old state happened to be the one that it saw.
        List<Move> related = order.stream()
                .filter(move -> postings.get(move.posting()).invoked() < culprit.completed())
                .toList();
        for (Move move : related.subList(Math.max(0, related.size() - PRECEDING_SHOWN), related.size())) {
            Posting posting = postings.get(move.posting());
            if (!involved.add(posting.invoked()) && !move.undo()) continue;
            steps.add("In the longest valid order: " + (move.undo() ? "the loss of " : "")
                    + posting.operation().describe() + ".");
        }
        String state = ledger.describe(deadEnd.state, culprit);
        steps.add(culprit.operation().describe() + ". It cannot come next, because then " + state + ".");
        int number = culprit.conditions().get(0).key();
        String key = ledger.keys().get(number);
        String summary = "No order of the operations on " + ledger.subject(number)
                + (level.realTime()
                        ? ""
                        : level.session() ? " that keeps each client's order" : " that satisfies " + level.name())
                + " explains both the response to #" + culprit.invoked() + " and the responses before it"
                + (ledger.windows().isEmpty() ? "." : ", whichever writes the faults undid.");
        List<Long> operations = involved.stream().sorted().toList();
        Anomaly anomaly = level.realTime()
                ? new Anomaly("nonlinearizable", summary, key, operations, steps)
                : new Anomaly(NO_ORDER, summary, key, operations, steps);
        return anomaly.with(new Impossible(culprit.invoked(), null, state));
    }
}
