package io.minos.checker.measure.service;

import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Judges one limit on errors, latency or throughput by the worst window of each part of the load. The limit holds if
 * every window keeps it as measured. It is missed only if a window misses it after all {@link Interference} is
 * discounted. A part that is shorter than a window must miss it even if the rest of that window were healthy, so more
 * healthy time never turns a miss into a pass.
 */
abstract sealed class LimitTrial permits ShareTrial, ThroughputTrial {
    /** Fewer requests give no share and no percentile that means anything. */
    static final int REQUESTS_MIN = 20;
    /** Requests come at random times, so a count may differ by chance, by up to so many standard deviations. */
    static final int DEVIATIONS = 3;

    static final String NO_FREE_CLIENT = "requests had to wait for a free client, so raise concurrency";

    final ServiceLimit limit;
    final Interference interference;
    final Tally steady;
    /** The load whose rate is taken for normal: the steady state, or the whole load if that state is too short. */
    final Tally usual;

    final double windowSeconds;

    /**
     * @param text a clause with the window's figures and the limit
     * @param doubt why the verdict is UNKNOWN, or else an empty text
     * @param badness orders the findings of one limit
     */
    record WindowFinding(Verdict verdict, String text, String doubt, double badness) {
        private static final List<Verdict> GRAVITY = List.of(Verdict.VALID, Verdict.UNKNOWN, Verdict.INVALID);
        static final Comparator<WindowFinding> WORSE = Comparator.comparing(
                        (WindowFinding one) -> GRAVITY.indexOf(one.verdict()))
                .thenComparingDouble(WindowFinding::badness);

        String clause() {
            return doubt.isEmpty() ? text : text + "; but " + doubt;
        }
    }

    LimitTrial(ServiceLimit limit, ServiceCurves curves, Duration window) {
        this.limit = limit;
        interference = curves.interference();
        steady = curves.parts().steady().only(limit.scope());
        usual = steady.arrivals().size() >= REQUESTS_MIN
                ? steady
                : curves.parts().whole().only(limit.scope());
        windowSeconds = window.toNanos() / 1e9;
    }

    static LimitTrial of(ServiceLimit limit, ServiceCurves curves, Duration window) {
        return limit.figure() == ServiceLimit.Figure.THROUGHPUT
                ? new ThroughputTrial(limit, curves, window)
                : new ShareTrial(limit, curves, window);
    }

    /**
     * Returns the worst window of these parts.
     *
     * @param evidence the load that must be large enough for a pass
     */
    WindowFinding judge(List<Tally> parts, Tally evidence) {
        if (limit.relative() && steady.successes().size() < REQUESTS_MIN) {
            return untested(
                    tooFew(steady.successes().size()) + " succeeded in the steady state before the first fault");
        }
        Optional<WindowFinding> worst = parts.stream()
                .flatMap(part -> worstWindow(part.only(limit.scope())).stream())
                .max(WindowFinding.WORSE);
        if (worst.isPresent() && worst.get().verdict() != Verdict.VALID) return worst.get();
        String noLoad = "there was no load " + evidence.when();
        Optional<String> lack = evidence.periods().isEmpty() ? Optional.of(noLoad) : lack(evidence.only(limit.scope()));
        return lack.map(this::untested).or(() -> worst).orElseGet(() -> untested(noLoad));
    }

    /** Returns nothing if the part has nothing to judge. */
    abstract Optional<WindowFinding> worstWindow(Tally part);

    /** Returns why this load is too little for a pass, if it is. */
    abstract Optional<String> lack(Tally evidence);

    private WindowFinding untested(String why) {
        return new WindowFinding(
                Verdict.UNKNOWN, "the limit " + limit.key() + " was not tested, because " + why, "", 0);
    }

    /** Returns the end of a finding's text, which says where the window is and what the limit is. */
    String place(long fromNanos, Tally part, String absolute) {
        return " in the worst window, from " + OutageTrial.time(fromNanos) + " on, " + part.when() + ", and the limit "
                + limit.key() + " is "
                + (limit.relative() ? absolute + " (" + limit.text() + " of the steady state)" : absolute);
    }

    static String tooFew(long requests) {
        return "only " + requests + " of the " + REQUESTS_MIN + " necessary requests";
    }

    static String millis(long nanos) {
        return digits(nanos / 1e6) + " ms";
    }

    /** Returns about three significant digits, without zeros at the end of a fraction. */
    static String digits(double number) {
        String text = String.format(
                Locale.ROOT, number < 1 ? "%.3f" : number < 10 ? "%.2f" : number < 100 ? "%.1f" : "%.0f", number);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }
}
