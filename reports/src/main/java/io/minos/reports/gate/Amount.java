package io.minos.reports.gate;

import io.minos.checker.history.index.RunHeader;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.plot.Units;
import io.minos.reports.text.SweepTally;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** What many runs have more of than one. */
public enum Amount {
    OPERATIONS(
            "operations",
            "operation",
            "operations",
            judgement -> judgement.counts().operations()),
    /** Those with evidence that they took effect. */
    FAULTS(
            "faults",
            "fault took effect",
            "faults took effect",
            judgement -> faults(judgement).values().stream()
                    .mapToLong(Long::longValue)
                    .sum()),
    /** A run's first leader is no change. */
    LEADER_CHANGES(
            "leaderChanges",
            "leader change",
            "leader changes",
            judgement -> Math.max(0, judgement.availability().leaderChanges().size() - 1));

    private final String text;
    private final String one;
    private final String many;
    private final ToLongFunction<Judgement> count;

    Amount(String text, String one, String many, ToLongFunction<Judgement> count) {
        this.text = text;
        this.one = one;
        this.many = many;
        this.count = count;
    }

    /** As policies call it. */
    public String text() {
        return text;
    }

    /** {@code 1 leader change}, {@code 5 faults took effect}. */
    String words(long count) {
        return Units.count(count) + " " + (count == 1 ? one : many);
    }

    /** Returns how many faults of each kind took effect. Each crash state of a sweep that has a verdict is one. */
    static Map<String, Long> faults(Judgement judgement) {
        SweepTally sweep = SweepTally.in(judgement);
        // A run that stands for a failed sweep is one of its states, whose crash the tally has counted.
        long endNanos = sweep.failed() > 0
                        && judgement.run().get(RunHeader.CRASH_POINT) instanceof Map<?, ?> point
                        && point.get("nanos") instanceof Number nanos
                ? nanos.longValue()
                : Long.MAX_VALUE;
        Map<String, Long> faults = new TreeMap<>(Map.of("power-cut", sweep.powerCuts(), "kill", sweep.kills()));
        judgement.faults().stream()
                .filter(fault -> fault.effective() && fault.injectedNanos() < endNanos)
                .forEach(fault -> faults.merge(fault.kind(), 1L, Long::sum));
        faults.values().removeIf(count -> count == 0);
        return faults;
    }

    public long in(Judgement judgement) {
        return count.applyAsLong(judgement);
    }
}
