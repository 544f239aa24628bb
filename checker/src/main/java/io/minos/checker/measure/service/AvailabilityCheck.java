package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.service.LimitTrial.Finding;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The service keeps the scenario's limits on outages, errors, latency and throughput. */
public final class AvailabilityCheck implements Check {
    public static final String NAME = "availability";
    /** The field of the run event with the longest outages allowed, in milliseconds by {@link Measure#text}. */
    public static final String LIMITS = "limitsMillis";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !history.run().path(LIMITS).isEmpty()
                || !history.run().path(ServiceLimits.FIELD).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        var ruling = new Ruling(NAME, "The service keeps the limits of the scenario.", history);
        ServiceCurves curves = ServiceCurves.of(history);
        EventIndex.of(history)
                .overdueNanos()
                .ifPresent(nanos -> ruling.doubt("a heal failed at " + OutageTrial.time(nanos)
                        + ", so later outages say nothing about the store"));
        List<String> measured = new ArrayList<>();
        for (Map.Entry<String, JsonNode> limit : history.run().path(LIMITS).properties()) {
            Optional<Measure> measure = Measure.of(limit.getKey());
            if (measure.isPresent() && limit.getValue().canConvertToLong()) {
                new OutageTrial(curves, measure.get(), limit.getValue().asLong(), ruling)
                        .judge()
                        .ifPresent(measured::add);
            } else {
                unreadable(limit.getKey() + ": " + limit.getValue(), ruling);
            }
        }
        measured.addAll(judge(ServiceLimits.read(history.run(), limit -> unreadable(limit, ruling)), curves, ruling));
        if (!concerns(history)) ruling.doubt("the run has no limits");
        ruling.proved();
        return ruling.result(String.join("; ", measured));
    }

    private static List<String> judge(ServiceLimits limits, ServiceCurves curves, Ruling ruling) {
        if (limits.isEmpty()) return List.of();
        Tally before = Tally.of(curves, curves.before());
        var during = new LimitTrial(
                Tally.of(curves, curves.during()),
                curves.faults().isEmpty() ? "during the load" : "during the faults",
                before,
                curves.interference());
        long withinMillis = limits.within().toMillis();
        var after = new LimitTrial(
                Tally.of(curves, curves.after(limits.within().toNanos())),
                withinMillis == 0 ? "after the last heal" : "from " + withinMillis + " ms after the last heal on",
                before,
                curves.interference());
        List<String> held = new ArrayList<>();
        limits.during().forEach(limit -> report(during.judge(limit), kind(limit, false), ruling, held));
        limits.after().forEach(limit -> report(after.judge(limit), kind(limit, true), ruling, held));
        return held;
    }

    private static void report(Finding finding, String kind, Ruling ruling, List<String> held) {
        String text = finding.text();
        if (finding.verdict() == Verdict.VALID) {
            held.add(text);
        } else if (finding.verdict() == Verdict.UNKNOWN) {
            ruling.doubt(text);
        } else {
            ruling.anomaly(
                    kind, Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".", null, List.of(), List.of());
        }
    }

    private static String kind(ServiceLimit limit, boolean isAfter) {
        return switch (limit.figure()) {
            case ERRORS -> isAfter ? "lasting-errors" : "errors";
            case THROUGHPUT -> isAfter ? "lasting-low-throughput" : "low-throughput";
            default -> isAfter ? "lasting-high-latency" : "high-latency";
        };
    }

    private static void unreadable(String limit, Ruling ruling) {
        ruling.doubt("the limit " + limit + " cannot be checked");
    }
}
