package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.history.txn.PairMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds a total order of events that satisfies {@link OrderConstraints}, or the constraints that contradict each other.
 * It is conflict-driven clause learning in which a literal is an edge and a cycle is a conflict, as in MonoSAT, which
 * Cobra and PolySI use. It keeps one candidate order, and decides only the clauses that this order violates, so the
 * parts of a history that are in order cost nothing. Constraints without alternatives need only a topological sort.
 */
final class OrderSolver {
    private static final int NO_CLAUSE = -1;

    private final OrderConstraints constraints;
    private final IntPredicate isLastResort;
    private final StepMeter meter;
    private final OrderedGraph graph;
    private int constraintsTaken;
    private boolean sorted;

    /** The literal 2v puts the lower node of variable v first, and 2v + 1 the higher. */
    private final PairMap variables = new PairMap(0);

    private final IntArrayList firstNodes = new IntArrayList();
    /** By variable: the literal that is true or -1, its decision level, and the clause that implied it. */
    private final IntArrayList assigned = new IntArrayList();

    private final IntArrayList levels = new IntArrayList();
    private final IntArrayList reasons = new IntArrayList();
    private final List<IntArrayList> watchers = new ArrayList<>();
    private final List<int[]> clauses = new ArrayList<>();
    /** By clause: the clauses that it follows from, and the complements of such constraints. */
    private final List<int[]> premises = new ArrayList<>();

    private final @Nullable IntArrayList[] clausesOfNode;
    /** The given clauses that the order may violate. */
    private final IntArrayList suspects = new IntArrayList();

    private final BitSet isSuspect = new BitSet();
    private final BitSet seen = new BitSet();
    private final IntArrayList trail = new IntArrayList();
    private final IntArrayList trailSizes = new IntArrayList();
    private final IntArrayList edgeCounts = new IntArrayList();
    private int propagated;
    private int contradiction = NO_CLAUSE;

    /** @param isLastResort the events that the solver moves forward only if nothing else satisfies a constraint */
    OrderSolver(OrderConstraints constraints, long[] priorities, IntPredicate isLastResort, StepMeter meter) {
        this.constraints = constraints;
        this.isLastResort = isLastResort;
        this.meter = meter;
        graph = new OrderedGraph(priorities, meter);
        clausesOfNode = new IntArrayList[priorities.length];
    }

    /** Returns an order that satisfies all constraints so far, or null if none does. */
    int @Nullable [] solve() {
        backtrack(0);
        takeConstraints();
        while (contradiction == NO_CLAUSE) {
            int conflict = propagate();
            if (conflict == NO_CLAUSE) {
                if (!decide()) return graph.order();
            } else if (trailSizes.isEmpty()) {
                contradiction = conflict;
            } else {
                learn(conflict);
            }
        }
        return null;
    }

    /** Returns constraints that no order satisfies together, after {@link #solve} has failed. */
    int[] core() {
        var core = new BitSet();
        var visited = new BitSet();
        var open = new IntArrayList();
        open.add(contradiction);
        while (!open.isEmpty()) {
            int premise = open.removeLast();
            if (premise < 0) {
                core.set(~premise);
            } else if (!visited.get(premise)) {
                visited.set(premise);
                for (int further : premises.get(premise)) open.add(further);
                for (int literal : clauses.get(premise)) if (isFalse(literal)) open.add(reasons.get(literal >> 1));
            }
        }
        return core.stream().toArray();
    }

    private void takeConstraints() {
        int first = constraintsTaken;
        constraintsTaken = constraints.size();
        var edges = new IntArrayList(constraintsTaken - first);
        graph.reserve(constraintsTaken - first);
        for (int constraint = first; constraint < constraintsTaken; constraint++) {
            if (constraints.alternatives(constraint) == 1) edges.add(constraint);
            else addClause(constraint);
        }
        // A few edges are cheaper to insert one by one than a new sort is.
        boolean inserts = sorted && edges.size() < clausesOfNode.length / 16;
        for (int i = 0; i < edges.size() && contradiction == NO_CLAUSE; i++) {
            int edge = edges.get(i);
            if (!inserts) {
                graph.add(constraints.before(edge, 0), constraints.after(edge, 0), ~edge);
                continue;
            }
            IntArrayList path =
                    graph.insert(constraints.before(edge, 0), constraints.after(edge, 0), ~edge, this::suspect);
            if (path != null) {
                path.add(~edge);
                contradiction = clauseAgainst(path);
            }
        }
        if (inserts || contradiction != NO_CLAUSE) return;
        sorted = true;
        IntArrayList cycle = graph.sort();
        if (cycle != null) contradiction = clauseAgainst(cycle);
        for (int node = 0; node < clausesOfNode.length; node++) suspect(node);
    }

    private void addClause(int constraint) {
        int[] all = new int[constraints.alternatives(constraint)];
        Arrays.setAll(all, i -> literal(constraints.before(constraint, i), constraints.after(constraint, i)));
        int[] literals = Arrays.stream(all).distinct().toArray();
        int open = 0;
        for (int i = 0; i < literals.length; i++) if (!isFalse(literals[i])) swap(literals, i, open++);
        int clause = store(literals, new int[] {~constraint});
        if (open == 0) contradiction = clause;
        else if (open > 1) watch(clause);
        else if (assigned.get(literals[0] >> 1) < 0) assign(literals[0], clause);
        for (int literal : literals) {
            for (int node : new int[] {before(literal), after(literal)}) {
                if (clausesOfNode[node] == null) clausesOfNode[node] = new IntArrayList();
                if (clausesOfNode[node].isEmpty() || IntColumns.last(clausesOfNode[node]) != clause) {
                    clausesOfNode[node].add(clause);
                }
            }
        }
        isSuspect.set(clause);
        suspects.add(clause);
    }

    private int literal(int before, int after) {
        int low = Math.min(before, after);
        int high = Math.max(before, after);
        int variable = variables.get(low, high);
        if (variable < 0) {
            meter.keep(20);
            variable = IntColumns.append(assigned, -1);
            variables.put(low, high, variable);
            levels.add(0);
            reasons.add(NO_CLAUSE);
            firstNodes.add(low);
            firstNodes.add(high);
            watchers.add(new IntArrayList());
            watchers.add(new IntArrayList());
        }
        return 2 * variable + (before == low ? 0 : 1);
    }

    private int before(int literal) {
        return firstNodes.get(literal);
    }

    private int after(int literal) {
        return firstNodes.get(literal ^ 1);
    }

    private boolean isFalse(int literal) {
        return assigned.get(literal >> 1) == (literal ^ 1);
    }

    private int store(int[] literals, int[] from) {
        meter.keep(6 + (literals.length + from.length) / 2);
        clauses.add(literals);
        premises.add(from);
        return clauses.size() - 1;
    }

    private void watch(int clause) {
        watchers.get(clauses.get(clause)[0]).add(clause);
        watchers.get(clauses.get(clause)[1]).add(clause);
    }

    /** The tag of an edge is its literal, or the complement of its constraint. */
    private int clauseAgainst(IntArrayList cycle) {
        int[] tags = cycle.toArray();
        return store(
                Arrays.stream(tags)
                        .filter(tag -> tag >= 0)
                        .map(literal -> literal ^ 1)
                        .toArray(),
                Arrays.stream(tags).filter(tag -> tag < 0).toArray());
    }

    private void assign(int literal, int reason) {
        assigned.set(literal >> 1, literal);
        levels.set(literal >> 1, trailSizes.size());
        reasons.set(literal >> 1, reason);
        trail.add(literal);
    }

    private void suspect(int node) {
        IntArrayList affected = clausesOfNode[node];
        for (int i = 0; affected != null && i < affected.size(); i++) {
            if (isSuspect.get(affected.get(i))) continue;
            isSuspect.set(affected.get(i));
            suspects.add(affected.get(i));
        }
    }

    /** Returns a clause whose literals are all false, if there is one. */
    private int propagate() {
        while (propagated < trail.size()) {
            int literal = trail.get(propagated++);
            IntArrayList path = graph.insert(before(literal), after(literal), literal, this::suspect);
            if (path != null) {
                path.add(literal);
                return clauseAgainst(path);
            }
            int conflict = visitWatchers(literal ^ 1);
            if (conflict != NO_CLAUSE) return conflict;
        }
        return NO_CLAUSE;
    }

    private int visitWatchers(int falsified) {
        IntArrayList watching = watchers.get(falsified);
        meter.steps(1 + watching.size());
        for (int i = watching.size() - 1; i >= 0; i--) {
            int clause = watching.get(i);
            int[] literals = clauses.get(clause);
            if (literals[0] == falsified) swap(literals, 0, 1);
            if (assigned.get(literals[0] >> 1) == literals[0]) continue;
            int other = 2;
            while (other < literals.length && isFalse(literals[other])) other++;
            if (other < literals.length) {
                swap(literals, 1, other);
                watchers.get(literals[1]).add(clause);
                watching.set(i, IntColumns.last(watching));
                watching.removeLast();
            } else if (isFalse(literals[0])) {
                return clause;
            } else {
                assign(literals[0], clause);
            }
        }
        return NO_CLAUSE;
    }

    /** Satisfies a violated clause by its smallest move. Returns false if the order violates no clause. */
    private boolean decide() {
        while (!suspects.isEmpty()) {
            int[] literals = clauses.get(IntColumns.last(suspects));
            meter.steps(literals.length);
            int best = -1;
            boolean holds = false;
            for (int literal : literals) {
                holds |= graph.precedes(before(literal), after(literal));
                if (!isFalse(literal) && (best < 0 || cost(literal) < cost(best))) best = literal;
            }
            if (!holds) {
                trailSizes.add(trail.size());
                edgeCounts.add(graph.edges());
                assign(best, NO_CLAUSE);
                return true;
            }
            isSuspect.clear(suspects.removeLast());
        }
        return false;
    }

    private long cost(int literal) {
        return isLastResort.test(before(literal)) ? Long.MAX_VALUE : graph.distance(before(literal), after(literal));
    }

    /** Learns the clause of the first unique implication point, and returns to the level where it implies a literal. */
    private void learn(int conflict) {
        var learned = new IntArrayList();
        var from = new IntArrayList();
        learned.add(-1);
        int open = 0;
        int at = trail.size();
        int pivot = -1;
        for (int clause = conflict; pivot < 0 || open > 0; clause = reasons.get(pivot >> 1)) {
            from.add(clause);
            for (int literal : clauses.get(clause)) {
                int variable = literal >> 1;
                if (literal == pivot || seen.get(variable) || levels.get(variable) == 0) continue;
                seen.set(variable);
                if (levels.get(variable) == trailSizes.size()) open++;
                else learned.add(literal);
            }
            do {
                pivot = trail.get(--at);
            } while (!seen.get(pivot >> 1));
            seen.clear(pivot >> 1);
            open--;
        }
        learned.set(0, pivot ^ 1);
        int[] literals = learned.toArray();
        for (int i = 1; i < literals.length; i++) {
            seen.clear(literals[i] >> 1);
            if (levels.get(literals[i] >> 1) > levels.get(literals[1] >> 1)) swap(literals, 1, i);
        }
        backtrack(literals.length == 1 ? 0 : levels.get(literals[1] >> 1));
        int clause = store(literals, from.toArray());
        if (literals.length > 1) watch(clause);
        assign(literals[0], clause);
    }

    private void backtrack(int level) {
        while (trailSizes.size() > level) {
            int size = trailSizes.removeLast();
            int edges = edgeCounts.removeLast();
            while (trail.size() > size) assigned.set(trail.removeLast() >> 1, -1);
            while (graph.edges() > edges) graph.removeLast();
            propagated = size;
        }
    }

    private static void swap(int[] literals, int one, int other) {
        int literal = literals[one];
        literals[one] = literals[other];
        literals[other] = literal;
    }
}
