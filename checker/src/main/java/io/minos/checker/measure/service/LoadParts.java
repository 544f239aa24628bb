package io.minos.checker.measure.service;

import io.minos.checker.history.Sorted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the load into the steady state, the faults, and the calms that follow their heals. */
final class LoadParts {
    /** A request that the next fault overtakes sooner than this belongs to that fault alone. */
    private static final long OVERTAKEN_NANOS = 100_000_000;

    private static final double REFUSAL_WINDOW_SECONDS = 2;
    /** Every window of the load is a new chance, so this margin is wider than that of a single count. */
    private static final int REFUSAL_DEVIATIONS = 4;

    private final Periods load;
    private final FaultTimes faults;
    /** The requests of the load that have ended, in the order of their arrivals. */
    private final List<Request> arrivals;

    private final List<Request> successes;
    private final long longestWaitNanos;
    private final Tally steady;

    LoadParts(Curve all, List<Request> turnedAway, FaultTimes faults) {
        this.faults = faults;
        load = all.load();
        successes = all.requests().stream().filter(Request::succeeded).toList();
        arrivals = Stream.concat(all.requests().stream(), turnedAway.stream())
                .filter(request -> request.result() != Request.Result.OPEN && load.contains(request.arrivedNanos()))
                .sorted(Comparator.comparingLong(Request::arrivedNanos)
                        .thenComparingLong(request -> request.operation().index()))
                .collect(Collectors.toCollection(ArrayList::new));
        longestWaitNanos =
                arrivals.stream().mapToLong(Request::latencyNanos).max().orElse(0);
        long first = faults.isEmpty() ? -Periods.NEVER : faults.firstInjectionNanos();
        List<Request> settled = settled(
                arrivals.stream().filter(request -> request.endNanos() < first).toList());
        steady = tally("", settled.isEmpty() ? first : settled.getFirst().arrivedNanos(), first, settled, first);
        countExcessRefusalsAsErrors(first);
    }

    /**
     * Leaves out the warm-up, by the marginal standard error rule (White, 1997): the rest is the part whose mean
     * latency has the smallest standard error. At least a quarter of the requests remains.
     */
    private static List<Request> settled(List<Request> requests) {
        int start = 0;
        double least = Double.MAX_VALUE;
        double mean = 0;
        double squares = 0;
        for (int rest = 1; rest <= requests.size(); rest++) {
            long latency = requests.get(requests.size() - rest).latencyNanos();
            double deviation = latency - mean;
            mean += deviation / rest;
            squares += deviation * (latency - mean);
            if (rest >= LimitTrial.REQUESTS_MIN && 4L * rest >= requests.size() && squares / rest / rest <= least) {
                least = squares / rest / rest;
                start = requests.size() - rest;
            }
        }
        return requests.subList(start, requests.size());
    }

    /** A window may have the steady state's share of refusals, and what chance adds to that. The others are errors. */
    private void countExcessRefusalsAsErrors(long fromNanos) {
        int size = Math.max(LimitTrial.REQUESTS_MIN, (int)
                Math.round(REFUSAL_WINDOW_SECONDS * steady.perSecond(steady.arrivals())));
        // One request more, and refused, keeps a share that the steady state was too short to show.
        double sample = steady.arrivals().size() + 1.0;
        double expected =
                size * (steady.arrivals().stream().filter(Request::isRefusal).count() + 1) / sample;
        double allowed = expected + REFUSAL_DEVIATIONS * Math.sqrt(expected * (1 + size / sample));
        int refusals = 0;
        for (int i = 0; i < arrivals.size(); i++) {
            if (i >= size && arrivals.get(i - size).isRefusal()) refusals--;
            Request request = arrivals.get(i);
            if (request.isRefusal() && request.endNanos() >= fromNanos && refusals + 1 > allowed) {
                arrivals.set(i, request.asError());
            } else if (request.isRefusal()) {
                refusals++;
            }
        }
    }

    /** Returns the settled load before the first fault. A run without faults has none. */
    Tally steady() {
        return steady;
    }

    Tally whole() {
        return open("during the load", -Periods.NEVER, Periods.NEVER);
    }

    /** Returns the load from the first fault to the last heal, or all of it in a run without faults. */
    Tally during() {
        return faults.isEmpty()
                ? whole()
                : open("during the faults", faults.firstInjectionNanos(), faults.lastHealNanos());
    }

    /** Returns the load from some time after the last heal on. */
    Tally after(long withinNanos) {
        return calm(since(withinNanos) + "the last heal", faults.lastHealNanos() + withinNanos, Periods.NEVER);
    }

    /** Returns each fault, and each calm between two faults. */
    List<Tally> eachFault() {
        if (faults.isEmpty()) return List.of(whole());
        return Stream.concat(
                        faults.all().stream()
                                .map(fault -> open(
                                        "during " + fault.describe(),
                                        fault.injectedNanos(),
                                        FaultTimes.healNanos(fault))),
                        eachHeal(0).stream().filter(calm -> calm.nextFaultNanos() < Periods.NEVER))
                .toList();
    }

    /** Returns each calm, from some time after its heal on. */
    List<Tally> eachHeal(long withinNanos) {
        return faults.calms().intervals().stream()
                .map(calm -> calm(
                        since(withinNanos) + "the heal of "
                                + faults.lastHealedBy(calm.fromNanos())
                                        .orElseThrow()
                                        .describe(),
                        calm.fromNanos() + withinNanos,
                        calm.toNanos()))
                .toList();
    }

    private static String since(long withinNanos) {
        return withinNanos == 0 ? "after " : "more than " + LimitTrial.millis(withinNanos) + " after ";
    }

    /** Returns the requests that arrived between two instants, without those that a fault overtook at the second. */
    Tally calm(String when, long fromNanos, long toNanos) {
        List<Request> own = Sorted.between(fromNanos, toNanos, arrivals, Request::arrivedNanos).stream()
                .filter(request -> request.endNanos() < toNanos || request.arrivedNanos() <= toNanos - OVERTAKEN_NANOS)
                .toList();
        return tally(when, fromNanos, toNanos, own, toNanos);
    }

    /** Returns the requests that were open at some time between two instants. */
    private Tally open(String when, long fromNanos, long toNanos) {
        List<Request> own =
                Sorted.between(fromNanos - longestWaitNanos, toNanos, arrivals, Request::arrivedNanos).stream()
                        .filter(request -> request.endNanos() >= fromNanos)
                        .toList();
        return tally(when, fromNanos, toNanos, own, Periods.NEVER);
    }

    private Tally tally(String when, long fromNanos, long toNanos, List<Request> own, long nextFaultNanos) {
        Periods periods = load.within(fromNanos, toNanos);
        return new Tally(
                when,
                periods,
                own,
                Sorted.between(fromNanos, toNanos, successes, Request::endNanos).stream()
                        .filter(success -> periods.contains(success.endNanos()))
                        .toList(),
                nextFaultNanos);
    }
}
