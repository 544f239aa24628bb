package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What an order of events must satisfy. A constraint has alternatives, each of which says that one event precedes
 * another, and it remembers why it holds, so that a contradiction can be explained.
 */
final class OrderConstraints {
    /** Why a constraint holds. */
    enum Rule {
        /** It follows from what the events are: a snapshot precedes its commit, and a commit its loss. */
        STRUCTURE,
        SESSION,
        TIME,
        /** A final read follows every acknowledged write. */
        FINAL,
        /** A read follows the write that it observed, and precedes the loss of that write. */
        OBSERVED,
        /** A list shows the order of two appends. */
        LIST_ORDER,
        /** An append that a list lacks follows the appends that it shows. */
        LIST_LACKS,
        /** A write that a read missed is not the last one before the read. */
        MISSED,
        /** A read follows a write that its transaction must see. */
        MUST_SEE,
        /** Two writers of a key do not overlap. */
        CONFLICT,
        /** A loss happens in the window of a fault. */
        WINDOW
    }

    private static final Rule[] RULES = Rule.values();

    private final IntArrayList firsts = new IntArrayList();
    private final IntArrayList befores = new IntArrayList();
    private final IntArrayList afters = new IntArrayList();
    private final IntArrayList rules = new IntArrayList();
    private final IntArrayList micros = new IntArrayList();
    private final IntArrayList writes = new IntArrayList();
    private final Map<Integer, List<Integer>> paths = new HashMap<>();

    /**
     * Begins a constraint, which no order satisfies until it gets an alternative.
     *
     * @param micro the micro-operation that causes it, usually a read, or -1
     * @param write the other transaction's write that it concerns, or -1
     */
    OrderConstraints require(Rule rule, int micro, int write) {
        firsts.add(befores.size());
        rules.add(rule.ordinal());
        micros.add(micro);
        writes.add(write);
        return this;
    }

    void require(Rule rule, int micro, int write, int before, int after) {
        require(rule, micro, write).or(before, after);
    }

    /** Adds an alternative to the last constraint, unless it cannot hold because an event is missing or the same. */
    OrderConstraints or(int before, int after) {
        if (before >= 0 && after >= 0 && before != after) {
            befores.add(before);
            afters.add(after);
        }
        return this;
    }

    /** Notes the transactions through which the reader of the last constraint must see the writer. */
    void through(List<Integer> txns) {
        if (!txns.isEmpty()) paths.put(size() - 1, txns);
    }

    void reserve(int more) {
        for (IntArrayList column : List.of(firsts, befores, afters, rules, micros, writes)) {
            column.ensureCapacity(column.size() + more);
        }
    }

    int size() {
        return firsts.size();
    }

    int alternatives(int constraint) {
        return (constraint + 1 < size() ? firsts.get(constraint + 1) : befores.size()) - firsts.get(constraint);
    }

    int before(int constraint, int alternative) {
        return befores.get(firsts.get(constraint) + alternative);
    }

    int after(int constraint, int alternative) {
        return afters.get(firsts.get(constraint) + alternative);
    }

    Rule rule(int constraint) {
        return RULES[rules.get(constraint)];
    }

    int micro(int constraint) {
        return micros.get(constraint);
    }

    int write(int constraint) {
        return writes.get(constraint);
    }

    List<Integer> path(int constraint) {
        return paths.getOrDefault(constraint, List.of());
    }
}
