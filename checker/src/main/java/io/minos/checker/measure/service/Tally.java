package io.minos.checker.measure.service;

import io.minos.checker.verdict.Distribution;
import io.minos.checker.verdict.ServiceLevels;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A part of the load, such as the time of one fault.
 *
 * @param when names the part in a sentence, such as "during f1 (kill of n1)"
 * @param arrivals the requests of the part that have ended, in the order of their arrivals
 * @param successes the successes that ended in the periods, in that order
 * @param nextFaultNanos when a fault began that the part does not answer for
 */
record Tally(String when, Periods periods, List<Request> arrivals, List<Request> successes, long nextFaultNanos) {

    Tally only(ServiceLimit.Scope scope) {
        return new Tally(
                when,
                periods,
                arrivals.stream().filter(scope::includes).toList(),
                successes.stream().filter(scope::includes).toList(),
                nextFaultNanos);
    }

    List<Request> errors() {
        return arrivals.stream().filter(Request::isError).toList();
    }

    double errorShare() {
        return (double) errors().size() / Math.max(1, arrivals.size());
    }

    double perSecond(List<Request> requests) {
        return requests.size() * 1e9 / Math.max(1, periods.nanos());
    }

    /**
     * Returns percentiles by nearest rank, which are 0 without requests. Errors count only where they raise one,
     * because quick errors would make a broken store look fast.
     */
    long[] latencyNanos(double... ranks) {
        long[] answered = sortedLatencies(Request::hasLatency);
        long[] sent = sortedLatencies(request -> !request.isTurnedAway());
        return Arrays.stream(ranks)
                .mapToLong(rank -> Math.max(Distribution.rank(answered, rank), Distribution.rank(sent, rank)))
                .toArray();
    }

    /** Returns null if the part has no requests. */
    ServiceLevels.@Nullable Period figures() {
        if (arrivals.isEmpty()) return null;
        long[] latencies = latencyNanos(0.5, 0.99);
        List<Request> errors = errors();
        return new ServiceLevels.Period(
                periods.nanos(),
                arrivals.size(),
                errors.size(),
                successes.size(),
                successes(Request.Kind.READ),
                successes(Request.Kind.WRITE),
                latencies[0],
                latencies[1],
                counts(errors, Tally::errorName),
                counts(errors, Request::node));
    }

    private long[] sortedLatencies(Predicate<Request> counts) {
        return arrivals.stream()
                .filter(counts)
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
