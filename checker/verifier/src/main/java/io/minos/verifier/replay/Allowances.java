package io.minos.verifier.replay;

import io.minos.verifier.history.Disturbance;
import io.minos.verifier.history.HistoryHeader;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The one list of the deviations that a certificate may have, each with its windows. The list follows from the
 * guarantees in the history's first line, and from the bugs that the caller accepts. A certificate adds nothing to it.
 */
public final class Allowances {
    public static final Allowances NONE = new Allowances();

    /** A bug that the caller accepts in some windows. */
    public record AcceptedBug(Deviation deviation, List<Window> windows) {
        public static AcceptedBug always(Deviation deviation) {
            return new AcceptedBug(deviation, List.of(Window.ALWAYS));
        }

        /** Accepts a bug around each fault, election and exit. */
        public static AcceptedBug whenDisturbed(Deviation deviation, ParsedHistory history) {
            return new AcceptedBug(
                    deviation,
                    history.disturbances().stream()
                            .map(one -> Window.of(one, history.header()))
                            .toList());
        }
    }

    /**
     * The time from a fault's injection until the store had to settle after its heal.
     *
     * @param fault the index of the line that records the fault; {@link #NO_FAULT} if the window is the whole history
     * @param lasting whether a member may stay wrong about the keys of that time
     */
    public record Window(long fault, long fromNanos, long toNanos, boolean lasting) {
        public static final long NO_FAULT = 0;
        private static final Window ALWAYS = new Window(NO_FAULT, Long.MIN_VALUE, Long.MAX_VALUE, false);

        private static Window of(Disturbance fault, HistoryHeader header) {
            long end = fault.endNanos() == Long.MAX_VALUE ? Long.MAX_VALUE : fault.endNanos() + header.settleNanos();
            return new Window(fault.line(), fault.beginNanos(), end, fault.damagesData());
        }

        private boolean isOf(long line) {
            return fault == line || fault == NO_FAULT;
        }

        /** Returns whether this window can be the cause of a deviation in an operation. */
        public boolean admits(Deviation deviation, RecordedOperation operation) {
            boolean beganInTime = operation.beganNanos() <= toNanos;
            boolean endedInTime = operation.completed().nanos() >= fromNanos;
            return switch (deviation) {
                case LOST_WRITE, DUPLICATE_WRITE -> beganInTime;
                case DIRTY_READ -> beganInTime && operation.outcome() == RecordedOperation.Outcome.INDETERMINATE;
                case DIVERGENCE -> endedInTime && (beganInTime || lasting || operation.isFinalRead());
                case STALE_READ -> beganInTime && endedInTime && !operation.isFinalRead();
                default -> beganInTime && endedInTime;
            };
        }
    }

    private final Map<Deviation, List<Window>> windows = new EnumMap<>(Deviation.class);

    private Allowances() {}

    public Allowances(ParsedHistory history, Collection<AcceptedBug> accepted) {
        HistoryHeader header = history.header();
        accepted.forEach(bug -> bug.windows.forEach(window -> allow(bug.deviation, window)));
        for (Disturbance fault : history.disturbances()) {
            Window window = Window.of(fault, header);
            if (!fault.kinds().stream().allMatch(header::covers)) {
                // A divergence takes in the three deviations that only make a response wrong.
                List.of(
                                Deviation.DIVERGENCE,
                                Deviation.LOST_WRITE,
                                Deviation.DUPLICATE_WRITE,
                                Deviation.FAILED_WRITE_APPLIED)
                        .forEach(deviation -> allow(deviation, window));
            } else if (fault.kinds().stream().anyMatch(header::mayLoseUnder)) {
                allow(Deviation.LOST_WRITE, window);
            }
        }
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
                .filter(one -> one.isOf(step.fault()) && one.admits(step.deviation(), operation))
                .findFirst()
                .orElseThrow(() -> new Rejection(
                        "line " + step.fault() + " allows no " + step.deviation() + " in that operation"));
    }

    /** Returns the windows of all deviations, the earliest first. */
    public List<Window> windows() {
        return windows.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted(Comparator.comparingLong(Window::fromNanos))
                .toList();
    }

    /**
     * Returns the longest window of a fault.
     *
     * @throws Rejection if that fault allows nothing
     */
    public Window windowOf(long fault) {
        return windows().stream()
                .filter(one -> one.isOf(fault))
                .max(Comparator.comparingLong(Window::toNanos))
                .orElseThrow(() -> new Rejection("line " + fault + " allows no step"));
    }

    /** Returns the time after which no write can be undone any more. */
    long lastLossNanos() {
        return windows.keySet().stream()
                .filter(Deviation::undoes)
                .flatMap(one -> windows(one).stream())
                .mapToLong(Window::toNanos)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    boolean mayDiverge(RecordedOperation operation) {
        return windows(Deviation.DIVERGENCE).stream().anyMatch(one -> one.admits(Deviation.DIVERGENCE, operation));
    }

    public boolean allows(Deviation deviation) {
        return windows.containsKey(deviation);
    }

    /** Returns whether some bug is accepted in the whole history. */
    public boolean hasNoBounds() {
        return windows().contains(Window.ALWAYS);
    }

    public boolean isEmpty() {
        return windows.isEmpty();
    }
}
