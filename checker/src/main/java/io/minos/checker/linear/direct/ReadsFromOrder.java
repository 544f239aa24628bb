package io.minos.checker.linear.direct;

import io.minos.checker.model.Cell;
import io.minos.checker.model.Footprint.Fact;
import io.minos.checker.model.MultiRegister.Action;
import io.minos.checker.model.MultiRegister.Part;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides transactions over registers if no value is written twice to a key.
 *
 * <p>Each read then names its writer. A transaction may come next if its writers are placed, and if it overwrites no
 * value that is still to be read. What can follow depends only on the set of placed transactions, so the work is
 * linear in the length of the history, and exponential only in the number of transactions that overlap.
 *
 * <p>It also finds orders for a single register with refused compare-and-sets. A refusal may come next unless the value
 * that it expected is there; an unobserved indeterminate write is the last resort to replace that value.
 */
final class ReadsFromOrder {
    /** After so many steps without getting further, the transactions around that place are examined by themselves. */
    private static final int STEPS_WITHOUT_PROGRESS_MAX = 100_000;

    private static final int STEPS_BEFORE_FIRST_LOOK = 2_000;
    private static final int LOOKAHEAD_MAX = 200;
    private static final int[] NEIGHBOURS = {0, 30, 300};

    private static final class Key {
        private final Version initial = new Version(this, null);
        private final TreeSet<Txn> unplacedWriters = new TreeSet<>(BY_RETURN);
        private final TreeSet<Txn> writersByInvocation = new TreeSet<>(Comparator.comparingInt(txn -> txn.number));
        private Version current = initial;
    }

    private static final class Version {
        private final Key key;
        private final @Nullable Txn writer;
        private final List<Txn> readers = new ArrayList<>(0);
        private @Nullable Txn lastReader;
        private int unplacedReaders;
        private @Nullable Version replaced;
        /** An indeterminate compare-and-set that expects this version, and whose own value was never read. */
        private @Nullable Txn spareCas;

        private Version(Key key, @Nullable Txn writer) {
            this.key = key;
            this.writer = writer;
        }
    }

    private static final class Txn {
        private final int number;
        private final Span<Action> span;
        private final List<Version> reads = new ArrayList<>(2);
        private final List<Version> writes = new ArrayList<>(2);
        /** The version that was not there, according to a refusal. */
        private @Nullable Version refused;
        /** Its return, or that of an earlier reader; {@link Span#NEVER} if it need not take effect. */
        private long deadline;

        private boolean isPlaced;

        private Txn(int number, Span<Action> span) {
            this.number = number;
            this.span = span;
            this.deadline = span.returned();
        }
    }

    private static final Comparator<Txn> BY_RETURN =
            Comparator.<Txn>comparingLong(txn -> txn.deadline).thenComparingInt(txn -> txn.number);

    private final List<Txn> txns = new ArrayList<>();
    private final Map<String, Key> keys = new HashMap<>();
    private final Map<Fact, Version> versions = new HashMap<>();
    private final TreeSet<Txn> unplaced = new TreeSet<>(Comparator.comparingInt(txn -> txn.number));
    private final List<Txn> placed = new ArrayList<>();
    /** The transactions that could not come next after the longest order, and those that were in their way. */
    private final Set<Txn> stuck = new LinkedHashSet<>();
    /** The unobserved indeterminate writes that are not placed. */
    private final TreeSet<Txn> spares = new TreeSet<>(Comparator.comparingInt(txn -> txn.number));

    private boolean hasRefusals;
    private int stuckAt;
    private boolean exhausted;

    private ReadsFromOrder() {}

    /** The culprits of a violation contradict each other by themselves, and lack the reads of other writers. */
    static Optional<List<Long>> of(List<Span<Action>> spans) throws Violation {
        ReadsFromOrder whole = new ReadsFromOrder();
        if (!whole.index(spans)) return Optional.empty();
        if (whole.search(true)) {
            return Optional.of(whole.placed.stream().map(txn -> txn.span.id()).toList());
        }
        String why = "no order of the transactions respects both real time and the values that they read";
        for (int neighbours : NEIGHBOURS) {
            List<Span<Action>> part = whole.around(neighbours);
            if (hasNoOrder(part)) throw new Violation(why, part);
        }
        if (!whole.exhausted) return Optional.empty();
        throw new Violation(
                why,
                Stream.concat(whole.stuck.stream(), whole.txns.stream())
                        .distinct()
                        .map(txn -> txn.span)
                        .toList());
    }

    private static boolean hasNoOrder(List<Span<Action>> part) throws Violation {
        ReadsFromOrder alone = new ReadsFromOrder();
        return alone.index(part) && !alone.search(false) && alone.exhausted;
    }

    /** Returns an order of a register's operations if it finds one. */
    static Optional<List<Long>> withRefusals(List<Span<Register.Action>> spans) {
        ReadsFromOrder register = new ReadsFromOrder();
        register.hasRefusals = true;
        List<Span<Action>> txns = spans.stream()
                .map(span -> new Span<>(
                        span.id(),
                        span.invoked(),
                        span.returned(),
                        new Action(parts(span.action())
                                .map(action -> new Part("", action))
                                .toList())))
                .toList();
        try {
            if (!register.index(txns) || !register.search(false)) return Optional.empty();
        } catch (Violation ofOneRead) {
            return Optional.empty();
        }
        return Optional.of(register.placed.stream().map(txn -> txn.span.id()).toList());
    }

    private static Stream<Register.Action> parts(Register.Action action) {
        if (!(action instanceof Register.Action.Cas cas) || isRefusal(cas)) return Stream.of(action);
        return Stream.of(
                new Register.Action.Read(new Cell(cas.expect())), new Register.Action.Write(cas.value(), null));
    }

    static boolean isRefusal(Object action) {
        return action instanceof Register.Action.Cas cas && Boolean.FALSE.equals(cas.succeeded());
    }

    private boolean index(List<Span<Action>> spans) throws Violation {
        for (Span<Action> span :
                spans.stream().sorted(Comparator.comparingLong(Span::invoked)).toList()) {
            Txn txn = new Txn(txns.size(), span);
            txns.add(txn);
            Map<String, String> last = new LinkedHashMap<>();
            for (Part part : span.action().parts()) {
                if (part.action() instanceof Register.Action.Write write && write.prev() == null) {
                    last.put(part.key(), write.value());
                } else if (part.action() instanceof Register.Action.Read
                        ? span.optional() && !hasRefusals
                        : !hasRefusals || !isRefusal(part.action())) {
                    return false;
                }
            }
            for (Map.Entry<String, String> write : last.entrySet()) {
                Version version = new Version(key(write.getKey()), txn);
                txn.writes.add(version);
                if (versions.put(new Fact(write.getKey(), write.getValue()), version) != null) return false;
            }
        }
        Deque<Txn> committed = new ArrayDeque<>(
                txns.stream().filter(txn -> !txn.span.optional()).toList());
        while (!committed.isEmpty()) indexReads(committed.remove(), committed);
        for (Txn txn : txns) {
            if (txn.deadline != Span.NEVER) awaitPlacement(txn);
            else if (hasRefusals && !txn.writes.isEmpty()) indexSpare(txn);
        }
        return true;
    }

    private void indexSpare(Txn txn) {
        Part first = txn.span.action().parts().get(0);
        if (first.action() instanceof Register.Action.Read read) {
            Version expected = version(first.key(), read.seen().value());
            if (expected != null && expected.spareCas == null) expected.spareCas = txn;
        } else {
            spares.add(txn);
        }
    }

    private @Nullable Version version(String key, @Nullable String value) {
        return value == null ? key(key).initial : versions.get(new Fact(key, value));
    }

    private Key key(String name) {
        return keys.computeIfAbsent(name, absent -> new Key());
    }

    /** @param committed gets the indeterminate writers that this transaction is the first to read from */
    private void indexReads(Txn txn, Deque<Txn> committed) throws Violation {
        Map<String, String> own = new HashMap<>();
        for (Part part : txn.span.action().parts()) {
            if (part.action() instanceof Register.Action.Write write) own.put(part.key(), write.value());
            if (part.action() instanceof Register.Action.Cas cas) txn.refused = version(part.key(), cas.expect());
            if (!(part.action() instanceof Register.Action.Read read)) continue;
            String value = read.seen().value();
            if (value != null && value.equals(own.get(part.key()))) continue;
            Version version = version(part.key(), value);
            if (version == null || own.containsKey(part.key())) {
                List<Part> parts = txn.span.action().parts().stream()
                        .filter(other -> other == part || other.action() instanceof Register.Action.Write)
                        .toList();
                throw new Violation(
                        Violation.name(txn.span) + " read " + part.key() + " as " + read.seen()
                                + (own.containsKey(part.key())
                                        ? " after it had written another value"
                                        : ", which no other transaction left there"),
                        with(txn, parts));
            }
            if (txn.reads.contains(version)) continue;
            txn.reads.add(version);
            version.readers.add(txn);
            if (version.lastReader == null || version.lastReader.number < txn.number) version.lastReader = txn;
            Txn writer = version.writer;
            if (writer != null && writer.deadline == Span.NEVER) committed.add(writer);
            if (writer != null) writer.deadline = Math.min(writer.deadline, txn.deadline);
        }
    }

    /** @param looksAround whether to stop early if the stuck transactions have no order by themselves */
    private boolean search(boolean looksAround) throws Violation {
        Set<List<Integer>> deadEnds = new HashSet<>();
        List<List<Txn>> alternatives = new ArrayList<>();
        int fewestLeft = Integer.MAX_VALUE;
        for (int steps = 0; steps < STEPS_WITHOUT_PROGRESS_MAX; steps++) {
            if (unplaced.isEmpty()) return true;
            if (looksAround && steps == STEPS_BEFORE_FIRST_LOOK && hasNoOrder(around(0))) return false;
            if (alternatives.size() == placed.size()) {
                List<Txn> window = window();
                boolean known = !deadEnds.isEmpty() && deadEnds.contains(identity(window));
                boolean wasChoice = !hasRefusals
                        && !placed.isEmpty()
                        && !alternatives.get(placed.size() - 1).isEmpty();
                alternatives.add(known || wasChoice && isDeadlocked() ? new ArrayList<>() : choices(window));
                if (unplaced.size() < fewestLeft) {
                    fewestLeft = unplaced.size();
                    steps = 0;
                    if (alternatives.get(placed.size()).isEmpty()) noteStuck(window);
                }
            }
            List<Txn> choices = alternatives.get(placed.size());
            if (!choices.isEmpty()) {
                place(choices.remove(0));
            } else if (placed.isEmpty()) {
                exhausted = true;
                return false;
            } else {
                deadEnds.add(identity(window()));
                alternatives.remove(placed.size());
                takeBack();
            }
        }
        return false;
    }

    /** Returns the transactions that real time allows to come next. They determine which ones are placed. */
    private List<Txn> window() {
        List<Txn> window = new ArrayList<>();
        long deadline = Span.NEVER;
        for (Txn txn : unplaced) {
            if (txn.span.invoked() > deadline) break;
            deadline = Math.min(deadline, txn.span.returned());
            window.add(txn);
        }
        return window;
    }

    /** Refusals also depend on a value that no later operation reads, and on the writes that are left to replace it. */
    private List<Integer> identity(List<Txn> window) {
        List<Integer> identity = new ArrayList<>(window.size() + 2);
        window.forEach(txn -> identity.add(txn.number));
        if (hasRefusals) {
            Txn writer = key("").current.writer;
            identity.addAll(List.of(writer == null ? -1 : writer.number, spares.size()));
        }
        return identity;
    }

    /** If a transaction blocks no other, nothing else need be tried in its place. */
    private List<Txn> choices(List<Txn> window) {
        List<Txn> choices = new ArrayList<>();
        for (Txn txn : window) {
            if (!mayComeNext(txn)) continue;
            boolean harmless = hasRefusals
                    ? txn.writes.isEmpty()
                    : txn.writes.stream().allMatch(version -> version.lastReader == null || isNextWrite(version, txn));
            if (harmless) return new ArrayList<>(List.of(txn));
            choices.add(txn);
        }
        choices.sort(BY_RETURN);
        if (hasRefusals) spare(window).ifPresent(choices::add);
        return choices;
    }

    /** Returns whether real time puts every other writer of the key later. */
    private static boolean isNextWrite(Version version, Txn writer) {
        NavigableSet<Txn> writers = version.key.writersByInvocation;
        Txn other = writers.first() == writer ? writers.higher(writer) : writers.first();
        return other == null || other.span.invoked() > writer.deadline;
    }

    /**
     * Returns whether a reader of the last placed transaction waits for another writer of the key that it read, which
     * in turn has to wait for that reader. Finding this early saves trying every order of the unrelated transactions.
     */
    private boolean isDeadlocked() {
        for (Version version : placed.get(placed.size() - 1).writes) {
            if (version.key.unplacedWriters.isEmpty()) continue;
            Txn first = version.key.unplacedWriters.first();
            Set<Txn> awaited = new HashSet<>();
            Deque<Txn> open = new ArrayDeque<>();
            version.readers.stream().limit(LOOKAHEAD_MAX).forEach(open::add);
            while (!open.isEmpty() && awaited.size() < LOOKAHEAD_MAX) {
                for (Txn earlier : predecessors(open.remove())) {
                    if (!awaited.add(earlier)) continue;
                    if (first.deadline < earlier.span.invoked() || version.key.unplacedWriters.contains(earlier)) {
                        return true;
                    }
                    open.add(earlier);
                }
            }
        }
        return false;
    }

    /** Returns the unplaced writers that a transaction read from, and the readers of what it would replace. */
    private static List<Txn> predecessors(Txn txn) {
        List<Txn> earlier = new ArrayList<>();
        for (Version version : txn.reads) {
            if (version.writer != null) earlier.add(version.writer);
        }
        for (Version version : txn.writes) {
            List<Txn> readers = version.key.current.readers;
            earlier.addAll(readers.subList(0, Math.min(readers.size(), LOOKAHEAD_MAX)));
        }
        earlier.removeIf(other -> other.isPlaced || other == txn);
        return earlier;
    }

    private Optional<Txn> spare(List<Txn> window) {
        Version current = key("").current;
        if (current.unplacedReaders > 0 || window.stream().noneMatch(txn -> txn.refused == current)) {
            return Optional.empty();
        }
        return Stream.of(current.spareCas, spares.isEmpty() ? null : spares.first())
                .filter(Objects::nonNull)
                .filter(spare -> window.stream().allMatch(txn -> txn.span.returned() >= spare.span.invoked()))
                .findFirst();
    }

    private static boolean mayComeNext(Txn txn) {
        if (txn.refused != null && txn.refused.key.current == txn.refused) return false;
        for (Version version : txn.reads) {
            if (version.key.current != version) return false;
        }
        for (Version version : txn.writes) {
            Version current = version.key.current;
            if (current.unplacedReaders > (txn.reads.contains(current) ? 1 : 0) || rival(version) != null) return false;
        }
        return true;
    }

    /** Returns another writer that has to precede a reader of this version, and therefore its writer. */
    private static @Nullable Txn rival(Version version) {
        Txn first = version.key.unplacedWriters.first();
        Txn other = first == version.writer ? version.key.unplacedWriters.higher(first) : first;
        Txn reader = version.lastReader;
        if (other == null || reader == null || other == reader) return null;
        return other.deadline < reader.span.invoked() ? other : null;
    }

    private void awaitPlacement(Txn txn) {
        unplaced.add(txn);
        txn.reads.forEach(version -> version.unplacedReaders++);
        txn.writes.forEach(version -> version.key.unplacedWriters.add(txn));
        txn.writes.forEach(version -> version.key.writersByInvocation.add(txn));
        txn.isPlaced = false;
    }

    private void place(Txn txn) {
        placed.add(txn);
        unplaced.remove(txn);
        spares.remove(txn);
        txn.isPlaced = true;
        txn.reads.forEach(version -> version.unplacedReaders--);
        for (Version version : txn.writes) {
            version.key.unplacedWriters.remove(txn);
            version.key.writersByInvocation.remove(txn);
            version.replaced = version.key.current;
            version.key.current = version;
        }
    }

    private void takeBack() {
        Txn txn = placed.remove(placed.size() - 1);
        txn.writes.forEach(version -> version.key.current = Objects.requireNonNull(version.replaced));
        if (txn.deadline != Span.NEVER) awaitPlacement(txn);
        else if (txn.span.action().parts().size() == 1) spares.add(txn);
    }

    private void noteStuck(List<Txn> window) {
        stuck.clear();
        window.stream().sorted(BY_RETURN).forEach(stuck::add);
        stuckAt = window.get(window.size() - 1).number;
        for (Txn txn : window) {
            for (Version version : txn.writes) {
                Txn rival = rival(version);
                Stream.of(version.lastReader, version.key.current.writer, version.key.current.lastReader, rival)
                        .filter(Objects::nonNull)
                        .forEach(stuck::add);
                if (rival == null) continue;
                rival.writes.stream()
                        .flatMap(other -> Stream.ofNullable(other.lastReader))
                        .forEach(stuck::add);
            }
        }
    }

    /** Returns the stuck transactions, their neighbours, and the writers that they read from, as a history. */
    private List<Span<Action>> around(int neighbours) {
        Set<Txn> near = new LinkedHashSet<>(stuck);
        near.addAll(txns.subList(Math.max(0, stuckAt - neighbours), Math.min(txns.size(), stuckAt + neighbours)));
        Set<Txn> all = new LinkedHashSet<>(near);
        near.forEach(txn ->
                txn.reads.forEach(version -> Stream.ofNullable(version.writer).forEach(all::add)));
        return all.stream()
                .map(txn -> near.contains(txn)
                        ? txn.span
                        : with(
                                txn,
                                txn.span.action().parts().stream()
                                        .filter(part -> part.action() instanceof Register.Action.Write)
                                        .toList()))
                .toList();
    }

    private static Span<Action> with(Txn txn, List<Part> parts) {
        return new Span<>(txn.span.id(), txn.span.invoked(), txn.span.returned(), new Action(parts));
    }
}
