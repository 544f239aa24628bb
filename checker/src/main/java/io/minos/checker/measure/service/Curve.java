package io.minos.checker.measure.service;

import io.minos.checker.history.Sorted;
import io.minos.checker.measure.service.Periods.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The requests of one kind over time, for some nodes or for all. A curve knows nothing of faults.
 *
 * @param requests in the order of their ends
 * @param load the time in which the clients were sending
 * @param startNanos the first arrival of any request of the run
 * @param endNanos the last end of any request of the run
 */
record Curve(List<Request> requests, Periods load, long startNanos, long endNanos) {

    Curve only(Predicate<Request> kind) {
        return new Curve(requests.stream().filter(kind).toList(), load, startNanos, endNanos);
    }

    Curve writes() {
        return only(request -> request.kind() == Request.Kind.WRITE);
    }

    /** Leaves out the reads that a member may answer from its own state. */
    Curve reads() {
        return only(request -> request.kind() == Request.Kind.READ
                && !request.operation().action().serializable());
    }

    /** Returns every time between two successes, and the times before the first and after the last, in order. */
    List<Outage> outages() {
        return new Sweep().outages();
    }

    /** Returns for each position the first invocation among the requests from there on, and for the end {@code NEVER}. */
    long[] firstInvocations() {
        long[] firstInvocations = new long[requests.size() + 1];
        firstInvocations[requests.size()] = Periods.NEVER;
        for (int i = requests.size() - 1; i >= 0; i--) {
            firstInvocations[i] = Math.min(requests.get(i).operation().invokedNanos(), firstInvocations[i + 1]);
        }
        return firstInvocations;
    }

    /** One pass over the requests. */
    private final class Sweep {
        private final long[] firstInvocations = firstInvocations();
        private final long[] arrivalsAfterLoad = requests.stream()
                .mapToLong(Request::arrivedNanos)
                .filter(nanos -> !load.contains(nanos))
                .sorted()
                .toArray();
        private final List<Outage> outages = new ArrayList<>();
        /** Once a probe has succeeded, only the nodes that lag are asked, so no outage begins until the next load. */
        private long probedUntil = -Periods.NEVER;

        List<Outage> outages() {
            long from = startNanos;
            int first = 0;
            for (int i = 0; i < requests.size(); i++) {
                if (i < first || !requests.get(i).succeeded()) continue;
                long to = requests.get(i).endNanos();
                add(from, to, first, i);
                from = to;
                while (first < requests.size() && requests.get(first).endNanos() <= to) {
                    Request ended = requests.get(first++);
                    if (ended.succeeded() && !load.contains(ended.arrivedNanos())) {
                        probedUntil = load.nextStart(ended.arrivedNanos());
                    }
                }
            }
            add(from, endNanos, first, requests.size());
            return outages;
        }

        /** The requests from {@code first} up to {@code success} have ended in the interval without a success. */
        private void add(long from, long to, int first, int success) {
            boolean ended = success < requests.size();
            long tried = Math.max(from, firstInvocations[first]);
            long loadEnd = load.endOfPeriodAt(from);
            if (tried >= loadEnd) {
                // The clients have stopped, and their pause is no time without service.
                if (loadEnd > from) outages.add(Outage.unobserved(from, loadEnd));
                long resumed = from < probedUntil ? probedUntil : nextArrival(from);
                long next = firstInvocations[Sorted.firstNotBelow(resumed + 1, requests, Request::endNanos)];
                if (resumed < to) {
                    outages.add(outage(resumed, to, ended, Math.clamp(next, resumed, to), first, success));
                }
            } else if (from < to) {
                outages.add(outage(from, to, ended, Math.min(tried, to), first, success));
            }
        }

        private Outage outage(long from, long to, boolean ended, long tried, int first, int success) {
            long lastError = Outage.NO_ERROR;
            for (int i = first; i < success; i++) {
                if (requests.get(i).isError()) lastError = requests.get(i).endNanos();
            }
            Interval lull = success == first
                    ? Outage.NO_LULL
                    : new Interval(requests.get(success - 1).endNanos(), Math.min(to, firstInvocations[success]));
            return new Outage(from, to, ended, tried, lull, lastError);
        }

        /** Returns when requests come again after the end of a load: as probes, or in the next load. */
        private long nextArrival(long nanos) {
            int found = Arrays.binarySearch(arrivalsAfterLoad, nanos);
            int next = found >= 0 ? found : -found - 1;
            long probe = next < arrivalsAfterLoad.length ? arrivalsAfterLoad[next] : Periods.NEVER;
            return Math.min(probe, load.nextStart(nanos));
        }
    }
}
