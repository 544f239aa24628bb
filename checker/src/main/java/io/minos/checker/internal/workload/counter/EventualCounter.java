package io.minos.checker.internal.workload.counter;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.workload.Promise;
import io.minos.checker.interop.FinalReadSelection;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Each final read is the sum of all that certainly was added, and of some of what perhaps was. {@link StaleCounter} checks the
 * earlier reads.
 */
public final class EventualCounter implements Promise {
    /** Of sums that are possible: twenty additions of unknown outcome, each of another size. */
    public static final int SUMS_MAX = 1 << 20;
    private static final int SHOWN_MAX = 5;

    private final List<Addition> additions;
    private final List<Reading> readings;
    private final FinalReadSelection finals;
    private final StaleCounter earlier;

    public EventualCounter(Recording recording) {
        this(recording, FinalReadSelection.of(recording, true), Reads.EVENTUAL);
    }

    EventualCounter(Recording recording, FinalReadSelection finals, Reads level) {
        additions = Addition.of(recording);
        readings = Reading.of(recording);
        this.finals = finals;
        earlier = new StaleCounter(recording, "", 0, level);
    }

    @Override
    public String judge(Ruling ruling) {
        Set<Long> indices = finals.reads().stream().map(Recorded::index).collect(Collectors.toSet());
        List<Reading> last = readings.stream().filter(read -> indices.contains(read.operation())).toList();
        TreeSet<Long> possible = possibleSums(additions);
        finals.missing().forEach(ruling::doubt);
        if (possible.size() > SUMS_MAX) ruling.doubt("too many additions are indeterminate");
        else for (Reading read : last) judge(read, possible, ruling);
        last.stream().filter(read -> read.value() != last.get(0).value()).findFirst().ifPresent(other -> ruling.doubt(
                "the final reads disagree: #" + last.get(0).operation() + " saw " + last.get(0).value() + " and #"
                + other.operation() + " saw " + other.value()));
        earlier.judge(readings.stream().filter(read -> !indices.contains(read.operation())).toList(), ruling);
        return Quantity.of(last.size(), "final read") + " of " + Quantity.of(additions.size(), "addition") + ", each the sum";
    }

    private static void judge(Reading read, TreeSet<Long> possible, Ruling ruling) {
        if (possible.contains(read.value())) return;
        String sums = possible.size() == 1 ? "the sum of all additions is " + possible.first() : "what was added makes "
                + (possible.size() <= SHOWN_MAX ? String.join(" or ", possible.stream().map(String::valueOf).toList())
                        : "one of " + possible.size() + " sums from " + possible.first() + " to " + possible.last());
        ruling.anomaly("wrong-sum", "#" + read.operation() + ", the final read of process " + read.process() + ", saw " + read.value() + ", where " + sums + ".",
                null, List.of(read.operation()), List.of());
    }

    /** Stops at more than {@link #SUMS_MAX}. */
    public static TreeSet<Long> possibleSums(List<Addition> additions) {
        TreeSet<Long> sums = new TreeSet<>(List.of(additions.stream().filter(Addition::certain).mapToLong(Addition::amount).sum()));
        for (Addition addition : additions) {
            if (addition.certain() || sums.size() > SUMS_MAX) continue;
            for (long sum : List.copyOf(sums)) sums.add(sum + addition.amount());
        }
        return sums;
    }
}
