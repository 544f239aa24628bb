package io.minos.checker.measure.service;

import io.minos.checker.history.Quantity;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/**
 * Judges a limit on errors or latency, each of which allows a share of bad requests: {@code p99: 200ms} allows 1% that
 * wait longer. A window is a fixed number of consecutive requests.
 */
final class ShareTrial extends LimitTrial {
    /** A window is so large that its limit allows this many bad requests, or else a single hiccup would decide. */
    private static final int ALLOWED_MIN = 5;
    /** The most that saturated processors are taken to add to a request while Minos itself keeps running. */
    private static final long BUSY_DELAY_NANOS = 250_000_000;
    /** A client of a closed loop rests for less than this after an error. */
    private static final long REST_NANOS_MAX = 500_000_000;
    /** A share such as 10% has no exact binary form. */
    private static final double ROUNDING = 1e-9;

    private final boolean isOfErrors;
    private final double share;
    private final long mostNanos;
    private final double usualRate;

    private final Map<String, Double> usualRates;
    private final long size;

    /** Consecutive requests, and the sum of some weight over them. */
    private record Span(List<Request> requests, long sum) {}

    ShareTrial(ServiceLimit limit, ServiceCurves curves, Duration window) {
        super(limit, curves, window);
        isOfErrors = limit.figure() == ServiceLimit.Figure.ERRORS;
        double rank = limit.figure().permille / 1000.0;
        double bound = limit.value()
                * (!limit.relative() ? 1 : isOfErrors ? steady.errorShare() : steady.latencyNanos(rank)[0]);
        share = isOfErrors ? bound : 1 - rank;
        mostNanos = Math.round(bound);
        usualRate = usual.perSecond(usual.arrivals());
        usualRates = ratesOfNodes(usual);
        size = Math.max(
                Math.max(REQUESTS_MIN, Math.round(usualRate * windowSeconds)),
                share == 0 ? 0 : (long) Math.ceil(ALLOWED_MIN / share - ROUNDING));
    }

    @Override
    Optional<WindowFinding> worstWindow(Tally part) {
        List<Request> counted = counted(part);
        if (counted.isEmpty()) return Optional.empty();
        WindowFinding finding = judge(part, counted, size);
        return Optional.of(
                finding.verdict() == Verdict.VALID && holdsBack(part, counted)
                        ? new WindowFinding(
                                Verdict.UNKNOWN,
                                finding.text(),
                                "the clients held back requests while they waited, so use arrivals: open-loop with a high concurrency",
                                finding.badness())
                        : finding);
    }

    /** Judges a part as one window, if it has so many requests that count. */
    Optional<WindowFinding> asOneWindow(Tally part, int requestsMin) {
        return Optional.of(counted(part))
                .filter(counted -> counted.size() >= requestsMin)
                .map(counted -> judge(part, counted, counted.size()));
    }

    @Override
    Optional<String> lack(Tally evidence) {
        int requests = counted(evidence).size();
        return requests < REQUESTS_MIN
                ? Optional.of(tooFew(requests) + " counted " + evidence.when()
                        + (isOfErrors ? "" : ", and quick errors do not count"))
                : Optional.empty();
    }

    /** Quick errors would make a broken store look fast, so a limit on latency leaves them out. */
    private List<Request> counted(Tally part) {
        return part.arrivals().stream()
                .filter(request -> isOfErrors || request.hasLatency() || isBad(request))
                .toList();
    }

    /** A request whose latency is not known may have been slow: it has timed out, or was never sent. */
    private boolean isBad(Request request) {
        return isOfErrors
                ? request.isError()
                : request.latencyNanos() > mostNanos || request.timedOut() || request.isTurnedAway();
    }

    private boolean isCertainlyBad(Request request, Tally part) {
        if (!isBad(request) || request.isTurnedAway()) return false;
        long from = request.blamedFromNanos();
        long to = Math.min(request.endNanos(), part.nextFaultNanos());
        long excused = interference.all().overlapNanos(from, to + 1);
        return isOfErrors
                ? excused == 0 && to < part.nextFaultNanos()
                : to - from - excused - Math.min(interference.busy().overlapNanos(from, to), BUSY_DELAY_NANOS)
                        > mostNanos;
    }

    private WindowFinding judge(Tally part, List<Request> counted, long whole) {
        Span certain = worst(counted, whole, i -> isCertainlyBad(counted.get(i), part) ? 1 : 0);
        if (exceeds(certain.sum(), whole)) return finding(Verdict.INVALID, certain, part, "");
        Span measured = worst(counted, whole, i -> isBad(counted.get(i)) ? 1 : 0);
        int requests = measured.requests().size();
        if (!exceeds(measured.sum(), requests)) return finding(Verdict.VALID, measured, part, "");
        return finding(
                Verdict.UNKNOWN,
                measured,
                part,
                exceeds(certain.sum(), requests)
                        ? "a whole window has " + whole + " requests, so raise rate, or lengthen that part of the run"
                        : cause(
                                bad(measured).stream()
                                        .filter(request -> !isCertainlyBad(request, part))
                                        .toList(),
                                part));
    }

    private boolean exceeds(double bad, double requests) {
        return bad > share * requests + ROUNDING;
    }

    /** Returns the first window with the largest sum, or all requests if they are fewer than a window. */
    private static Span worst(List<Request> requests, long whole, IntToLongFunction weight) {
        int length = (int) Math.min(whole, requests.size());
        long[] sums = new long[requests.size() + 1];
        int first = 0;
        for (int end = 1; end <= requests.size(); end++) {
            sums[end] = sums[end - 1] + weight.applyAsLong(end - 1);
            if (end > length && sums[end] - sums[end - length] > sums[first + length] - sums[first]) {
                first = end - length;
            }
        }
        return new Span(requests.subList(first, first + length), sums[first + length] - sums[first]);
    }

    /**
     * Returns whether the limit holds only because clients sent fewer requests to a node that served them badly. Users
     * would have sent those, and would have fared no better. Each bad request stands for all that its node usually
     * gets until its next request.
     */
    private boolean holdsBack(Tally part, List<Request> counted) {
        Map<String, Double> rates = ratesOfNodes(part);
        usualRates.forEach((node, rate) -> rates.merge(node, rate, Math::max));
        long[] thousandths = new long[counted.size()];
        Map<String, Long> nextArrivals = new HashMap<>();
        for (int i = counted.size() - 1; i >= 0; i--) {
            Request request = counted.get(i);
            long next = nextArrivals.getOrDefault(request.node(), request.endNanos());
            long nanos = part.periods()
                    .overlapNanos(request.arrivedNanos(), Math.min(next, request.endNanos() + REST_NANOS_MAX));
            double rate = rates.getOrDefault(request.node(), 0.0);
            if (isBad(request)) thousandths[i] = Math.round(1000 * rate * Math.min(nanos / 1e9, size / usualRate));
            nextArrivals.put(request.node(), request.arrivedNanos());
        }
        Span estimated = worst(counted, size, i -> thousandths[i]);
        double requests = estimated.sum() / 1000.0;
        int bad = bad(estimated).size();
        return requests - bad > DEVIATIONS * Math.sqrt(bad)
                && exceeds(
                        requests,
                        Math.clamp(
                                usualRate * part.periods().nanos() / 1e9,
                                estimated.requests().size(),
                                size));
    }

    private static Map<String, Double> ratesOfNodes(Tally part) {
        return part.arrivals().stream()
                .collect(Collectors.groupingBy(
                        Request::node,
                        HashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), part::perSecond)));
    }

    private List<Request> bad(Span window) {
        return window.requests().stream().filter(this::isBad).toList();
    }

    private WindowFinding finding(Verdict verdict, Span window, Tally part, String doubt) {
        List<Request> bad = bad(window);
        double measured = (double) bad.size() / window.requests().size();
        String text = bad.size() + " of " + Quantity.of(window.requests().size(), limit.scope().noun) + " ("
                + digits(100 * measured) + "%) "
                + (isOfErrors ? "failed" : "waited too long")
                + place(
                        window.requests().getFirst().arrivedNanos(),
                        part,
                        isOfErrors ? digits(100 * share) + "%" : millis(mostNanos));
        return new WindowFinding(verdict, text, doubt, measured);
    }

    /** Returns why these bad requests need not be the store's. */
    private String cause(List<Request> requests, Tally part) {
        if (requests.stream().anyMatch(Request::isTurnedAway)) return NO_FREE_CLIENT;
        if (!isOfErrors && requests.stream().anyMatch(request -> request.latencyNanos() <= mostNanos)) {
            return "too many requests timed out before that time";
        }
        Periods waits = Periods.of(requests.stream()
                .map(request -> new Interval(request.arrivedNanos(), request.endNanos() + 1))
                .toList());
        return interference
                .causeIn(waits)
                .orElse(
                        waits.contains(part.nextFaultNanos())
                                ? "the next fault began while they waited"
                                : waits.minus(interference.busy()).nanos() < waits.nanos()
                                        ? Interference.BUSY
                                        : NO_FREE_CLIENT);
    }
}
