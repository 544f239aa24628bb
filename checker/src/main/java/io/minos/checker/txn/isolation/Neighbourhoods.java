package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.isolation.CoreShrinker.Part;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a contradiction among a few transactions that are close to each other, the smallest groups first. The
 * search of the whole may spend all its time on a part that is hard and legal. A group only relaxes the history, as
 * the parts of {@link CoreShrinker} do, so a group without an order refutes the whole.
 */
final class Neighbourhoods {
    /** Ends the search of the whole. */
    static final class Refuted extends RuntimeException {
        private static final long serialVersionUID = 1;

        final transient CoreShrinker shrinker;
        final transient Part part;

        private Refuted(CoreShrinker shrinker, Part part) {
            super("a neighbourhood has no order", null, false, false);
            this.shrinker = shrinker;
            this.part = part;
        }
    }

    /**
     * One pass over the history.
     *
     * @param byKeys whether a group follows the keys and values of its first transaction, or else the file
     * @param overlaps whether a group may begin at a transaction that an earlier group of the pass had
     */
    private record Pass(int size, boolean byKeys, boolean overlaps) {}

    /** @param accesses how often the key that leads to the transaction is used */
    private record Link(int txn, int accesses, int number) {}

    private static final List<Pass> PASSES = List.of(
            new Pass(16, true, false),
            new Pass(16, false, false),
            new Pass(48, true, false),
            new Pass(16, true, true),
            new Pass(48, false, false),
            new Pass(150, true, false));
    /** An easy history is decided in fewer steps than these, and never pays for the groups. */
    private static final long EASY_STEPS = 20_000;

    private static final long EASY_STEPS_PER_MICRO = 50;
    private static final long TURN_STEPS_MIN = 2_000_000;
    /** The search of a longer history needs the memory that the indexes of the groups would take. */
    private static final int MICROS_MAX = 2_000_000;

    private static final long GROUP_STEPS_PER_MICRO_MAX = 2_000;
    /** Building a group's table counts no steps itself. */
    private static final long SETUP_STEPS_PER_MICRO = 100;

    private final TxnTable table;
    private final IsolationRules rules;
    private final Budget budget;
    private final ReadSources sources;
    private final CoreShrinker shrinker;
    /** By key: its micro-operations. */
    private final List<IntArrayList> accesses = new ArrayList<>();
    /** By write: its first reader. By read: the next reader of its write. */
    private final int[] readers;

    private final BitSet covered = new BitSet();
    private int pass;
    private int seed;

    private Neighbourhoods(TxnTable table, IsolationRules rules, LossWindows windows, Budget budget) {
        this.table = table;
        this.rules = rules;
        this.budget = budget;
        sources = new ReadSources(table, rules, new StepMeter(Budget.unlimited()));
        shrinker = new CoreShrinker(table, sources, rules, windows);
        readers = IntColumns.none(table.micros());
        for (int key = 0; key < table.keyCount(); key++) accesses.add(new IntArrayList());
        for (int micro = 0; micro < table.micros(); micro++) {
            accesses.get(table.key(micro)).add(micro);
            int write = observed(micro);
            if (write < 0) continue;
            readers[micro] = readers[write];
            readers[write] = micro;
        }
    }

    /** Lets the groups take turns with the search that this meter counts, as soon as that proves to be hard. */
    static void interleave(StepMeter whole, TxnTable table, IsolationRules rules, LossWindows windows, Budget budget) {
        if (table.size() <= PASSES.get(0).size() || table.micros() > MICROS_MAX) return;
        whole.setAlarm(
                EASY_STEPS + EASY_STEPS_PER_MICRO * table.micros(),
                () -> new Neighbourhoods(table, rules, windows, budget).takeTurn(whole));
    }

    /** A turn takes at most half of the time that is left. */
    private void takeTurn(StepMeter whole) {
        Budget turn = budget.share(2);
        long steps = Math.max(TURN_STEPS_MIN, whole.spent() / 4);
        for (long left = steps; left > 0 && turn.lasts(); ) {
            Set<Integer> group = nextGroup();
            if (group == null) return;
            left -= search(group, turn);
        }
        whole.setAlarm(whole.spent(), () -> takeTurn(whole));
    }

    /** Returns the steps that it took. */
    private long search(Set<Integer> group, Budget turn) {
        List<Integer> micros = group.stream()
                .flatMap(txn -> IntStream.range(table.firstMicro(txn), table.endMicro(txn))
                        .boxed())
                .toList();
        var meter = new StepMeter(turn.share(1));
        meter.limit(GROUP_STEPS_PER_MICRO_MAX * micros.size());
        Part part = shrinker.refuted(micros, rules, true, meter);
        meter.cancelAlarm();
        if (part != null) throw new Refuted(shrinker, part);
        return 1 + meter.spent() + SETUP_STEPS_PER_MICRO * micros.size();
    }

    private @Nullable Set<Integer> nextGroup() {
        while (pass < PASSES.size() && PASSES.get(pass).size() < table.size()) {
            Pass current = PASSES.get(pass);
            if (!current.overlaps()) seed = covered.nextClearBit(seed);
            if (seed < table.size()) {
                Set<Integer> group = current.byKeys() ? around(seed++, current.size()) : from(seed++, current.size());
                // Only the first half counts as covered, so that the groups overlap.
                group.stream().limit(current.size() / 2).forEach(covered::set);
                return group;
            }
            pass++;
            seed = 0;
            covered.clear();
        }
        return null;
    }

    /** Returns consecutive transactions, and as many again of those that they read from. */
    private Set<Integer> from(int first, int size) {
        Set<Integer> group = new LinkedHashSet<>();
        int end = Math.min(table.size(), first + size);
        IntStream.range(first, end).forEach(group::add);
        IntStream.range(table.firstMicro(first), table.endMicro(end - 1))
                .map(this::observed)
                .filter(write -> write >= 0)
                .map(table::owner)
                .filter(txn -> txn < first || txn >= end)
                .distinct()
                .limit(size)
                .forEach(group::add);
        return group;
    }

    /** Follows the rarest keys first, because a key that everybody uses leads everywhere. */
    private Set<Integer> around(int first, int size) {
        Set<Integer> group = new LinkedHashSet<>();
        var links = new PriorityQueue<>(Comparator.comparingInt(Link::accesses).thenComparingInt(Link::number));
        links.add(new Link(first, 0, 0));
        int count = 0;
        while (group.size() < size && !links.isEmpty()) {
            int txn = links.remove().txn();
            if (!group.add(txn)) continue;
            if (rules.order() != IsolationRules.Order.NONE && table.predecessor(txn) >= 0) {
                links.add(new Link(table.predecessor(txn), size, ++count));
            }
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                for (int other : neighbours(micro, size)) {
                    links.add(new Link(
                            table.owner(other), accesses.get(table.key(micro)).size(), ++count));
                }
            }
        }
        return group;
    }

    /** Returns all accesses of a rare key. Of any other, it returns a read's write or a write's readers. */
    private int[] neighbours(int micro, int size) {
        IntArrayList ofKey = accesses.get(table.key(micro));
        if (ofKey.size() <= size) return ofKey.toArray();
        return table.kind(micro).writes()
                ? IntStream.iterate(readers[micro], read -> read >= 0, read -> readers[read])
                        .limit(size)
                        .toArray()
                : IntStream.of(observed(micro)).filter(write -> write >= 0).toArray();
    }

    /** Returns the write that a read certainly observed, or a negative number. */
    private int observed(int micro) {
        return sources.isExternal(micro) ? sources.lastObserved(micro) : -1;
    }
}
