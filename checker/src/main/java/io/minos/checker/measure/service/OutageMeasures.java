package io.minos.checker.measure.service;

import io.minos.checker.history.Sorted;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Measure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which outages each {@link Measure} is about. Faults only label an outage, and never begin or end one. */
record OutageMeasures(ServiceCurves curves) {

    /** Takes an outage once for each fault that labels it. */
    interface Visitor {
        /**
         * @param fault null if the measure is about no fault
         * @param node the node whose curve has the outage, or an empty text if the curve is of several nodes
         */
        void visit(Outage outage, @Nullable FaultRecord fault, String node);
    }

    void visit(Measure measure, Visitor visitor) {
        List<FaultRecord> faults = curves.faults().all();
        if (faults.isEmpty() && measure != Measure.WITHOUT_SUCCESS) return;
        switch (measure) {
            case WITHOUT_SUCCESS -> curves.all().outages().forEach(outage -> visitor.visit(outage, null, ""));
            case NEW_LEADER ->
                faults.forEach(fault ->
                        curves.leadership().lostTo(fault).ifPresent(outage -> visitor.visit(outage, fault, "")));
            case WRITES_AGAIN -> label(curves.all().writes(), faults, visitor);
            case ELSEWHERE ->
                byTargets(faults)
                        .forEach((targets, alike) ->
                                label(curves.all().only(request -> !targets.contains(request.node())), alike, visitor));
            case EVERYWHERE_AFTER_HEAL -> curves.nodes().forEach(node -> afterHeals(node, visitor));
        }
    }

    private static Map<Set<String>, List<FaultRecord>> byTargets(List<FaultRecord> faults) {
        Map<Set<String>, List<FaultRecord>> groups = new LinkedHashMap<>();
        faults.forEach(fault -> groups.computeIfAbsent(Set.copyOf(fault.target()), absent -> new ArrayList<>())
                .add(fault));
        return groups;
    }

    /** A fault labels the outages that it overlaps, and those that lie wholly in the calm after its heal. */
    private void label(Curve curve, List<FaultRecord> faults, Visitor visitor) {
        if (curve.requests().isEmpty()) return;
        List<Outage> outages = curve.outages();
        for (FaultRecord fault : faults) {
            long healed = FaultTimes.healNanos(fault);
            long calmEnd = curves.faults().calmEndNanos(fault);
            int first = Sorted.firstNotBelow(fault.effectNanos() + 1, outages, Outage::toNanos);
            for (Outage outage : outages.subList(first, outages.size())) {
                if (outage.fromNanos() >= healed && outage.toNanos() > calmEnd) break;
                visitor.visit(outage, fault, "");
            }
        }
    }

    /** A node may serve one kind of request and still fail another, so its reads and writes have curves too. */
    private void afterHeals(String node, Visitor visitor) {
        Curve own = curves.all().only(request -> request.node().equals(node));
        own.outages().forEach(outage -> afterHeal(outage, node, visitor));
        for (Curve kind : List.of(own.reads(), own.writes())) {
            for (Outage outage : kind.outages()) {
                if (!outage.hasErrors()) continue;
                afterHeal(outage, node, (rest, fault, name) -> {
                    if (rest.hasErrors()) visitor.visit(rest, fault, name);
                });
            }
        }
    }

    /**
     * Visits the parts of a node's outage that follow a heal. An outage that begins in a calm belongs to that calm's
     * heal only until the next fault. One that a heal does not end counts from that heal on, without the time in which
     * a fault held the node.
     */
    private void afterHeal(Outage outage, String node, Visitor visitor) {
        FaultTimes faults = curves.faults();
        if (faults.calms().contains(outage.fromNanos())) {
            // A node that has served since the heal is not down merely because no request goes to it.
            Outage inCalm = outage.since(outage.observedFromNanos(), Periods.NONE, Periods.NONE)
                    .until(faults.calms().endOfPeriodAt(outage.fromNanos()));
            if (inCalm.nanos() > 0) {
                visitor.visit(inCalm, faults.lastHealedBy(outage.fromNanos()).orElseThrow(), node);
            }
        }
        List<FaultRecord> healed = faults.healedBetween(outage.fromNanos(), outage.toNanos());
        if (healed.isEmpty()) return;
        long start = FaultTimes.healNanos(healed.getFirst());
        List<Interval> own = new ArrayList<>();
        List<Interval> others = new ArrayList<>();
        // A fault that lasts from before the heal until the node serves again does not explain the outage.
        List<FaultRecord> meanwhile = !outage.ended()
                ? faults.all()
                : Stream.concat(healed.stream(), faults.begunBetween(start - 1, outage.toNanos()).stream())
                        .toList();
        for (FaultRecord fault : meanwhile) {
            boolean servesUnderIt = outage.ended() && FaultTimes.healNanos(fault) >= outage.toNanos();
            (fault.target().contains(node) && !servesUnderIt ? own : others).add(FaultTimes.interval(fault));
        }
        Periods excluded = Periods.of(own);
        Periods ambiguous = Periods.of(others);
        for (FaultRecord fault : healed) {
            Outage rest = outage.since(FaultTimes.healNanos(fault), excluded, ambiguous);
            if (rest.nanos() > 0) visitor.visit(rest, fault, node);
        }
    }
}
