package io.minos.checker.measure.service;

import io.minos.checker.history.Sorted;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges a limit on throughput. A window is a fixed time of load, and runs on across Minos's own pauses. */
final class ThroughputTrial extends LimitTrial {
    private final double least;
    /** A window is so long that the limit demands enough successes in it. */
    private final long wholeNanos;

    ThroughputTrial(ServiceLimit limit, ServiceCurves curves, Duration window) {
        super(limit, curves, window);
        least = limit.value() * (limit.relative() ? steady.perSecond(steady.successes()) : 1);
        wholeNanos = (long) (Math.max(windowSeconds, REQUESTS_MIN / least) * 1e9);
    }

    @Override
    Optional<String> lack(Tally evidence) {
        double demanded = demanded(evidence.periods().nanos());
        if (demanded < REQUESTS_MIN) {
            return Optional.of("it amounts to " + tooFew((long) demanded) + " " + evidence.when());
        }
        return evidence.successes().size() < demanded
                ? Optional.of("it was missed " + evidence.when() + " in parts that are each too short to tell")
                : Optional.empty();
    }

    @Override
    Optional<WindowFinding> worstWindow(Tally part) {
        Periods load = part.periods();
        if (load.isEmpty()) return Optional.empty();
        long length = Math.min(wholeNanos, load.nanos());
        Periods undisturbed = load.minus(interference.all()).minus(interference.busy());
        // From here on, a time counts the part's load before it.
        Periods judged = Periods.of(undisturbed.intervals().stream()
                .map(one -> new Interval(load.nanosBefore(one.fromNanos()), load.nanosBefore(one.toNanos())))
                .toList());
        List<Long> served = part.successes().stream()
                .map(success -> load.nanosBefore(success.endNanos()))
                .toList();
        List<Long> credited = Stream.concat(
                        served.stream(),
                        part.arrivals().stream()
                                .filter(Request::isTurnedAway)
                                .map(request -> load.nanosBefore(request.arrivedNanos())))
                .filter(judged::contains)
                .sorted()
                .toList();
        long rest = wholeNanos - length;
        double healthy = Math.max(least, usual.perSecond(usual.successes())) * rest / 1e9;
        boolean isMissed = false;
        int fewest = Integer.MAX_VALUE;
        long worstNanos = 0;
        // The count of a window falls only when its start passes a success.
        for (int i = -1; i < served.size() && (i < 0 || served.get(i) + 1 + length <= load.nanos()); i++) {
            long from = i < 0 ? 0 : served.get(i) + 1;
            int count =
                    Sorted.between(from, from + length, served, Long::longValue).size();
            boolean misses = count < demanded(length)
                    && fallsShort(
                            Sorted.between(from, from + length, credited, Long::longValue)
                                            .size()
                                    + healthy,
                            judged.overlapNanos(from, from + length) + rest);
            if (misses == isMissed ? count < fewest : misses) {
                isMissed = misses;
                fewest = count;
                worstNanos = i < 0
                        ? load.nextStart(-Periods.NEVER)
                        : part.successes().get(i).endNanos();
            }
        }
        double rate = fewest * 1e9 / length;
        String text = digits(rate) + " " + limit.scope().noun + "s a second succeeded"
                + place(worstNanos, part, digits(least) + "/s");
        if (isMissed || fewest >= demanded(length)) {
            return Optional.of(new WindowFinding(isMissed ? Verdict.INVALID : Verdict.VALID, text, "", -rate));
        }
        boolean isChance = !fallsShort(fewest, length);
        if (isChance && rest > 0 && demanded(length) < REQUESTS_MIN) return Optional.empty();
        String doubt = isChance
                ? "chance can explain so small a shortfall"
                : cause(part, Periods.of(worstNanos, worstNanos + length));
        return Optional.of(new WindowFinding(Verdict.UNKNOWN, text, doubt, -rate));
    }

    private String cause(Tally part, Periods window) {
        if (part.arrivals().stream().anyMatch(Request::isTurnedAway)) return NO_FREE_CLIENT;
        return interference
                .causeIn(window)
                .orElse(
                        window.minus(interference.busy()).nanos() < window.nanos()
                                ? Interference.BUSY
                                : "a whole window lasts " + millis(wholeNanos) + ", so lengthen that part of the run");
    }

    private double demanded(long nanos) {
        return least * nanos / 1e9;
    }

    /** Returns whether so many successes in so much time miss the limit by more than chance explains. */
    private boolean fallsShort(double successes, long nanos) {
        double demanded = demanded(nanos);
        double variance = demanded
                + (limit.relative() ? demanded * demanded / steady.successes().size() : 0);
        return demanded - successes > DEVIATIONS * Math.sqrt(variance);
    }
}
