package io.minos.checker.availability;

import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.service.ServiceSummary;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Measure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The outages of a history. Immutable.
 *
 * @deprecated use {@link io.minos.checker.verdict.Judgement#availability}
 */
@Deprecated
public final class AvailabilityReckoning {
    private final History history;

    private AvailabilityReckoning(History history) {
        this.history = history;
    }

    public static AvailabilityReckoning of(History history) {
        return new AvailabilityReckoning(history);
    }

    public Availability availability() {
        return ServiceSummary.of(history).availability();
    }

    public List<FaultRecord> faults() {
        return EventIndex.of(history).records();
    }

    public boolean sawSuccess() {
        return ServiceSummary.of(history).hasSuccess();
    }

    /** Returns the times between two successes that last at least so long. */
    public List<Absence> spans(long nanosMin) {
        return ServiceSummary.of(history).spans().stream().filter(span -> span.nanos() >= nanosMin)
                .map(AvailabilityReckoning::absence).toList();
    }

    /** Returns the longest outage of each measure that the fault labels. */
    public Map<Measure, Absence> absences(FaultRecord fault) {
        Map<Measure, Absence> absences = new EnumMap<>(Measure.class);
        ServiceSummary.of(history).outagesOf(fault).forEach((measure, span) -> absences.put(measure, absence(span)));
        return absences;
    }

    private static Absence absence(ServiceSummary.Span span) {
        return new Absence(span.toNanos() - span.nanos(), span.toNanos(), span.ended());
    }
}
