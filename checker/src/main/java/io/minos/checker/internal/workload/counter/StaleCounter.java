package io.minos.checker.internal.workload.counter;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.interop.Recording;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Checks reads of a counter or an account that may be stale. Such a read shows some of the additions that were
 * requested before its response. The level of reads says which of them it must include.
 */
public final class StaleCounter {
    /** With more possible sums than this, few values within the bounds are impossible. */
    private static final int SUMS_MAX = 256;

    /** The positive and the negative additions, each summed over time. */
    private record SignedSums(Counter.Sums up, Counter.Sums down) {
        static final SignedSums NONE = of(List.of(), Addition::invoked);

        static SignedSums of(List<Addition> additions, ToLongFunction<Addition> time) {
            return new SignedSums(Counter.Sums.of(additions, time, 1), Counter.Sums.of(additions, time, -1));
        }
    }

    private final String subject;
    private final long initial;
    private final Reads level;
    private final List<Addition> additions;
    private final SignedSums requested;
    /** The acknowledged additions of each process, if its reads must show them. */
    private final Map<String, SignedSums> own = new HashMap<>();

    /** @param subject follows a value in a message, as in {@code " in account a"} */
    public StaleCounter(Recording recording, String subject, long initial, Reads level) {
        this.subject = subject;
        this.initial = initial;
        this.level = level;
        additions = Addition.of(recording).stream().sorted(Comparator.comparingLong(Addition::invoked)).toList();
        requested = SignedSums.of(additions, Addition::invoked);
        if (level == Reads.EVENTUAL) return;
        Map<Long, String> processes = new HashMap<>();
        recording.operations().forEach(one -> processes.put(one.index(), one.process()));
        additions.stream().collect(Collectors.groupingBy(addition -> processes.get(addition.operation())))
                .forEach((process, made) -> own.put(process, SignedSums.of(made, Addition::returned)));
    }

    public void judge(List<Reading> readings, Ruling ruling) {
        Map<String, Reading> previous = new HashMap<>();
        Set<Long> sums = new HashSet<>(Set.of(initial));
        int next = 0;
        for (Reading read : readings.stream().sorted(Comparator.comparingLong(Reading::returned)).toList()) {
            while (sums.size() <= SUMS_MAX && next < additions.size() && additions.get(next).invoked() < read.returned()) {
                long amount = additions.get(next++).amount();
                List.copyOf(sums).forEach(sum -> sums.add(sum + amount));
            }
            if (!isWithinBounds(read, ruling)) continue;
            if (sums.size() <= SUMS_MAX && !sums.contains(read.value())) {
                ruling.anomaly("impossible-sum", describe(read) + ", which no combination of the additions requested by"
                        + " then gives.", null, List.of(read.operation()), List.of());
                continue;
            }
            Reading earlier = previous.put(read.process(), read);
            if (level == Reads.SEQUENTIAL && earlier != null) compare(earlier, read, ruling);
        }
    }

    private boolean isWithinBounds(Reading read, Ruling ruling) {
        SignedSums made = own.getOrDefault(read.process(), SignedSums.NONE);
        long least = initial + requested.down().before(read.returned()) + made.up().before(read.invoked());
        long most = initial + requested.up().before(read.returned()) + made.down().before(read.invoked());
        if (read.value() >= least && read.value() <= most) return true;
        ruling.anomaly("out-of-bounds", describe(read) + ", where the additions requested by then"
                + (level == Reads.EVENTUAL ? "" : ", with all of its own process's,") + " allow " + least + " to " + most + ".",
                null, List.of(read.operation()), List.of());
        return false;
    }

    /**
     * The later read includes all that the earlier one did, and what the process added in between. Of the other
     * additions it may include any, except those that the process made before the earlier read.
     */
    private void compare(Reading earlier, Reading later, Ruling ruling) {
        SignedSums made = own.getOrDefault(later.process(), SignedSums.NONE);
        long others = earlier.value() - made.up().before(earlier.invoked()) - made.down().before(earlier.invoked());
        long least = others + made.up().before(later.invoked()) + requested.down().before(later.returned());
        long most = others + made.down().before(later.invoked()) + requested.up().before(later.returned());
        if (later.value() >= least && later.value() <= most) return;
        ruling.anomaly("non-monotonic-read", describe(later) + ", where the same process had read " + earlier.value()
                + " in #" + earlier.operation() + " and so must see "
                + (later.value() < least ? "at least " + least : "at most " + most) + ".", null,
                List.of(earlier.operation(), later.operation()), List.of());
    }

    private String describe(Reading read) {
        return "#" + read.operation() + " read " + read.value() + subject;
    }
}
