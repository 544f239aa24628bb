package io.minos.checker.measure.service;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.measure.service.ServiceLimit.Figure;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads from the curves what a result stores about the service, for its reports, comparisons and the gate. */
public final class ServiceSummary {
    /** A result lists the outages that a user would feel. */
    private static final long LISTED_NANOS_MIN = 1_000_000_000;
    /** A store gets the first half of the time after the last heal to recover, and at least this long. */
    private static final long SETTLE_NANOS_MIN = 1_000_000_000;
    /** A store is degraded if its median latency has grown by this factor, and by at least so many nanoseconds. */
    private static final int SLOWDOWN = 5;

    private static final long SLOWDOWN_NANOS_MIN = 20_000_000;
    /** The slower a store is, the fewer requests its waiting clients send, so a few must be enough. */
    private static final int SLOW_REQUESTS_MIN = 3;
    /** A store is degraded too if its share of errors has grown by this much. */
    private static final double ERROR_GROWTH = 0.25;

    private final History history;
    private final ServiceCurves curves;
    private final Map<Measure, LongestOutage> longest = new EnumMap<>(Measure.class);
    /** The longest outage of each measure, by the id of the fault that labels it. */
    private final Map<String, Map<Measure, Span>> byFault = new HashMap<>();

    /** @param isKnown whether the span has ended, is its fault's alone, and had requests from its first second on */
    record Span(long nanos, boolean isKnown) {
        static Span of(Outage outage) {
            return new Span(
                    outage.nanos(),
                    outage.ended()
                            && !outage.isShared()
                            && outage.triedNanos() - outage.fromNanos() < LISTED_NANOS_MIN);
        }
    }

    private record Degradation(
            ServiceLevels.@Nullable Period figures,
            @Nullable String excuse) {}

    private ServiceSummary(History history) {
        this.history = history;
        curves = ServiceCurves.of(history);
        for (Measure measure : Measure.values()) {
            if (measure != Measure.WITHOUT_SUCCESS || curves.hasSuccess()) measure(measure);
        }
    }

    public static ServiceSummary of(History history) {
        return history.derived(ServiceSummary.class, ServiceSummary::new);
    }

    private void measure(Measure measure) {
        var bounds = new Bounds();
        new OutageMeasures(curves).visit(measure, (outage, fault, node) -> {
            bounds.take(outage);
            // The end of the load cuts a last time without requests off every curve, and that is no outage.
            if (fault == null || (!outage.ended() && outage.triedNanos() >= outage.toNanos())) return;
            byFault.computeIfAbsent(fault.id(), absent -> new EnumMap<>(Measure.class))
                    .merge(measure, Span.of(outage), (known, other) -> other.nanos() > known.nanos() ? other : known);
        });
        if (bounds.ended || bounds.open || bounds.nanosMin > 0) {
            longest.put(measure, new LongestOutage(bounds.nanosMin, bounds.nanosMax, bounds.open || !bounds.ended));
        }
    }

    private final class Bounds {
        private long nanosMin;
        private long nanosMax;
        private boolean open;
        private boolean ended;

        void take(Outage outage) {
            long nanos = outage.nanos();
            if (nanos > nanosMin) nanosMin = Math.max(nanosMin, curves.certainNanos(outage));
            nanosMax = Math.max(nanosMax, nanos);
            open |= outage.isOpen();
            ended |= outage.ended();
        }
    }

    public Availability availability() {
        LoadParts parts = curves.parts();
        Degradation degraded = degraded();
        var levels = new ServiceLevels(
                longest,
                windows(curves.all().writes()),
                parts.steady().figures(),
                curves.faults().isEmpty() ? null : parts.during().figures(),
                parts.after(0).figures(),
                degraded == null ? null : degraded.figures(),
                unrecovered(),
                degraded == null ? null : degraded.excuse(),
                parts.whole().figures());
        return new Availability(
                windows(curves.all()),
                curves.faults().all().stream().map(this::recovery).toList(),
                curves.leadership().changes(),
                levels);
    }

    /** Returns whether the store stayed much worse after the last heal, in a run that has no limits on that time. */
    public boolean isDegradedWithoutLimit() {
        return ServiceLimits.read(history.run(), unreadable -> {}).after().isEmpty() && degraded() != null;
    }

    /** Returns the longest outage of each measure that the fault labels. */
    Map<Measure, Span> outagesOf(FaultRecord fault) {
        return byFault.getOrDefault(fault.id(), Map.of());
    }

    private Recovery recovery(FaultRecord fault) {
        Map<Measure, Span> spans = outagesOf(fault);
        return new Recovery(
                fault.id(),
                millis(spans.get(Measure.NEW_LEADER)),
                millis(spans.get(Measure.ELSEWHERE)),
                millis(spans.get(Measure.EVERYWHERE_AFTER_HEAL)),
                millis(spans.get(Measure.WRITES_AGAIN)));
    }

    private static @Nullable Long millis(@Nullable Span span) {
        return span == null || !span.isKnown() ? null : Long.valueOf(span.nanos() / 1_000_000);
    }

    private static List<Window> windows(Curve curve) {
        return curve.outages().stream()
                .filter(outage ->
                        outage.nanos() >= LISTED_NANOS_MIN && outage.observed().nanos() >= LISTED_NANOS_MIN)
                .map(outage -> new Window(outage.observedFromNanos(), outage.toNanos()))
                .toList();
    }

    /**
     * Looks at the planned load only, because the resumed load may meet nodes that have just started. A drop in
     * throughput alone is not enough, because the clients may have had less to send.
     */
    private @Nullable Degradation degraded() {
        Tally before = curves.parts().steady();
        long healed = curves.faults().lastHealNanos();
        long resumed = history.notes(F.PHASE).stream()
                .filter(note -> note.index() >= history.resumedIndex())
                .mapToLong(Event::timeNanos)
                .min()
                .orElse(Periods.NEVER);
        List<Interval> after = curves.all().load().within(healed, resumed).intervals();
        if (after.isEmpty() || before.successes().size() < LimitTrial.REQUESTS_MIN) return null;
        long half = (after.getLast().toNanos() - healed) / 2;
        if (half < SETTLE_NANOS_MIN) return null;
        Tally end = curves.parts().calm("", healed + half, resumed);
        long median = before.latencyNanos(0.5)[0];
        return Stream.concat(
                        miss(
                                Figure.P50,
                                Math.max(SLOWDOWN * median, median + SLOWDOWN_NANOS_MIN),
                                end,
                                SLOW_REQUESTS_MIN),
                        miss(Figure.ERRORS, before.errorShare() + ERROR_GROWTH, end, LimitTrial.REQUESTS_MIN))
                .max(LimitTrial.WindowFinding.WORSE)
                .map(worst -> new Degradation(end.figures(), worst.doubt().isEmpty() ? null : worst.doubt()))
                .orElse(null);
    }

    private Stream<LimitTrial.WindowFinding> miss(Figure figure, double bound, Tally part, int requestsMin) {
        return new ShareTrial(new ServiceLimit(figure, "", bound, false), curves, Duration.ZERO)
                .asOneWindow(part, requestsMin).stream().filter(finding -> finding.verdict() != Verdict.VALID);
    }

    /** A success of a probe counts here too. */
    private List<String> unrecovered() {
        if (curves.faults().isEmpty()) return List.of();
        Set<String> nodes = new TreeSet<>(curves.nodes());
        long healed = curves.faults().lastHealNanos();
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() > healed && operation.ok() && operation.node() != null && operation.ofLoad()) {
                nodes.remove(operation.node());
            }
        }
        return List.copyOf(nodes);
    }
}
