package io.minos.reports.gate;

import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A policy's limit on one measure of outages. It judges the same bounds as a scenario's limit does. */
record OutageDemand(Measure measure, Duration limit) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Seen(WeighedRun run, LongestOutage outage) {}

    /** Returns the longest outage of each measure. An older result has one length in place of two bounds. */
    static Map<Measure, LongestOutage> longest(WeighedRun run) {
        Availability availability = run.run().judgement().availability();
        ServiceLevels service = availability.service();
        if (service != null) return service.longest();
        Map<Measure, LongestOutage> longest = new EnumMap<>(Measure.class);
        availability
                .distributions()
                .forEach((measure, times) -> longest.put(
                        measure,
                        new LongestOutage(
                                times.maxMillis() * NANOS_PER_MILLI, times.maxMillis() * NANOS_PER_MILLI, false)));
        return longest;
    }

    /** Any of the candidate's runs can exceed the limit, and only the counted runs can show that it is kept. */
    Finding judge(List<WeighedRun> own, List<WeighedRun> counted) {
        Optional<Seen> violation = worst(own, Verdict.INVALID, LongestOutage::nanosMin);
        if (violation.isPresent()) {
            return finding(
                    Verdict.INVALID,
                    violation.get(),
                    longest() + " was " + millis(violation.get().outage().nanosMin()));
        }
        Optional<Seen> doubt = worst(counted, Verdict.UNKNOWN, LongestOutage::nanosMax);
        if (doubt.isPresent()) {
            LongestOutage outage = doubt.get().outage();
            return finding(
                    Verdict.UNKNOWN,
                    doubt.get(),
                    outage.open()
                            ? longest() + " had not ended when its run did"
                            : longest() + " was between " + millis(outage.nanosMin()) + " and "
                                    + millis(outage.nanosMax()));
        }
        Optional<Seen> kept = worst(counted, Verdict.VALID, LongestOutage::nanosMax);
        if (kept.isPresent()) {
            return finding(
                    Verdict.VALID,
                    kept.get(),
                    longest() + " was " + millis(kept.get().outage().nanosMax()));
        }
        // An older result lists every outage of a second or more, and no shorter one.
        boolean hasNone = measure == Measure.WITHOUT_SUCCESS
                && counted.stream()
                        .anyMatch(run -> run.measuresOutages()
                                && run.run().judgement().availability().service() == null);
        return hasNone
                ? new Finding(
                        "limits", measure.text(), Verdict.VALID, "No counted run had an outage of a second" + allowed())
                : new Finding(
                        "limits",
                        measure.text(),
                        Verdict.UNKNOWN,
                        "No counted run measured the " + words() + ": that takes faults that disturb the service.");
    }

    private Optional<Seen> worst(List<WeighedRun> runs, Verdict verdict, ToLongFunction<LongestOutage> length) {
        return runs.stream()
                .filter(run -> longest(run).containsKey(measure))
                .map(run -> new Seen(run, longest(run).get(measure)))
                .filter(seen -> seen.outage().against(limit.toNanos()) == verdict)
                .max(Comparator.comparingLong(seen -> length.applyAsLong(seen.outage())));
    }

    private Finding finding(Verdict verdict, Seen seen, String measured) {
        return new Finding(
                "limits",
                measure.text(),
                verdict,
                measured + allowed(),
                List.of(seen.run().place("")));
    }

    private String longest() {
        return "The longest " + words();
    }

    private String words() {
        return switch (measure) {
            case WITHOUT_SUCCESS -> "outage of all requests";
            case NEW_LEADER -> "time without a leader";
            case WRITES_AGAIN -> "outage of writes";
            case ELSEWHERE -> "outage of the nodes that no fault hit";
            case EVERYWHERE_AFTER_HEAL -> "outage of a node after its fault had ended";
        };
    }

    private String allowed() {
        return "; the policy allows " + Units.duration(limit.toNanos()) + ".";
    }

    private static String millis(long nanos) {
        return Units.millis(nanos / NANOS_PER_MILLI);
    }
}
