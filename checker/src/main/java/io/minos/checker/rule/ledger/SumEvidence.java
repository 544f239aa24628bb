package io.minos.checker.rule.ledger;

import io.minos.checker.history.F;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows how the numbers of a wrong sum came about: the last read that was right, the first that was wrong, and the
 * writes between them. It decides nothing.
 */
public final class SumEvidence {
    /** So many operations fit a picture. */
    private static final int SHOWN_MAX = 8;
    /** A result lists no more anomalies than this. */
    private static final int ANOMALIES_MAX = 20;
    /** So many reads are examined for the last one that was right. */
    private static final int READS_MAX = 200;

    /**
     * A write with its amount, or a read with its sum.
     *
     * @param completed {@link Operation#NEVER} if it is indeterminate
     */
    public record Term(long operation, long invoked, long completed, long number) {}

    private record Bounds(long least, long most) {
        boolean admit(Term read) {
            return least <= read.number() && read.number() <= most;
        }
    }

    private final String noun;
    private final long initial;
    private final List<Term> writes;
    private final List<Term> reads;
    private final Set<Long> finalReads = new HashSet<>();
    private int illustrated;

    /** @param noun what a write is called */
    public SumEvidence(String noun, long initial, List<Term> writes, List<Term> reads) {
        this.noun = noun;
        this.initial = initial;
        this.writes =
                writes.stream().sorted(Comparator.comparingLong(Term::invoked)).toList();
        this.reads =
                reads.stream().sorted(Comparator.comparingLong(Term::completed)).toList();
    }

    /** @param operations the additions and the answered reads of one counter */
    public static SumEvidence ofCounter(List<Operation> operations) {
        List<Term> writes = new ArrayList<>();
        List<Term> reads = new ArrayList<>();
        for (Operation one : operations) {
            if (one.action() instanceof ObjectAction.CounterAdd add && !one.failed()) {
                writes.add(term(one, add.delta()));
            } else if (one.action() instanceof ObjectAction.CounterRead read) {
                reads.add(term(one, Objects.requireNonNull(read.value())));
            }
        }
        var evidence = new SumEvidence("addition", 0, writes, reads);
        operations.stream()
                .filter(one -> one.f().equals(F.FINAL_READ))
                .forEach(one -> evidence.finalReads.add(one.index()));
        return evidence;
    }

    private static Term term(Operation operation, long number) {
        return new Term(operation.index(), operation.index(), operation.completed(), number);
    }

    private static SumEvidence of(Ledger ledger, int key) {
        long initial = ledger.opened().isEmpty() ? 0 : ledger.opened().get(key);
        List<Term> writes = new ArrayList<>();
        List<Term> reads = new ArrayList<>();
        for (Posting posting : ledger.postings()) {
            for (Posting.Change change : posting.changes()) {
                if (change.key() == key && change.opens()) initial = change.amount();
                else if (change.key() == key) writes.add(term(posting.operation(), change.amount()));
            }
            posting.conditions().stream()
                    .filter(one -> one.key() == key && one.least() == one.most())
                    .forEach(one -> reads.add(term(posting.operation(), one.least())));
        }
        return new SumEvidence(ledger.ofAccounts() ? "transfer" : "addition", initial, writes, reads);
    }

    static CheckResult addedTo(CheckResult result, List<Ledger> ledgers) {
        return result.with(result.anomalies().stream()
                .map(anomaly -> addedTo(anomaly, ledgers))
                .toList());
    }

    static Anomaly addedTo(Anomaly anomaly, List<Ledger> ledgers) {
        String key = anomaly.key();
        for (Ledger ledger : key == null ? List.<Ledger>of() : ledgers) {
            if (ledger.keys().contains(key)) {
                return of(ledger, ledger.keys().indexOf(key)).addedTo(anomaly);
            }
        }
        return anomaly;
    }

    /**
     * Returns the sentence for a read outside the bounds of a counter that begins at 0 and only grows.
     *
     * @param key null if the history has one counter, without a name
     */
    public static String outOfBounds(
            @Nullable String key, long read, boolean isFinal, long value, long least, long most) {
        String counter = key == null ? "counter" : "counter " + key;
        String seen = isFinal
                ? "The " + counter + " ended at " + value
                : "#" + read + " read " + value + " in the " + counter;
        if (value < 0) return seen + ", although nothing had been subtracted.";
        return seen + ", although "
                + (value < least
                        ? "additions of " + least + (isFinal ? " were acknowledged." : " had been acknowledged before.")
                        : "additions of only " + most
                                + (isFinal ? " can have succeeded." : " can have succeeded by then."));
    }

    /** Returns the anomaly of a counter with a summary that states its numbers, and with its evidence. */
    public Anomaly retold(Anomaly anomaly) {
        return culprit(anomaly)
                .map(read -> {
                    Bounds bounds = bounds(read);
                    String seen =
                            "#" + read.operation() + " read " + read.number() + " in the counter " + anomaly.key();
                    String summary = !bounds.admit(read) && writes.stream().allMatch(write -> write.number() >= 0)
                            ? outOfBounds(
                                    anomaly.key(),
                                    read.operation(),
                                    finalReads.contains(read.operation()),
                                    read.number(),
                                    bounds.least(),
                                    bounds.most())
                            : seen
                                    + before(read).stream()
                                            .findFirst()
                                            .map(one -> " after a read of " + one.number())
                                            .orElse("")
                                    + ", and Minos found no order of the additions that gives this sum.";
                    return addedTo(with(anomaly, summary, anomaly.steps()));
                })
                .orElse(anomaly);
    }

    /** Adds the evidence only to as many anomalies as a result lists, since each takes a pass over the history. */
    public Anomaly addedToFirst(Anomaly anomaly) {
        return illustrated++ < ANOMALIES_MAX ? addedTo(anomaly) : anomaly;
    }

    private Optional<Term> culprit(Anomaly anomaly) {
        Impossible wrong = anomaly.impossible();
        long operation = wrong != null ? wrong.operation() : Collections.max(anomaly.operations());
        return reads.stream().filter(read -> read.operation() == operation).findFirst();
    }

    private Anomaly addedTo(Anomaly anomaly) {
        Term culprit = culprit(anomaly).orElse(null);
        if (culprit == null) return anomaly;
        Term firstWrong = before(culprit).stream()
                .takeWhile(read -> !bounds(read).admit(read))
                .reduce(culprit, (later, earlier) -> earlier);
        Term lastRight = lastRight(firstWrong);
        List<String> steps = new ArrayList<>(anomaly.steps());
        steps.addAll(totals(culprit));
        Set<Long> shown = new TreeSet<>(anomaly.operations());
        shown.add(firstWrong.operation());
        if (lastRight != null) shown.add(lastRight.operation());
        List<Term> between = between(lastRight, firstWrong);
        // Where the sum has stopped growing or has fallen, the last writes before the wrong read matter most.
        for (int i = between.size() - 1; i >= 0 && shown.size() < SHOWN_MAX; i--) {
            shown.add(between.get(i).operation());
        }
        if (firstWrong != culprit) steps.add("The sum was already wrong in " + name(firstWrong) + ".");
        if (lastRight != null) steps.add(change(lastRight, firstWrong, between));
        long hidden = between.stream()
                .filter(write -> !shown.contains(write.operation()))
                .count();
        if (hidden > 0) steps.add("The picture leaves out " + Quantity.of(hidden, "earlier " + noun) + ".");
        shown.removeAll(anomaly.operations());
        Impossible wrong =
                Objects.requireNonNullElse(anomaly.impossible(), new Impossible(culprit.operation(), null, null));
        return with(anomaly, anomaly.summary(), steps)
                .with(new Impossible(
                        wrong.operation(), wrong.line(), wrong.possible(), wrong.symptom(), List.copyOf(shown)));
    }

    /**
     * A read may be within its bounds although it has the error, since concurrent writes widen them. So this prefers
     * the last read from which the writes in between do not lead to the wrong one.
     */
    private @Nullable Term lastRight(Term wrong) {
        Term latest = null;
        for (Term read : before(wrong)) {
            if (!bounds(read).admit(read)) continue;
            if (!bounds(read.number(), read.completed(), between(read, wrong), wrong)
                    .admit(wrong)) return read;
            if (latest == null) latest = read;
        }
        return bounds(wrong).admit(wrong) ? latest : null;
    }

    /** Returns the reads that had ended when this one began, the latest first. */
    private List<Term> before(Term read) {
        return reads.stream()
                .filter(one -> one.completed() < read.invoked())
                .sorted(Comparator.comparingLong(Term::completed).reversed())
                .limit(READS_MAX)
                .toList();
    }

    /** Returns the writes that were under way at some time from one read to the other. */
    private List<Term> between(@Nullable Term first, Term last) {
        long since = first == null ? -1 : first.invoked();
        return writes.stream()
                .filter(write -> write.invoked() < last.completed()
                        && (write.completed() == Operation.NEVER ? write.invoked() : write.completed()) > since)
                .toList();
    }

    private Bounds bounds(Term read) {
        return bounds(initial, Long.MIN_VALUE, writes, read);
    }

    /** Returns what a read may see, if the sum had a value at some time up to an event. */
    private static Bounds bounds(long sum, long since, List<Term> writes, Term read) {
        long least = sum;
        long most = sum;
        for (Term write : writes) {
            if (write.invoked() > read.completed()) break;
            boolean isCertain = since < write.invoked() && write.completed() < read.invoked();
            least += isCertain ? write.number() : Math.min(0, write.number());
            most += isCertain ? write.number() : Math.max(0, write.number());
        }
        return new Bounds(least, most);
    }

    private List<String> totals(Term read) {
        List<Term> certain = writes.stream()
                .filter(write -> write.completed() < read.invoked())
                .toList();
        List<Term> open = writes.stream()
                .filter(write -> write.invoked() < read.completed() && write.completed() > read.invoked())
                .toList();
        return Stream.of(
                        initial == 0 ? "" : "The sum began at " + initial + ".",
                        "Before #" + read.operation() + " began, the store had acknowledged " + counted(certain) + ".",
                        open.isEmpty()
                                ? ""
                                : "The read may also see " + counted(open) + ", which "
                                        + (open.size() == 1 ? "was" : "were") + " concurrent or indeterminate.")
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    private String change(Term first, Term last, List<Term> between) {
        return "From " + name(first) + ", to " + name(last) + ", the sum changed by " + (last.number() - first.number())
                + ", while clients made " + counted(between) + ".";
    }

    private static String name(Term read) {
        return "#" + read.operation() + ", which read " + read.number();
    }

    private String counted(List<Term> some) {
        return some.isEmpty()
                ? "no " + noun
                : Quantity.of(some.size(), noun) + " of "
                        + some.stream().mapToLong(Term::number).sum() + (some.size() == 1 ? "" : " in all");
    }

    private static Anomaly with(Anomaly one, String summary, List<String> steps) {
        return new Anomaly(
                one.kind(),
                summary,
                one.key(),
                one.operations(),
                steps,
                one.impasse(),
                one.calls(),
                one.shape(),
                one.looksLike(),
                one.impossible(),
                one.cycle(),
                one.prelude(),
                one.linearization(),
                one.wording(),
                one.nodes(),
                one.excerpt(),
                one.crash(),
                one.variant());
    }
}
