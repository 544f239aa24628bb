package io.minos.checker.measure.service;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The requests that clients did not send to a node while that node was serving them badly. Users would have sent
 * those requests, and would have fared no better, so a pass must not rest on their absence. The total rate does not
 * show them, because the clients of the other nodes make up for it.
 *
 * @param requests an estimate of their number
 * @param usualTotal how many requests the part would have had at the rate of the steady state
 */
record HeldBack(long requests, long usualTotal) {

    /** Lets each bad request stand for the time until the next request to its node. */
    static HeldBack of(Tally part, Tally before, Predicate<Request> isBad) {
        boolean hasSteadyState = before.arrivals().size() >= LimitTrial.REQUESTS_MIN;
        double usualTotal = Math.max(
                part.arrivals().size(),
                hasSteadyState
                        ? (double) before.arrivals().size()
                                * part.periods().nanos()
                                / before.periods().nanos()
                        : 0);
        Map<String, List<Request>> usual = byNode(before);
        Map<String, List<Request>> nodes = byNode(part);
        double requests = 0;
        for (Map.Entry<String, List<Request>> node : nodes.entrySet()) {
            double share = !hasSteadyState
                    ? 1.0 / nodes.size()
                    : (double) usual.getOrDefault(node.getKey(), List.of()).size()
                            / before.arrivals().size();
            double expected = Math.max(node.getValue().size(), share * usualTotal);
            requests += atNode(node.getValue(), expected, part.periods(), isBad);
        }
        return new HeldBack(Math.round(requests), Math.round(usualTotal));
    }

    private static double atNode(List<Request> arrivals, double expected, Periods periods, Predicate<Request> isBad) {
        long bad = 0;
        long badNanos = 0;
        for (int i = 0; i < arrivals.size(); i++) {
            Request request = arrivals.get(i);
            if (!isBad.test(request)) continue;
            bad++;
            badNanos += periods.overlapNanos(
                    request.arrivedNanos(),
                    i + 1 < arrivals.size() ? arrivals.get(i + 1).arrivedNanos() : request.endNanos());
        }
        double missing = expected * badNanos / periods.nanos() - bad;
        return missing > LimitTrial.DEVIATIONS * Math.sqrt((double) bad) ? missing : 0;
    }

    private static Map<String, List<Request>> byNode(Tally tally) {
        return tally.arrivals().stream()
                .sorted(Comparator.comparingLong(Request::arrivedNanos))
                .collect(Collectors.groupingBy(Request::node));
    }

    /** Returns the share of bad requests if those that were held back count as bad too. */
    double badShare(long bad, long counted) {
        return (double) (bad + requests) / Math.max(counted, Math.min(counted + requests, usualTotal));
    }
}
