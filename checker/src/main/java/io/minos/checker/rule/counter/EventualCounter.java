package io.minos.checker.rule.counter;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.FinalReadSelection;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.rule.ledger.SumEvidence;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.workload.Promise;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Each final read is the sum of all that certainly was added, and of some of what perhaps was. An earlier read is the sum of some of
 * the additions that were requested before its response.
 */
public final class EventualCounter implements Promise {
    /** Of sums that are possible: twenty additions of unknown outcome, each of another size. */
    private static final int SUMS_MAX = 1 << 20;
    /** With more possible sums than this, few values within the bounds are impossible. */
    private static final int EARLIER_SUMS_MAX = 256;

    private static final int SHOWN_MAX = 5;

    private final List<Addition> additions;
    private final List<Reading> readings;
    private final FinalReadSelection finals;
    private final SumEvidence evidence;

    public EventualCounter(Recording recording) {
        additions = Addition.of(recording);
        readings = Reading.of(recording);
        finals = FinalReadSelection.of(recording, true);
        evidence = Counter.evidence(additions, readings);
    }

    @Override
    public String judge(Ruling ruling) {
        Set<Long> indices = finals.reads().stream().map(Recorded::index).collect(Collectors.toSet());
        List<Reading> last = readings.stream()
                .filter(read -> indices.contains(read.operation()))
                .toList();
        TreeSet<Long> possible = possibleSums(additions);
        finals.missing().forEach(ruling::doubt);
        if (possible.size() > SUMS_MAX) ruling.doubt("too many additions are indeterminate");
        else for (Reading read : last) judge(read, possible, ruling);
        last.stream()
                .filter(read -> read.value() != last.get(0).value())
                .findFirst()
                .ifPresent(other ->
                        ruling.doubt("the final reads disagree: #" + last.get(0).operation() + " saw "
                                + last.get(0).shown() + " and #" + other.operation() + " saw " + other.shown()));
        judgeEarlier(
                readings.stream()
                        .filter(read -> !indices.contains(read.operation()))
                        .toList(),
                ruling);
        return Quantity.of(last.size(), "final read") + " of " + Quantity.of(additions.size(), "addition")
                + ", each the sum";
    }

    private void judge(Reading read, TreeSet<Long> possible, Ruling ruling) {
        if (possible.contains(read.value())) return;
        String sums = possible.size() == 1
                ? "the sum of all additions is " + possible.first()
                : "what was added makes "
                        + (possible.size() <= SHOWN_MAX
                                ? String.join(
                                        " or ",
                                        possible.stream().map(String::valueOf).toList())
                                : "one of " + possible.size() + " sums from " + possible.first() + " to "
                                        + possible.last());
        report(
                "wrong-sum",
                "#" + read.operation() + ", the final read of process " + read.process() + ", saw " + read.shown()
                        + ", where " + sums + ".",
                read,
                ruling);
    }

    private void report(String kind, String summary, Reading read, Ruling ruling) {
        ruling.anomaly(evidence.addedToFirst(new Anomaly(kind, summary, null, List.of(read.operation()), List.of())));
    }

    private void judgeEarlier(List<Reading> earlier, Ruling ruling) {
        List<Addition> requested = additions.stream()
                .sorted(Comparator.comparingLong(Addition::invoked))
                .toList();
        Set<Long> sums = new HashSet<>(Set.of(0L));
        long least = 0;
        long most = 0;
        int next = 0;
        for (Reading read : earlier.stream()
                .sorted(Comparator.comparingLong(Reading::returned))
                .toList()) {
            while (next < requested.size() && requested.get(next).invoked() < read.returned()) {
                long amount = requested.get(next++).amount();
                least += Math.min(0, amount);
                most += Math.max(0, amount);
                if (sums.size() <= EARLIER_SUMS_MAX) List.copyOf(sums).forEach(sum -> sums.add(sum + amount));
            }
            String saw = "#" + read.operation() + " read " + read.shown();
            if (read.value() < least || read.value() > most) {
                report(
                        "out-of-bounds",
                        saw + ", where the additions requested by then allow " + least + " to " + most + ".",
                        read,
                        ruling);
            } else if (sums.size() <= EARLIER_SUMS_MAX && !sums.contains(read.value())) {
                report(
                        "impossible-sum",
                        saw + ", which no combination of the additions requested by then gives.",
                        read,
                        ruling);
            }
        }
    }

    /** Stops at more than {@link #SUMS_MAX}. */
    private static TreeSet<Long> possibleSums(List<Addition> additions) {
        TreeSet<Long> sums = new TreeSet<>(List.of(additions.stream()
                .filter(Addition::certain)
                .mapToLong(Addition::amount)
                .sum()));
        for (Addition addition : additions) {
            if (addition.certain() || sums.size() > SUMS_MAX) continue;
            for (long sum : List.copyOf(sums)) sums.add(sum + addition.amount());
        }
        return sums;
    }
}
