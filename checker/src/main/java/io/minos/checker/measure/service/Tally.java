package io.minos.checker.measure.service;

import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.ServiceLevels;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a curve that lies in some periods.
 *
 * @param arrivals the requests that arrived in the periods and have ended, whenever that was
 * @param successes the successes that ended in the periods
 */
record Tally(Periods periods, List<Request> arrivals, List<Request> successes) {

    static Tally of(ServiceCurves curves, Periods periods) {
        List<Request> sent = curves.all().requests();
        return new Tally(
                periods,
                Stream.concat(sent.stream(), curves.turnedAway().stream())
                        .filter(request ->
                                request.result() != Request.Result.OPEN && periods.contains(request.arrivedNanos()))
                        .toList(),
                sent.stream()
                        .filter(request -> request.succeeded() && periods.contains(request.endNanos()))
                        .toList());
    }

    List<Request> errors() {
        return arrivals.stream().filter(Request::isError).toList();
    }

    double errorShare() {
        return (double) errors().size() / Math.max(1, arrivals.size());
    }

    double successesPerSecond() {
        return successes.size() * 1e9 / Math.max(1, periods.nanos());
    }

    /** Returns the requests that count in a percentile. */
    List<Request> timed() {
        return arrivals.stream().filter(Request::hasLatency).toList();
    }

    /** Returns a percentile of the latencies by nearest rank, or 0 if there are none. */
    long latencyNanos(int permille) {
        return Distribution.rank(sortedLatencies(), permille / 1000.0);
    }

    ServiceLevels.Period figures() {
        long[] latencies = sortedLatencies();
        List<Request> errors = errors();
        return new ServiceLevels.Period(
                periods.nanos(),
                arrivals.size(),
                errors.size(),
                successes.size(),
                successes(Request.Kind.READ),
                successes(Request.Kind.WRITE),
                Distribution.rank(latencies, 0.5),
                Distribution.rank(latencies, 0.99),
                counts(errors, Tally::errorName),
                counts(errors, Request::node));
    }

    private long[] sortedLatencies() {
        return arrivals.stream()
                .filter(Request::hasLatency)
                .mapToLong(Request::latencyNanos)
                .sorted()
                .toArray();
    }

    private long successes(Request.Kind kind) {
        return successes.stream().filter(request -> request.kind() == kind).count();
    }

    private static String errorName(Request request) {
        String error = request.operation().error();
        return error == null ? "unnamed" : error;
    }

    private static Map<String, Long> counts(List<Request> requests, Function<Request, String> name) {
        Map<String, Long> counts =
                requests.stream().collect(Collectors.groupingBy(name, TreeMap::new, Collectors.counting()));
        counts.remove("");
        return counts;
    }
}
