package io.minos.checker.measure.service;

import io.minos.checker.history.Sorted;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** When the faults of a run were in force. A query takes logarithmic time. */
final class FaultTimes {
    private final List<FaultRecord> all;
    private final List<FaultRecord> byEffect;
    private final List<FaultRecord> byHeal;
    private final Periods inForce;
    private final Periods calms;

    FaultTimes(List<FaultRecord> faults) {
        all = faults;
        byEffect = faults.stream()
                .sorted(Comparator.comparingLong(FaultRecord::effectNanos))
                .toList();
        byHeal = faults.stream()
                .sorted(Comparator.comparingLong(FaultTimes::healNanos))
                .toList();
        inForce = Periods.of(faults.stream().map(FaultTimes::interval).toList());
        calms = Periods.of(firstInjectionNanos(), Periods.NEVER)
                .minus(Periods.of(faults.stream()
                        .map(fault -> new Interval(fault.injectedNanos(), healNanos(fault)))
                        .toList()));
    }

    /** Returns {@link Periods#NEVER} for a fault that was not healed. */
    static long healNanos(FaultRecord fault) {
        return fault.healedNanos() == null ? Periods.NEVER : fault.healedNanos();
    }

    static Interval interval(FaultRecord fault) {
        return new Interval(fault.effectNanos(), healNanos(fault));
    }

    /** Returns the faults in the order of their injection. */
    List<FaultRecord> all() {
        return all;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the times from a heal that leaves no fault in force to the next injection. */
    Periods calms() {
        return calms;
    }

    long firstInjectionNanos() {
        return all.stream().mapToLong(FaultRecord::injectedNanos).min().orElse(Periods.NEVER);
    }

    long lastHealNanos() {
        return isEmpty() ? Periods.NEVER : healNanos(byHeal.get(byHeal.size() - 1));
    }

    /** Returns when the calm after a fault's heal ends, which is at once if another fault is in force then. */
    long calmEndNanos(FaultRecord fault) {
        long healed = healNanos(fault);
        if (inForce.contains(healed)) return healed;
        int next = Sorted.firstNotBelow(healed, byEffect, FaultRecord::effectNanos);
        while (next < byEffect.size() && byEffect.get(next).equals(fault)) next++;
        return next < byEffect.size() ? byEffect.get(next).effectNanos() : Periods.NEVER;
    }

    /** Returns the faults that took effect after one instant and before another. */
    List<FaultRecord> begunBetween(long fromNanos, long toNanos) {
        return Sorted.between(fromNanos + 1, toNanos, byEffect, FaultRecord::effectNanos);
    }

    /** Returns the faults that were healed after one instant and before another, in that order. */
    List<FaultRecord> healedBetween(long fromNanos, long toNanos) {
        return Sorted.between(fromNanos + 1, toNanos, byHeal, FaultTimes::healNanos);
    }

    Optional<FaultRecord> lastHealedBy(long nanos) {
        int later = Sorted.firstNotBelow(nanos + 1, byHeal, FaultTimes::healNanos);
        return later == 0 ? Optional.empty() : Optional.of(byHeal.get(later - 1));
    }
}
