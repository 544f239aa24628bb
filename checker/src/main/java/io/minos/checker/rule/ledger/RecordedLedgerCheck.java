package io.minos.checker.rule.ledger;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges the counters or the banks of another tool's history with the search that a run's own get. */
public final class RecordedLedgerCheck implements Check {
    private static final int SHOWN_MAX = 6;
    /** The part of the time that making a violation small may take. */
    private static final int SHRINKING = 20;

    private final Check invariant;
    private final LedgerLevel level;
    private final @Nullable Datum initial;
    private final boolean isBank;
    private final List<RecordedLedger> objects;

    /** @param invariant Jepsen's check of totals or bounds, whose violations are the easiest to read */
    public RecordedLedgerCheck(
            Check invariant,
            Recording recording,
            ConsistencyModel level,
            @Nullable Datum initial,
            boolean overdrafts,
            boolean failuresAreRefusals) {
        this.invariant = invariant;
        this.level = LedgerLevel.of(level);
        this.initial = initial;
        isBank = invariant.name().equals("bank");
        objects = recording.objects().stream()
                .map(object -> new RecordedLedger(object, isBank, overdrafts, failuresAreRefusals))
                .toList();
        try {
            if (initial != null) objects.forEach(object -> object.openings(initial, this.level));
        } catch (IllegalArgumentException e) {
            throw new HarnessFailure("The initial value does not fit a " + name() + ": " + e.getMessage() + ".");
        }
    }

    @Override
    public String name() {
        return invariant.name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult plain = invariant.check(history, budget);
        Ruling ruling = new Ruling(name(), "One " + level.name() + " order explains every sum that was read.", history);
        ruling.fact("level", level.name());
        boolean binding = isBank ? level.keepsTotals() : level.realTime() && initial == null;
        if (binding) plain.facts().forEach(ruling::fact);
        if (binding) ruling.include(plain);
        if (ruling.hasAnomalies()) return ruling.result("");
        if (plain.verdict() == Verdict.UNKNOWN) ruling.doubt(plain.reason());
        if (plain.facts().get(Ruling.ALSO_UNKNOWN) instanceof String doubt) ruling.doubt(doubt);
        var judge = new LedgerJudge(level, ruling, budget);
        objects.forEach(object -> judge(object, judge, ruling, budget));
        String judged = judge.finish();
        return ruling.result((plain.verdict() == Verdict.VALID ? plain.reason() : Quantity.of(objects.size(), name()))
                + (isBank && level.realTime() ? "; " + level.name() : judged));
    }

    private void judge(RecordedLedger object, LedgerJudge judge, Ruling ruling, Budget budget) {
        RecordedLedger.Openings openings = object.openings(initial, level);
        Ledger likeliest = null;
        Anomaly latest = null;
        Ledger undecided = null;
        for (List<Long> balances : openings.balances()) {
            Ledger ledger = object.opening(balances);
            LedgerFinding finding = judge.refuteBeginning(ledger).orElseGet(() -> judge.decide(ledger));
            if (finding instanceof LedgerFinding.Explained) {
                judge.add(ledger, finding);
                return;
            } else if (finding instanceof LedgerFinding.Refuted refuted) {
                if (latest == null || last(refuted.anomalies().get(0)) > last(latest)) {
                    likeliest = ledger;
                    latest = refuted.anomalies().get(0);
                }
            } else {
                undecided = ledger;
                if (!budget.lasts()) break;
            }
        }
        boolean known = openings.complete() && openings.balances().size() == 1;
        if (object.unreadAccount().isPresent()) {
            ruling.doubt("transfers name the account " + object.unreadAccount().get() + ", which no read shows");
        } else if (undecided != null && known) {
            judge.add(undecided, new LedgerFinding.Undecided());
        } else if (undecided != null || !openings.complete() || likeliest == null || latest == null) {
            ruling.doubt("no order of the transfers was found, but the opening balances are unknown;"
                    + " give them with --initial");
        } else {
            Anomaly small = ruling.hasAnomalies() ? latest : shrunk(likeliest, latest, ruling, budget.share(SHRINKING));
            if (small.operations().size() == 1) small = SumEvidence.addedTo(small, List.of(likeliest));
            String start = !isBank
                    ? ""
                    : " The accounts " + likeliest.keys() + " are taken to begin with " + likeliest.opened()
                            + (initial != null ? "." : "; no other balances explain the history.");
            ruling.anomaly(retold(
                            small,
                            small.summary() + start + " The level is " + level.name() + ".",
                            small.operations(),
                            small.steps())
                    .with(small.impossible()));
        }
    }

    private static Anomaly retold(Anomaly anomaly, String summary, List<Long> operations, List<String> steps) {
        AnomalyKind wording = anomaly.wording();
        return wording == null
                ? new Anomaly(anomaly.kind(), summary, anomaly.key(), operations, steps)
                : new Anomaly(wording, summary, anomaly.key(), operations, steps);
    }

    private static long last(Anomaly anomaly) {
        return Collections.max(anomaly.operations());
    }

    /** Every write is a part of the sums, so only reads can be left out. */
    private Anomaly shrunk(Ledger ledger, Anomaly found, Ruling ruling, Budget budget) {
        if (found.operations().size() == 1) return found;
        var judge = new LedgerJudge(level, ruling, budget);
        List<Posting> writes =
                ledger.postings().stream().filter(Posting::writes).toList();
        List<Posting> reads =
                ledger.postings().stream().filter(one -> !one.writes()).toList();
        for (int size = Integer.highestOneBit(reads.size()); size > 0; size /= 2) {
            for (int end = reads.size(); end > 0 && budget.lasts(); end -= size) {
                List<Posting> fewer = new ArrayList<>(reads);
                fewer.subList(Math.max(0, end - size), end).clear();
                Ledger part = ledger.with(
                        Stream.concat(writes.stream(), fewer.stream()).toList());
                if (judge.decide(part) instanceof LedgerFinding.Refuted) reads = fewer;
            }
        }
        if (reads.isEmpty() || reads.size() > SHOWN_MAX) return found;
        Posting last = reads.get(reads.size() - 1);
        List<Posting> earlier = writes.stream()
                .filter(write -> write.invoked() < last.completed())
                .toList();
        String summary = "No order of the " + Quantity.of(earlier.size(), isBank ? "transfer" : "addition")
                + " by then explains "
                + reads.stream()
                        .map(read ->
                                "#" + read.invoked() + " (" + read.operation().says() + ")")
                        .collect(Collectors.joining(" together with "))
                + ".";
        List<Long> shown = Stream.concat(reads.stream(), earlier.size() > SHOWN_MAX ? Stream.of() : earlier.stream())
                .map(Posting::invoked)
                .sorted()
                .toList();
        return retold(found, summary, shown, List.of()).with(new Impossible(last.invoked(), null, null));
    }
}
