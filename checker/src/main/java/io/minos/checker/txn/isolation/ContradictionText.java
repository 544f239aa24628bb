package io.minos.checker.txn.isolation;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import io.minos.checker.txn.isolation.OrderEvents.Kind;
import io.minos.checker.txn.isolation.ReadSources.ImpossibleRead;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells why no order explains some transactions: what each of them did, and what follows from it for the order. */
final class ContradictionText {
    static final AnomalyKind FRACTURED_READ = new AnomalyKind(
            "fractured-read",
            "Fractured read",
            "a transaction sees some writes of another transaction, and misses others",
            "A transaction that sees one write of another transaction must see all its writes.");
    static final AnomalyKind CAUSALITY_VIOLATION = new AnomalyKind(
            "causality-violation",
            "Causality violation",
            "a transaction sees an effect, and misses its cause",
            "A transaction must see everything that the transactions which it sees had seen.");
    /** The kind of a contradiction that is too large to be classified. */
    static final AnomalyKind NO_ORDER = new AnomalyKind(
            "no-order",
            "Isolation violation",
            "no order of the transactions explains their reads",
            "Transactions must have the guaranteed isolation level.");

    private static final int FACTS_IN_SUMMARY_MAX = 6;
    private static final int STEPS_MAX = 40;
    private static final int ALTERNATIVES_SHOWN_MAX = 4;

    private final OrderEvents events;
    private final TxnTable part;
    private final OrderConstraints constraints;
    private final int[] core;
    private final IntUnaryOperator origin;
    private final LossWindows windows;
    private final TxnWords words;
    private final Set<String> facts = new LinkedHashSet<>();
    private final Set<String> steps = new LinkedHashSet<>();

    /** @param origin the number in the whole history of each micro-operation of the refuted search */
    ContradictionText(TxnTable whole, IsolationSearch refuted, IntUnaryOperator origin, LossWindows windows) {
        events = refuted.events;
        part = events.table;
        constraints = events.constraints;
        core = refuted.core();
        this.origin = origin;
        this.windows = windows;
        words = new TxnWords(whole);
    }

    static Anomaly of(TxnTable table, ImpossibleRead impossible) {
        var words = new TxnWords(table);
        int read = impossible.read;
        int about = impossible.about;
        boolean isFinal = table.isFinalRead(table.owner(read));
        String text = words.did(read)
                + switch (impossible.flaw) {
                    case GARBAGE ->
                        table.kind(read) == Micro.READ_OTHER_THAN
                                ? ", but no operation wrote another value"
                                : ", but no operation wrote " + words.value(about);
                    case ABORTED -> ", but " + words.did(about) + " and failed";
                    case INTERMEDIATE -> ", but after " + words.did(about) + " it wrote that key again";
                    case FUTURE -> " before " + words.did(about);
                    case INTERNAL -> " after it had itself " + words.perfect(about);
                    case DUPLICATE -> ", which has " + words.value(table.value(about)) + " twice";
                    case TORN ->
                        ", but " + words.did(about)
                                + " together with other elements, which the list lacks or has elsewhere";
                }
                + ".";
        String kind = switch (impossible.flaw) {
            case GARBAGE -> "garbage-read";
            case ABORTED -> isFinal ? "not-rolled-back" : "G1a";
            case INTERMEDIATE -> "G1b";
            case FUTURE -> "future-read";
            case INTERNAL -> "internal";
            case DUPLICATE -> "duplicate-elements";
            case TORN -> "incompatible-order";
        };
        return new Anomaly(kind, text, table.names().key(table.key(read)), words.ids(), words.cast(micro -> true))
                .with(new Impossible(table.id(table.owner(read)), null, null));
    }

    /** Returns the transactions that the constraints mention. */
    static SortedSet<Integer> txnsOf(int[] core, OrderEvents events) {
        OrderConstraints constraints = events.constraints;
        SortedSet<Integer> txns = new TreeSet<>();
        for (int constraint : core) {
            txns.addAll(constraints.path(constraint));
            witnesses(constraint, events).forEach(read -> txns.add(events.sources.owner(read)));
            IntStream.of(constraints.micro(constraint), constraints.write(constraint))
                    .filter(micro -> micro >= 0)
                    .forEach(micro -> txns.add(events.sources.owner(micro)));
            int observed =
                    constraints.micro(constraint) >= 0 && events.sources.isExternal(constraints.micro(constraint))
                            ? events.sources.lastObserved(constraints.micro(constraint))
                            : -1;
            if (observed >= 0) txns.add(events.sources.owner(observed));
            for (int i = 0; i < constraints.alternatives(constraint); i++) {
                txns.add(events.txnOf(constraints.before(constraint, i)));
                txns.add(events.txnOf(constraints.after(constraint, i)));
            }
        }
        txns.remove(-1);
        return txns;
    }

    /** The comparison of an indeterminate transaction binds only because these reads show that it has committed. */
    private static IntStream witnesses(int constraint, OrderEvents events) {
        int micro = events.constraints.micro(constraint);
        return micro < 0 || events.table.kind(micro).writes()
                ? IntStream.empty()
                : IntStream.iterate(
                                micro, read -> read >= 0, read -> events.sources.witness(events.sources.owner(read)))
                        .skip(1);
    }

    Anomaly anomaly(String kind, ConsistencyModel level) {
        SortedSet<Integer> txns = txnsOf(core, events);
        txns.removeIf(txn -> part.firstMicro(txn) == part.endMicro(txn));
        txns.stream().sorted(Comparator.comparingLong(part::invoked)).forEach(this::name);
        Arrays.stream(core)
                .boxed()
                .sorted(Comparator.comparingInt(this::lastTxn))
                .forEach(this::tell);
        Set<Integer> micros =
                txns.stream().flatMap(txn -> micros(txn).map(origin).boxed()).collect(Collectors.toSet());
        List<String> lines = new ArrayList<>(
                words.cast(micros::contains).stream().limit(STEPS_MAX).toList());
        steps.stream().limit(STEPS_MAX).forEach(lines::add);
        if (!windows.isEmpty()) lines.add(aboutLosses(txns));
        lines.add("No order satisfies all of this.");
        String summary = facts.size() > FACTS_IN_SUMMARY_MAX
                ? missedWrite() + "No order of these " + words.ids().size() + " transactions satisfies " + level + "."
                : capital(String.join("; ", facts))
                        + (windows.isEmpty()
                                ? ": a contradiction."
                                : ": a contradiction, even if the faults lost writes.");
        List<Integer> keys = txns.stream()
                .flatMap(txn -> micros(txn).boxed())
                .map(part::key)
                .distinct()
                .toList();
        String key = keys.size() == 1 ? words.key(origin.applyAsInt(part.firstMicro(txns.first()))) : null;
        Anomaly anomaly = Stream.of(FRACTURED_READ, CAUSALITY_VIOLATION, NO_ORDER)
                .filter(own -> own.id().equals(kind))
                .findFirst()
                .map(own -> new Anomaly(own, summary, key, words.ids(), lines))
                .orElseGet(() -> new Anomaly(kind, summary, key, words.ids(), lines));
        return lastMiss()
                .map(one -> part.id(events.sources.owner(constraints.micro(one))))
                .map(reader -> anomaly.with(new Impossible(reader, null, null)))
                .orElse(anomaly);
    }

    /** Returns the constraint of the last read that missed a write. */
    private Optional<Integer> lastMiss() {
        return Arrays.stream(core)
                .filter(one -> constraints.rule(one) == Rule.MISSED || constraints.rule(one) == Rule.MUST_SEE)
                .boxed()
                .max(Comparator.comparingLong(one -> part.completed(events.sources.owner(constraints.micro(one)))));
    }

    private String missedWrite() {
        return lastMiss()
                .map(one -> did(constraints.micro(one)) + ", although " + did(constraints.write(one)) + ". ")
                .orElse("");
    }

    private int lastTxn(int constraint) {
        SortedSet<Integer> txns = txnsOf(new int[] {constraint}, events);
        return txns.isEmpty() ? -1 : txns.last();
    }

    private IntStream micros(int txn) {
        return IntStream.range(part.firstMicro(txn), part.endMicro(txn));
    }

    private String name(int txn) {
        return part.firstMicro(txn) == part.endMicro(txn)
                ? "#" + part.id(txn)
                : words.nameOf(origin.applyAsInt(part.firstMicro(txn)));
    }

    private String did(int micro) {
        return words.did(origin.applyAsInt(micro));
    }

    private String key(int micro) {
        return words.key(origin.applyAsInt(micro));
    }

    private void tell(int constraint) {
        int micro = constraints.micro(constraint);
        int write = constraints.write(constraint);
        witnesses(constraint, events).forEach(read -> fact(observed(read, events.sources.source(read))));
        switch (constraints.rule(constraint)) {
            case STRUCTURE, WINDOW -> {
                /* The closing sentence about losses covers what a reader needs. */
            }
            case SESSION ->
                tellSession(constraints.before(constraint, 0), events.txnOf(constraints.after(constraint, 0)));
            case TIME -> tellTime(constraints.before(constraint, 0), constraints.after(constraint, 0));
            case FINAL -> {
                if (constraints.before(constraint, 0) == events.beforeFinalReads) {
                    tellFinal(events.txnOf(constraints.after(constraint, 0)));
                }
            }
            case OBSERVED -> conclude(constraint, write < 0 ? did(micro) : observed(micro, write));
            case LIST_ORDER -> conclude(constraint, did(micro));
            case LIST_LACKS, MISSED -> {
                boolean own = events.sources.owner(micro) == events.sources.owner(write);
                conclude(constraint, did(micro) + (own ? ", with its own elements last" : ", although " + did(write)));
                if (part.isFinalRead(events.sources.owner(micro))) tellFinal(events.sources.owner(micro));
            }
            case MUST_SEE -> {
                int later = events.sources.owner(micro);
                for (int earlier : constraints.path(constraint)) {
                    fact(whySees(later, earlier));
                    later = earlier;
                }
                fact(whySees(later, events.sources.owner(write)));
                conclude(constraint, did(micro) + ", although it must see that " + did(write));
            }
            case CONFLICT ->
                conclude(
                        constraint,
                        part.kind(micro).writes()
                                ? bothWrite(events.sources.owner(write), micro)
                                : did(micro) + " and wrote it, and " + did(write));
        }
    }

    private String observed(int read, int write) {
        return part.kind(read) == Micro.READ_LIST
                ? did(read) + ", with an element of " + name(events.sources.owner(write))
                : did(read) + ", which " + name(events.sources.owner(write)) + " wrote";
    }

    private String bothWrite(int other, int write) {
        return name(other) + " and " + name(events.sources.owner(write)) + " both write " + key(write);
    }

    private void tellSession(int before, int txn) {
        if (txn < 0) return;
        int earlier = events.kind(before) == Kind.JOIN ? events.predecessor(txn) : before;
        fact("one process ran " + name(earlier) + " before " + name(txn));
    }

    private void tellFinal(int txn) {
        fact(name(txn) + " is a final read, which must see every acknowledged write");
    }

    /** A path through time leaves a transaction, follows the instants, and enters another transaction or a loss. */
    private void tellTime(int instant, int event) {
        if (events.kind(instant) != Kind.INSTANT || events.kind(event) == Kind.INSTANT) return;
        Arrays.stream(core)
                .filter(one -> constraints.rule(one) == Rule.TIME
                        && events.txnOf(constraints.before(one, 0)) >= 0
                        && constraints.after(one, 0) <= instant)
                .boxed()
                .max(Comparator.comparingInt(one -> constraints.after(one, 0)))
                .map(one -> name(events.txnOf(constraints.before(one, 0))))
                .ifPresent(earlier -> fact(earlier + " completed before "
                        + (events.kind(event) == Kind.LOSS
                                ? "any fault that could undo " + name(events.txnOf(event))
                                : name(events.txnOf(event)) + " began")));
    }

    private String whySees(int later, int earlier) {
        ReadSources sources = events.sources;
        for (int read : micros(later).filter(sources::isExternal).toArray()) {
            for (int write : micros(earlier)
                    .filter(one -> sources.isInstall(one) && part.key(one) == part.key(read))
                    .toArray()) {
                boolean shows = part.kind(read) == Micro.READ_LIST
                        ? part.elements(part.value(read)).contains(part.value(write))
                        : sources.explains(write, read);
                if (shows) return observed(read, write);
            }
        }
        boolean inSession = events.predecessor(later) >= 0 && part.process(later) == part.process(earlier);
        return micros(later)
                .filter(write -> !inSession
                        && sources.isInstall(write)
                        && micros(earlier)
                                .anyMatch(other -> sources.isInstall(other) && part.key(other) == part.key(write)))
                .mapToObj(write -> bothWrite(earlier, write) + ", so the later one must see the earlier")
                .findFirst()
                .orElse("one process ran " + name(earlier) + " before " + name(later));
    }

    private void fact(String fact) {
        if (facts.add(fact)) steps.add(capital(fact) + ".");
    }

    private void conclude(int constraint, String fact) {
        List<String> alternatives = IntStream.range(0, constraints.alternatives(constraint))
                .mapToObj(i -> precedence(constraints.before(constraint, i), constraints.after(constraint, i)))
                .distinct()
                .toList();
        facts.add(fact);
        steps.remove(capital(fact) + ".");
        steps.add(capital(fact)
                + (alternatives.isEmpty()
                        ? ""
                        : ", so "
                                + alternatives.stream()
                                        .limit(ALTERNATIVES_SHOWN_MAX)
                                        .collect(Collectors.joining(", or "))
                                + (alternatives.size() > ALTERNATIVES_SHOWN_MAX ? ", or the like" : ""))
                + ".");
    }

    private String precedence(int before, int after) {
        if (before == events.end) return name(events.txnOf(after)) + " never commits";
        return event(before) + " precedes " + event(after);
    }

    private String event(int event) {
        String txn = name(events.txnOf(event));
        return switch (events.kind(event)) {
            case SNAPSHOT -> "the snapshot of " + txn;
            case READ -> "the read of " + key(events.readOf(event)) + " by " + txn;
            case LOSS -> "the loss of " + txn;
            default -> events.rules.reads() == Reads.SNAPSHOT ? "the commit of " + txn : txn;
        };
    }

    private String aboutLosses(SortedSet<Integer> txns) {
        List<String> safe = txns.stream()
                .filter(txn -> events.loss(txn) < 0 && micros(txn).anyMatch(events.sources::isInstall))
                .map(this::name)
                .toList();
        return "A fault can undo only whole transactions, for good, from its injection until the store has to have caught up after its heal."
                + (safe.isEmpty()
                        ? ""
                        : " No fault can undo " + String.join(" or ", safe)
                                + ", because the last one had settled before.");
    }

    private static String capital(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
