package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The service that the clients of a run received, as measured on the curves of their requests.
 *
 * @param longest the longest outage of each measure that the run has measured
 * @param writeOutages the times of a second or more in which writes were tried and none succeeded
 * @param before the steady state before the first fault; null if there was none, as for the other periods
 * @param during the load from the first fault to the last heal
 * @param after the load after the last heal
 * @param degraded the second half of {@code after}, only if the service was then still much worse than before
 * @param unrecovered the nodes that served no request after the last heal
 * @param degradedExcuse a clause with what may explain {@code degraded}, if that need not be the store
 * @param load the whole load; null also in the result of a version that did not measure it
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ServiceLevels(
        Map<Measure, LongestOutage> longest,
        List<Judgement.Window> writeOutages,
        @Nullable Period before,
        @Nullable Period during,
        @Nullable Period after,
        @Nullable Period degraded,
        List<String> unrecovered,
        @Nullable String degradedExcuse,
        @Nullable Period load) {

    public ServiceLevels {
        longest = Parts.map(longest);
        writeOutages = Parts.list(writeOutages);
        unrecovered = Parts.list(unrecovered);
    }

    /**
     * The bounds between which the longest outage of a measure lies.
     *
     * @param nanosMin the most for which requests were seen to go unserved while nothing else interfered
     * @param nanosMax the longest time between two successes
     * @param open whether an outage had not ended when the clients stopped, so that {@code nanosMax} bounds nothing
     */
    public record LongestOutage(
            long nanosMin,
            long nanosMax,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean open) {
        /** Returns VALID only if the upper bound keeps the limit, and INVALID only if the lower bound exceeds it. */
        public Verdict against(long limitNanos) {
            if (nanosMin > limitNanos) return Verdict.INVALID;
            return nanosMax > limitNanos || open ? Verdict.UNKNOWN : Verdict.VALID;
        }

        public LongestOutage or(LongestOutage other) {
            return new LongestOutage(
                    Math.max(nanosMin, other.nanosMin), Math.max(nanosMax, other.nanosMax), open || other.open);
        }
    }

    /**
     * The figures of a part of the load. A success counts where it ends, and all else where its request arrives.
     *
     * @param reads the successful reads, as {@code writes} are the successful writes
     * @param p50Nanos the median latency, which errors can only raise
     * @param byError the number of errors by name, as {@code errorsByNode} has it by node
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Period(
            long nanos,
            long requests,
            long errors,
            long successes,
            long reads,
            long writes,
            long p50Nanos,
            long p99Nanos,
            Map<String, Long> byError,
            Map<String, Long> errorsByNode) {
        public Period {
            byError = Parts.map(byError);
            errorsByNode = Parts.map(errorsByNode);
        }

        public double perSecond(long count) {
            return count * 1e9 / Math.max(1, nanos);
        }

        /** Returns the share of the requests that ended in an error, from 0 to 1. */
        public double errorShare() {
            return (double) errors / Math.max(1, requests);
        }
    }

    /** Returns the sentence about a store that has stayed much worse after the last heal. */
    public Optional<String> degradation() {
        if (degraded == null || before == null) return Optional.empty();
        boolean fails = Math.round(100 * degraded.errorShare()) > Math.round(100 * before.errorShare());
        return Optional.of("The store did not return to its steady state after the last heal: at the end of the load "
                + "it served " + figures(degraded, fails) + ", against " + figures(before, fails)
                + " before the faults."
                + (degradedExcuse == null ? "" : " The store may not be to blame, because " + degradedExcuse + "."));
    }

    private static String figures(Period period, boolean withErrors) {
        double millis = period.p50Nanos() / 1e6;
        return String.format(Locale.ROOT, "%,.0f requests a second", period.perSecond(period.successes()))
                + (millis == 0
                        ? ""
                        : String.format(Locale.ROOT, " at a median of %,." + (millis < 10 ? 1 : 0) + "f ms", millis))
                + (withErrors ? " with " + Math.round(100 * period.errorShare()) + "% errors" : "");
    }
}
