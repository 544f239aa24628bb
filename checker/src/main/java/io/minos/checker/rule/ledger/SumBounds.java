package io.minos.checker.rule.ledger;

import io.minos.checker.history.Sorted;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.Posting.Change;
import io.minos.checker.rule.ledger.Posting.Condition;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares each read of one key with the writes that it must see and those that it may see. That is sound at every
 * level, and it is all that a level without a common order demands. A read may see each write that was requested
 * before its response. It must see an acknowledged one that it follows, unless a fault may have undone it by then.
 */
final class SumBounds {
    private static final long WORK_MAX = 5_000_000;
    /** With more runs of sums than this, the amounts are too many and too different to combine. */
    private static final int RUNS_MAX = 1 << 16;

    private record Write(Posting posting, long amount) {}

    private record Read(Posting posting, Condition condition) {}

    /** What is assumed of an acknowledged write that a fault may undo. */
    private enum Fate {
        OPEN,
        KEPT,
        LOST
    }

    /** The positive and the negative amounts of writes, each summed up to an event. */
    private static final class Totals {
        private final List<Write> writes;
        private final ToLongFunction<Write> event;
        private final long[] up;
        private final long[] down;

        Totals(List<Write> unsorted, ToLongFunction<Posting> time) {
            event = write -> time.applyAsLong(write.posting());
            writes = unsorted.stream().sorted(Comparator.comparingLong(event)).toList();
            up = new long[writes.size() + 1];
            down = new long[writes.size() + 1];
            for (int i = 0; i < writes.size(); i++) {
                up[i + 1] = up[i] + Math.max(0, writes.get(i).amount());
                down[i + 1] = down[i] + Math.min(0, writes.get(i).amount());
            }
        }

        /** Returns the sum of the amounts of one sign whose events lie strictly between the two. */
        long between(long after, long before, boolean positive) {
            long[] sums = positive ? up : down;
            return after >= before
                    ? 0
                    : sums[Sorted.firstNotBelow(before, writes, event)]
                            - sums[Sorted.firstNotBelow(after + 1, writes, event)];
        }
    }

    private static final Totals NO_WRITES = new Totals(List.of(), Posting::completed);

    private final Ledger ledger;
    private final LedgerLevel level;
    private final String key;
    private final List<Read> reads = new ArrayList<>();
    /** In the order of invocation, and without the opening. */
    private final List<Write> writes = new ArrayList<>();

    private final @Nullable Write opening;
    private final long openedBefore;
    private final Totals requested;
    private final Totals acknowledged;
    private final Map<String, Totals> own = new HashMap<>();
    private long work;

    private SumBounds(Ledger ledger, LedgerLevel level, int number) {
        this.ledger = ledger;
        this.level = level;
        key = ledger.keys().get(number);
        Write opened = null;
        for (Posting posting : ledger.postings()) {
            for (Condition one : posting.conditions()) if (one.key() == number) reads.add(new Read(posting, one));
            for (Change change : posting.changes()) {
                if (change.key() != number) continue;
                if (change.opens()) opened = new Write(posting, change.amount());
                else writes.add(new Write(posting, change.amount()));
            }
        }
        opening = opened;
        openedBefore = ledger.opened().isEmpty() ? 0 : ledger.opened().get(number);
        writes.sort(Comparator.comparingLong(write -> write.posting().invoked()));
        requested = new Totals(writes, Posting::invoked);
        acknowledged = new Totals(writes, Posting::completed);
        writes.stream()
                .collect(Collectors.groupingBy(
                        write -> write.posting().operation().process()))
                .forEach((process, made) -> own.put(process, new Totals(made, Posting::completed)));
    }

    static List<SumBounds> of(Ledger ledger, LedgerLevel level) {
        return IntStream.range(0, ledger.keys().size())
                .mapToObj(key -> new SumBounds(ledger, level, key))
                .toList();
    }

    /** Returns the reads and refusals that lie outside the least and the greatest sum. It takes O(n log n) steps. */
    List<Anomaly> outOfBounds() {
        List<Anomaly> anomalies = new ArrayList<>();
        for (Read read : reads) {
            Condition condition = read.condition();
            if (read.posting().writes()) continue;
            boolean exists = opening == null ? !ledger.opened().isEmpty() : mustSee(read, opening, Fate.OPEN);
            if (condition.allowsMissing() && !exists) continue;
            long least = bound(read, false);
            long most = bound(read, true);
            if (condition.requiresMissing()) {
                Posting opened = Objects.requireNonNull(opening).posting();
                anomalies.add(anomaly(
                        "missing-account",
                        "#" + read.posting().invoked() + " did not find the account " + key + ", which #"
                                + opened.invoked() + " had opened.",
                        opened,
                        read.posting()));
            } else if (condition.allowsMissing() && least > condition.most()) {
                anomalies.add(anomaly(
                        "wrong-refusal",
                        "#" + read.posting().invoked() + " was refused a transfer of " + (condition.most() + 1)
                                + " from " + key + ", which held at least " + least + ".",
                        read.posting()));
            } else if (least > condition.most() || most < condition.least()) {
                anomalies.add(outside(read, least, most));
            }
        }
        return anomalies;
    }

    private long bound(Read read, boolean greatest) {
        Posting posting = read.posting();
        Totals due = level.realTime() || posting.isFinal() ? acknowledged : level.session() ? own(posting) : NO_WRITES;
        return initial()
                + requested.between(-1, posting.completed(), greatest)
                + due.between(ledger.losableUntil(posting.completed()), posting.invoked(), !greatest);
    }

    private long initial() {
        return opening == null ? openedBefore : opening.amount();
    }

    private Totals own(Posting posting) {
        return own.getOrDefault(posting.operation().process(), NO_WRITES);
    }

    private Anomaly outside(Read read, long least, long most) {
        Posting posting = read.posting();
        long lowest = initial() + requested.between(-1, posting.completed(), false);
        long highest = initial() + requested.between(-1, posting.completed(), true);
        long value = read.condition().least();
        boolean lossy = ledger.losableUntil(posting.completed()) >= 0;
        String variant = value < lowest || value > highest ? "never-added" : null;
        if (lossy && variant != null) {
            return anomaly(
                    "never-added",
                    says(read) + ", where only " + lowest + " to " + highest + " were possible, even with lost "
                            + noun() + ".",
                    posting);
        }
        if (variant == null && posting.isFinal() && ledger.ofAccounts()) variant = LedgerJudge.FINAL_BALANCE;
        boolean onlyGrows = !ledger.ofAccounts() && !lossy && lowest == 0 && initial() == 0;
        if (onlyGrows && (level.realTime() || posting.isFinal())) {
            return anomaly(
                            level.realTime() ? "out-of-bounds" : "wrong-sum",
                            SumEvidence.outOfBounds(key, posting.invoked(), posting.isFinal(), value, least, most),
                            posting)
                    .ofVariant(variant);
        }
        String despite = lossy ? ", whichever of them the faults undid." : ".";
        if (posting.isFinal() && !level.realTime()) {
            String possible = least == most ? Long.toString(least) : "between " + least + " and " + most;
            return wrongEnd(
                            read,
                            (ledger.ofAccounts() ? "the transfers leave " : "the sum of all additions is ")
                                    + possible
                                    + despite)
                    .ofVariant(variant);
        }
        String possible = !level.realTime()
                ? "the " + noun() + " requested by then"
                        + (level.session() ? ", with all of its own process's," : "")
                        + " allow " + least + " to " + most + despite
                : (least == most ? "only " + least + " was possible" : least + " to " + most + " were possible")
                        + (lossy ? ", even with lost " + noun() + "." : ".");
        return anomaly("out-of-bounds", says(read) + ", where " + possible, posting)
                .ofVariant(variant);
    }

    private Anomaly wrongEnd(Read read, String possible) {
        return anomaly(
                ledger.ofAccounts() ? "wrong-balance" : "wrong-sum",
                "The final read " + says(read) + ", where " + possible,
                read.posting());
    }

    /** Returns the overdrafts, the reads that go back, and the sums that no combination of the writes gives. */
    List<Anomaly> withinBounds(Budget budget) {
        List<Anomaly> anomalies = new ArrayList<>();
        Map<String, Read> previous = new HashMap<>();
        for (Read read : reads) {
            Posting posting = read.posting();
            if (posting.writes()
                    && posting.operation().ok()
                    && bound(read, true) < read.condition().least()) {
                anomalies.add(anomaly(
                        "overdrawn",
                        "#" + posting.invoked() + " transferred "
                                + read.condition().least() + " from " + key + ", which held at most "
                                + bound(read, true) + ".",
                        posting));
            } else if (isExact(read) && level.session() && level.view() != LedgerLevel.View.ANY_SUBSET) {
                Read earlier = previous.put(posting.operation().process(), read);
                if (earlier != null && ledger.losableUntil(posting.completed()) < 0) compare(earlier, read, anomalies);
            }
        }
        if (level.realTime()) compareInRealTime(anomalies);
        for (Read read : finalFirst()) {
            if (!isPossible(read, Map.of(), budget)) anomalies.add(impossible(read));
        }
        return anomalies;
    }

    /** Between two reads that no window separates, only writes change the sum, whatever was lost before. */
    private void compareInRealTime(List<Anomaly> anomalies) {
        List<Read> exact = reads.stream().filter(SumBounds::isExact).toList();
        for (Read later : exact) {
            int before = Sorted.firstNotBelow(
                            later.posting().invoked(),
                            exact,
                            read -> read.posting().completed())
                    - 1;
            if (before < 0) continue;
            Posting earlier = exact.get(before).posting();
            if (ledger.losableUntil(later.posting().completed()) >= earlier.invoked()) continue;
            long first = exact.get(before).condition().least();
            long least = first
                    + requested.between(-1, later.posting().completed(), false)
                    - acknowledged.between(-1, earlier.invoked(), false);
            long most = first
                    + requested.between(-1, later.posting().completed(), true)
                    - acknowledged.between(-1, earlier.invoked(), true);
            for (Write write : writes.subList(
                    Sorted.firstNotBelow(
                            earlier.completed(), writes, one -> one.posting().invoked()),
                    Sorted.firstNotBelow(
                            later.posting().invoked(),
                            writes,
                            one -> one.posting().invoked()))) {
                if (write.posting().completed() > later.posting().invoked()) continue;
                least += Math.max(0, write.amount());
                most += Math.min(0, write.amount());
            }
            long value = later.condition().least();
            if (least <= value && value <= most) continue;
            anomalies.add(anomaly(
                    "non-monotonic-read",
                    says(later) + ", where #" + earlier.invoked() + " had read " + first
                            + " and the " + noun() + " since then leave "
                            + (value < least ? "at least " + least : "at most " + most)
                            + ". No fault between them can undo a write.",
                    earlier,
                    later.posting()));
        }
    }

    private static boolean isExact(Read read) {
        return !read.posting().writes() && !read.condition().allowsMissing();
    }

    private List<Read> finalFirst() {
        return reads.stream()
                .filter(SumBounds::isExact)
                .sorted(Comparator.comparing(read -> !read.posting().isFinal()))
                .toList();
    }

    /**
     * The later read includes all that the earlier one did, and what the process wrote in between. Of the other writes
     * it may include any, except those that the process made before the earlier read.
     */
    private void compare(Read earlier, Read later, List<Anomaly> anomalies) {
        Totals made = own(later.posting());
        long since = earlier.posting().invoked();
        long[] bounds = new long[2];
        for (int i = 0; i < 2; i++) {
            boolean greatest = i == 1;
            bounds[i] = earlier.condition().least()
                    + made.between(since, later.posting().invoked(), !greatest)
                    + requested.between(-1, later.posting().completed(), greatest)
                    - made.between(-1, since, greatest);
        }
        long value = later.condition().least();
        if (bounds[0] <= value && value <= bounds[1]) return;
        anomalies.add(anomaly(
                "non-monotonic-read",
                says(later) + ", where the same process had read "
                        + earlier.condition().least() + " in #" + since + " and so must see "
                        + (value < bounds[0] ? "at least " + bounds[0] : "at most " + bounds[1]) + ".",
                earlier.posting(),
                later.posting()));
    }

    private boolean mustSee(Read read, Write write, Fate fate) {
        Posting posting = write.posting();
        boolean follows = level.orders(posting, read.posting())
                || (read.posting().isFinal() && posting.operation().ok());
        return follows
                && (fate == Fate.KEPT
                        || posting.completed()
                                > ledger.losableUntil(read.posting().completed()));
    }

    /** Returns true also if the limit of work is reached. */
    private boolean isPossible(Read read, Map<Long, Fate> fates, Budget budget) {
        PossibleSums sums = new PossibleSums();
        sums.require(initial());
        for (Write write : writes) {
            if (write.posting().invoked() > read.posting().completed()) break;
            if (sums.runCount() > RUNS_MAX) work = WORK_MAX;
            work += sums.runCount();
            if (gaveUp(budget)) return true;
            Fate fate = fates.getOrDefault(write.posting().invoked(), Fate.OPEN);
            if (mustSee(read, write, fate)) sums.require(write.amount());
            else if (fate != Fate.LOST || !read.posting().isFinal()) sums.allow(write.amount());
        }
        return sums.hasOneWithin(read.condition().least(), read.condition().most());
    }

    private boolean gaveUp(Budget budget) {
        return work > WORK_MAX || !budget.spend(0);
    }

    private Anomaly impossible(Read read) {
        return read.posting().isFinal() && !level.realTime()
                ? wrongEnd(read, "no combination of the " + noun() + " that may be missing gives this sum.")
                : anomaly(
                        "impossible-sum",
                        says(read) + ", which no combination of the " + noun() + " requested by then gives.",
                        read.posting());
    }

    /**
     * Decides a level without a common order, after each read has passed by itself. The reads are then tied only by
     * which writes are lost, since these are lost for good.
     */
    LedgerFinding chooseLosses(Budget budget) {
        List<Long> losable = writes.stream()
                .map(Write::posting)
                .filter(write -> write.operation().ok()
                        && !ledger.windows().mayUndo(write.operation()).isEmpty())
                .map(Posting::invoked)
                .toList();
        // Another read is no harder to explain if a write is lost.
        List<Read> bound = finalFirst().stream()
                .filter(read -> read.posting().isFinal() || level.session())
                .toList();
        Map<Long, Fate> fates = new HashMap<>();
        int next = 0;
        while (next >= 0 && next < losable.size() && !gaveUp(budget)) {
            Fate tried = fates.remove(losable.get(next));
            if (tried == Fate.LOST) {
                next--;
                continue;
            }
            fates.put(losable.get(next), tried == null ? Fate.KEPT : Fate.LOST);
            if (bound.stream().allMatch(read -> isPossible(read, fates, budget))) next++;
        }
        if (gaveUp(budget)) return new LedgerFinding.Undecided();
        if (next >= 0) {
            return new LedgerFinding.Explained(
                    losable.stream()
                            .filter(write -> fates.get(write) == Fate.LOST)
                            .toList(),
                    true,
                    false);
        }
        List<Posting> shown =
                bound.stream().map(Read::posting).filter(Posting::isFinal).toList();
        String summary = "The final read #" + shown.get(0).invoked() + " of " + key + " contradicts its other reads,"
                + " whichever additions the faults lost.";
        return new LedgerFinding.Refuted(List.of(anomaly("wrong-sum", summary, shown.toArray(Posting[]::new))));
    }

    private String noun() {
        return ledger.ofAccounts() ? "transfers" : "additions";
    }

    private String says(Read read) {
        return "#" + read.posting().invoked() + " read " + read.condition().least()
                + (ledger.ofAccounts() ? " in account " : " in ") + key;
    }

    private Anomaly anomaly(String kind, String summary, Posting... postings) {
        List<Posting> shown = List.of(postings);
        return new Anomaly(
                kind,
                summary,
                key,
                shown.stream().map(Posting::invoked).sorted().toList(),
                shown.stream()
                        .map(posting -> posting.operation().describe() + ".")
                        .toList());
    }
}
