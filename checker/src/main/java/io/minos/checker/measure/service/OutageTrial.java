package io.minos.checker.measure.service;

import io.minos.checker.check.Ruling;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Measure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the outages of one measure with their limit, and words each that does not certainly keep it. */
final class OutageTrial {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int FAULTS_NAMED_MAX = 3;

    private final ServiceCurves curves;
    private final Measure measure;
    private final long limitMillis;
    private final long limitNanos;
    private final Ruling ruling;
    private final Words words;
    /** The outages that do not certainly keep the limit. A node's curves may have the same outage several times. */
    private final Map<Place, Suspect> suspects = new LinkedHashMap<>();

    private long longestNanos = -1;

    private record Place(String node, long toNanos) {}

    private record Suspect(Outage outage, String node, List<FaultRecord> faults) {}

    /** @param unmeasured why a run may have nothing to measure */
    private record Words(String kind, String missing, String unmeasured) {
        static Words of(Measure measure) {
            return switch (measure) {
                case WITHOUT_SUCCESS ->
                    new Words("without-success", "no operation succeeded", "no operation succeeded at all");
                case NEW_LEADER ->
                    new Words("late-leader", "there was no new leader", "no fault was seen to depose a leader");
                case WRITES_AGAIN ->
                    new Words("late-writes", "no write succeeded", "no write was seen to succeed after a fault");
                case ELSEWHERE ->
                    new Words(
                            "late-elsewhere",
                            "nothing succeeded elsewhere",
                            "no success elsewhere was seen after a fault");
                case EVERYWHERE_AFTER_HEAL ->
                    new Words("late-everywhere", "was not back in service", "no success was seen after a heal");
            };
        }
    }

    OutageTrial(ServiceCurves curves, Measure measure, long limitMillis, Ruling ruling) {
        this.curves = curves;
        this.measure = measure;
        this.limitMillis = limitMillis;
        this.limitNanos = Math.max(0, Math.min(limitMillis, Periods.NEVER / NANOS_PER_MILLI)) * NANOS_PER_MILLI;
        this.ruling = ruling;
        this.words = Words.of(measure);
    }

    /** Returns a clause with the longest outage if the limit has held. */
    Optional<String> judge() {
        if (measure != Measure.WITHOUT_SUCCESS || curves.hasSuccess()) {
            new OutageMeasures(curves).visit(measure, this::take);
        }
        suspects.values().forEach(this::report);
        if (longestNanos < 0) {
            if (suspects.isEmpty()) {
                ruling.doubt("nothing to measure for the limit " + measure.text() + ": " + words.unmeasured());
            }
            return Optional.empty();
        }
        long longestMillis = longestNanos / NANOS_PER_MILLI;
        ruling.fact(measure.text() + "MillisMax", longestMillis);
        return !suspects.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        measure.text() + " took " + longestMillis + " ms at most, and may take " + limitMillis + " ms");
    }

    private void take(Outage outage, @Nullable FaultRecord fault, String node) {
        long nanos = outage.nanos();
        if (outage.ended() || longestNanos >= 0 || nanos > limitNanos) longestNanos = Math.max(longestNanos, nanos);
        if (nanos <= limitNanos && !outage.isOpen()) return;
        Suspect suspect = suspects.merge(
                new Place(node, outage.toNanos()),
                new Suspect(outage, node, new ArrayList<>()),
                (known, other) -> curves.certainNanos(known.outage()) >= curves.certainNanos(outage)
                        ? known
                        : new Suspect(outage, node, known.faults()));
        boolean isNew = fault != null
                && (suspect.faults().size() > FAULTS_NAMED_MAX
                        || !suspect.faults().contains(fault));
        if (isNew) suspect.faults().add(fault);
    }

    private void report(Suspect suspect) {
        Outage outage = suspect.outage();
        Periods observed = outage.observed();
        String limit = "the limit " + measure.text() + " is " + limitMillis + " ms";
        if (curves.certainNanos(outage) > limitNanos) {
            ruling.anomaly(
                    words.kind(),
                    "For " + describe(suspect, outage.observedFromNanos(), observed.nanos()) + "; " + limit + ".",
                    null,
                    List.of(),
                    List.of(
                            "It began at " + time(outage.observedFromNanos()) + ".",
                            outage.ended()
                                    ? "It was over at " + time(outage.toNanos()) + "."
                                    : "It was not over at " + time(outage.toNanos()) + ", when the clients stopped."));
        } else if (observed.nanos() > limitNanos) {
            ruling.doubt("for " + describe(suspect, outage.observedFromNanos(), observed.nanos()) + ", and " + limit
                    + "; but "
                    + curves.interference()
                            .causeIn(observed)
                            .orElse(outage.isShared() ? "another fault was in force" : "the load had ended")
                    + " meanwhile");
        } else if (outage.nanos() > limitNanos) {
            ruling.doubt("for " + describe(suspect, outage.fromNanos(), outage.nanos()) + ", and " + limit
                    + "; but such requests were tried for only " + observed.nanos() / NANOS_PER_MILLI
                    + " ms of that time, so raise rate or concurrency");
        } else {
            ruling.doubt("for " + describe(suspect, outage.fromNanos(), outage.nanos()) + ", and " + limit
                    + "; but the clients stopped before that outage ended");
        }
    }

    private String describe(Suspect suspect, long fromNanos, long nanos) {
        return (suspect.outage().ended() ? "" : "at least ") + nanos / NANOS_PER_MILLI + " ms from " + time(fromNanos)
                + " on" + labels(suspect) + ", " + (suspect.node().isEmpty() ? "" : suspect.node() + " ")
                + words.missing();
    }

    private String labels(Suspect suspect) {
        List<FaultRecord> faults = suspect.faults();
        if (faults.isEmpty()) return "";
        boolean isAfter = measure == Measure.EVERYWHERE_AFTER_HEAL
                || FaultTimes.healNanos(faults.get(0)) <= suspect.outage().fromNanos();
        return (isAfter ? ", after the heal of " : ", under ")
                + faults.stream()
                        .limit(FAULTS_NAMED_MAX)
                        .map(FaultRecord::describe)
                        .collect(Collectors.joining(", "))
                + (faults.size() > FAULTS_NAMED_MAX ? " and more faults" : "");
    }

    static String time(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
