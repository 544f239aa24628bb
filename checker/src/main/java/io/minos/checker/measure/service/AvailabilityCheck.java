package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The service keeps the scenario's limits on outages, errors, latency and throughput. */
public final class AvailabilityCheck implements Check {
    public static final String NAME = "availability";
    /** The field of the run event with the longest outages allowed, in milliseconds by {@link Measure#text}. */
    public static final String LIMITS = "limitsMillis";
    /** The field of the run event with the nodes that the load goes to, unless it goes to all. */
    public static final String CLIENT_NODES = "clientNodes";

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
        List<String> held = new ArrayList<>();
        LoadParts parts = curves.parts();
        long withinNanos = limits.within().toNanos();
        for (ServiceLimit limit : limits.during()) {
            LimitTrial trial = LimitTrial.of(limit, curves, limits.window());
            report(trial.judge(parts.eachFault(), parts.during()), kind(limit, false), ruling, held);
        }
        for (ServiceLimit limit : limits.after()) {
            LimitTrial trial = LimitTrial.of(limit, curves, limits.window());
            report(trial.judge(parts.eachHeal(withinNanos), parts.after(withinNanos)), kind(limit, true), ruling, held);
        }
        return held;
    }

    private static void report(LimitTrial.WindowFinding finding, String kind, Ruling ruling, List<String> held) {
        switch (finding.verdict()) {
            case VALID -> held.add(finding.clause());
            case UNKNOWN -> ruling.doubt(finding.clause());
            case INVALID -> ruling.anomaly(kind, finding.clause() + ".", null, List.of(), List.of());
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
