package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.FinalReadSelection;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Each final read is the sum of all that certainly was added, and of some of what perhaps was. An earlier read may be stale, but cannot
 * exceed what had been requested by its end.
 */
final class EventualCounter implements Promise {
    /** Of sums that are possible: twenty additions of unknown outcome, each of another size. */
    static final int SUMS_MAX = 1 << 20;
    private static final int SHOWN_MAX = 5;

    private final List<Addition> additions;
    private final List<Reading> readings;
    private final FinalReadSelection finals;
    /** The process of each operation, if a read must show the additions of its own process; otherwise empty. */
    private final Map<Long, String> processes = new HashMap<>();

    EventualCounter(Recording recording) {
        this(recording, FinalReadSelection.of(recording, true), false);
    }

    EventualCounter(Recording recording, FinalReadSelection finals, boolean readsOwnWrites) {
        additions = Addition.of(recording);
        readings = Reading.of(recording);
        this.finals = finals;
        if (readsOwnWrites) recording.operations().forEach(one -> processes.put(one.index(), one.process()));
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
        judgeBounds(readings.stream().filter(read -> !indices.contains(read.operation())).toList(), ruling);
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

    private void judgeBounds(List<Reading> earlier, Ruling ruling) {
        Counter.Sums up = Counter.Sums.of(additions, Addition::invoked, 1);
        Counter.Sums down = Counter.Sums.of(additions, Addition::invoked, -1);
        ToLongFunction<Reading> ownUp = ownAdditions(1);
        ToLongFunction<Reading> ownDown = ownAdditions(-1);
        for (Reading read : earlier) {
            long least = down.before(read.returned()) + ownUp.applyAsLong(read);
            long most = up.before(read.returned()) + ownDown.applyAsLong(read);
            if (read.value() >= least && read.value() <= most) continue;
            ruling.anomaly("out-of-bounds", "#" + read.operation() + " read " + read.value() + ", where the additions requested by then"
                    + (processes.isEmpty() ? "" : ", with all of its own process's,") + " allow " + least + " to " + most + ".",
                    null, List.of(read.operation()), List.of());
        }
    }

    /** Returns the sum of the additions of one sign that a read must show because its process made them. */
    private ToLongFunction<Reading> ownAdditions(int sign) {
        if (processes.isEmpty()) return read -> 0;
        Map<String, Counter.Sums> sums = new HashMap<>();
        additions.stream().collect(Collectors.groupingBy(addition -> processes.get(addition.operation())))
                .forEach((process, own) -> sums.put(process, Counter.Sums.of(own, Addition::returned, sign)));
        return read -> sums.containsKey(read.process()) ? sums.get(read.process()).before(read.invoked()) : 0;
    }

    /** Stops at more than {@link #SUMS_MAX}. */
    static TreeSet<Long> possibleSums(List<Addition> additions) {
        TreeSet<Long> sums = new TreeSet<>(List.of(additions.stream().filter(Addition::certain).mapToLong(Addition::amount).sum()));
        for (Addition addition : additions) {
            if (addition.certain() || sums.size() > SUMS_MAX) continue;
            for (long sum : List.copyOf(sums)) sums.add(sum + addition.amount());
        }
        return sums;
    }
}
