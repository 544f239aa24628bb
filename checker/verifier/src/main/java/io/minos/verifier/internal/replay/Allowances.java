package io.minos.verifier.internal.replay;

import io.minos.verifier.internal.action.WatchDelivery;
import io.minos.verifier.internal.history.Disturbance;
import io.minos.verifier.internal.history.HistoryHeader;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.history.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The one list of the deviations that a certificate may have, each with its windows. The list follows from the
 * guarantees in the history's first line, and from the bugs that the caller accepts. A certificate adds nothing to it.
 */
public final class Allowances {
    /** A bug that the caller accepts, either in the whole history or only around faults, elections and exits. */
    public record AcceptedBug(Deviation deviation, boolean needsDisturbance) {}

    /**
     * The time from a fault's injection until the store had to settle after its heal.
     *
     * @param fault the index of the line that records the fault; {@link #NO_FAULT} if the window is the whole history
     * @param lasting whether a member may stay wrong about the keys of that time
     */
    public record Window(long fault, long fromNanos, long toNanos, boolean lasting) {
        public static final long NO_FAULT = 0;
        private static final Window ALWAYS = new Window(NO_FAULT, Long.MIN_VALUE, Long.MAX_VALUE, false);

        /** Returns whether this window can be the cause of a deviation in an operation. */
        public boolean admits(Deviation deviation, RecordedOperation operation) {
            boolean beganInTime = beganNanos(operation) <= toNanos;
            boolean endedInTime = operation.completed().nanos() >= fromNanos;
            return switch (deviation) {
                case LOST_WRITE, DUPLICATE_WRITE -> beganInTime;
                case DIVERGENCE -> endedInTime && (beganInTime || lasting || operation.isFinalRead());
                case STALE_READ -> beganInTime && endedInTime && !operation.isFinalRead();
                default -> beganInTime && endedInTime;
            };
        }
    }

    private final Map<Deviation, List<Window>> windows = new EnumMap<>(Deviation.class);

    public Allowances(ParsedHistory history, Collection<AcceptedBug> accepted) {
        HistoryHeader header = history.header();
        accepted.stream().filter(bug -> !bug.needsDisturbance).forEach(bug -> allow(bug.deviation, Window.ALWAYS));
        for (Disturbance fault : history.disturbances()) {
            long end = fault.endNanos() == Long.MAX_VALUE ? Long.MAX_VALUE : fault.endNanos() + header.settleNanos();
            var window = new Window(fault.line(), fault.beginNanos(), end, fault.damagesData());
            accepted.stream().filter(bug -> bug.needsDisturbance).forEach(bug -> allow(bug.deviation, window));
            if (!fault.kinds().stream().allMatch(header::covers)) {
                // A divergence takes in the three deviations that only make a response wrong.
                List.of(Deviation.DIVERGENCE, Deviation.LOST_WRITE, Deviation.DUPLICATE_WRITE,
                        Deviation.FAILED_WRITE_APPLIED).forEach(deviation -> allow(deviation, window));
            } else if (fault.kinds().stream().anyMatch(header::mayLoseUnder)) {
                allow(Deviation.LOST_WRITE, window);
            }
        }
    }

    /** Returns when an operation was invoked, or when the watch of a response was opened. */
    static long beganNanos(RecordedOperation operation) {
        return operation.instruction() instanceof WatchDelivery delivery ? delivery.watch().openedNanos()
                : operation.invoked().nanos();
    }

    private void allow(Deviation deviation, Window window) {
        windows.computeIfAbsent(deviation, absent -> new ArrayList<>()).add(window);
    }

    public List<Window> windows(Deviation deviation) {
        return windows.getOrDefault(deviation, List.of());
    }

    /** @throws Rejection if the fault that the step names does not allow it */
    Window window(CertificateStep.Deviate step, RecordedOperation operation) {
        return windows(step.deviation()).stream()
                .filter(one -> one.fault() == step.fault() && one.admits(step.deviation(), operation)).findFirst()
                .orElseThrow(() -> new Rejection("line " + step.fault() + " allows no " + step.deviation()
                        + " in that operation"));
    }

    public boolean allows(Deviation deviation) {
        return windows.containsKey(deviation);
    }

    public boolean isEmpty() {
        return windows.isEmpty();
    }
}
