package io.minos.reports;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Measure;
import io.minos.reports.plot.Units;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a measure of availability was distributed, in the words of every report. */
record AvailabilityRow(String measure, String seen, String median, String p90, String longest, String limit) {
    /** What the columns are called; numbers have a {@code >} before their names. */
    static final List<String> COLUMNS = List.of("Measure", ">Seen", ">Median", ">p90", ">Longest", ">Limit");

    /** What nobody saw, or nobody limited. */
    private static final String NONE = "–";

    /** One a measure. */
    static List<AvailabilityRow> of(Judgement judgement) {
        Map<Measure, Distribution> distributions = judgement.availability().distributions();
        Map<?, ?> limits = judgement.run().get(AvailabilityCheck.LIMITS) instanceof Map<?, ?> given ? given : Map.of();
        return Arrays.stream(Measure.values()).map(measure -> of(measure, distributions.get(measure), limits.get(measure.text()))).toList();
    }

    List<String> figures() {
        return List.of(seen, median, p90, longest, limit);
    }

    private static AvailabilityRow of(Measure measure, @Nullable Distribution seen, @Nullable Object limit) {
        String limited = limit instanceof Number millis ? Units.millis(millis.longValue()) : NONE;
        return seen == null ? new AvailabilityRow(name(measure), "0", NONE, NONE, NONE, limited)
                : new AvailabilityRow(name(measure), Units.count(seen.count()), Units.millis(seen.medianMillis()), Units.millis(seen.p90Millis()), Units.millis(seen.maxMillis()), limited);
    }

    static String name(Measure measure) {
        return switch (measure) {
            case WITHOUT_SUCCESS -> "Outage of all requests";
            case NEW_LEADER -> "Time without a leader";
            case WRITES_AGAIN -> "Outage of writes";
            case ELSEWHERE -> "Outage of the other nodes";
            case EVERYWHERE_AFTER_HEAL -> "Outage of a node after the heal";
        };
    }
}
