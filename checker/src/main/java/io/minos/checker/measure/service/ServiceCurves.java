package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.service.Periods.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What every measure of service reads, derived from a history once.
 *
 * @param all the curve of all requests, from the start of the load to the final reads
 * @param parts the same requests by fault, and those that found no free client. Those are errors to their users, but
 *     they show no outage, so {@code all} leaves them out.
 * @param drains the times after a load in which Minos only waited for the last responses
 * @param clientNodes the nodes that have clients; empty if all have
 */
record ServiceCurves(
        Curve all,
        LoadParts parts,
        Periods drains,
        Set<String> clientNodes,
        FaultTimes faults,
        Interference interference,
        Leadership leadership) {
    private static final Set<String> LOAD_PHASES = Set.of("load", "overtime", "resumed");

    static ServiceCurves of(History history) {
        return history.derived(ServiceCurves.class, ServiceCurves::derive);
    }

    private static ServiceCurves derive(History history) {
        List<Request> requests = requests(history);
        List<Interval> load = new ArrayList<>();
        List<Interval> drains = new ArrayList<>();
        requests.sort(Comparator.comparingLong(Request::arrivedNanos));
        for (Interval phase : loadPhases(history).intervals()) {
            int first = Sorted.firstNotBelow(phase.fromNanos(), requests, Request::arrivedNanos);
            int end = Sorted.firstNotBelow(phase.toNanos(), requests, Request::arrivedNanos);
            if (first == end) continue;
            long stopped = requests.get(end - 1).arrivedNanos() + 1;
            load.add(new Interval(requests.get(first).arrivedNanos(), stopped));
            if (phase.toNanos() < Periods.NEVER) drains.add(new Interval(stopped, phase.toNanos()));
        }
        long start = requests.isEmpty() ? 0 : requests.get(0).arrivedNanos();
        // Of the requests that end at one instant, the successes come last and end the outage of the others.
        requests.sort(Comparator.comparingLong(Request::endNanos).thenComparing(Request::succeeded));
        long end = requests.isEmpty() ? 0 : requests.get(requests.size() - 1).endNanos();
        List<Request> turnedAway =
                requests.stream().filter(Request::isTurnedAway).toList();
        requests.removeIf(Request::isTurnedAway);
        var all = new Curve(requests, Periods.of(load), start, end);
        var faults = new FaultTimes(EventIndex.of(history).faultsAfterAgeing().stream()
                .filter(RecordedFault::wasInjected)
                .map(RecordedFault::record)
                .toList());
        return new ServiceCurves(
                all,
                new LoadParts(all, turnedAway, faults),
                Periods.of(drains),
                history.run()
                        .path(AvailabilityCheck.CLIENT_NODES)
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.toSet()),
                faults,
                Interference.of(history),
                new Leadership(history, all));
    }

    private static List<Request> requests(History history) {
        List<Request> requests = new ArrayList<>();
        // Beside test commands alone, the gaps between Minos's few probes are no outages.
        if (RunHeader.hasOnlyTestCommands(history)) return requests;
        long begun = history.phaseIndex("load").orElse(0);
        long ended = history.phaseIndex("final").orElse(Long.MAX_VALUE);
        for (Operation operation : history.operations()) {
            if (operation.index() >= begun && operation.index() < ended && operation.ofLoad()) {
                requests.add(Request.of(operation));
            }
        }
        return requests;
    }

    /** A history that names no load phase has its load at the start. */
    private static Periods loadPhases(History history) {
        List<Interval> phases = new ArrayList<>();
        long since = history.phaseIndex("load").isPresent() ? Periods.NEVER : -Periods.NEVER;
        for (Event phase : history.notes(F.PHASE)) {
            phases.add(new Interval(since, phase.timeNanos()));
            String name =
                    phase.value() == null ? "" : phase.value().path("name").asText();
            // Minos pauses before each round of the resumed load, so a round must not merge with the one before it.
            since = LOAD_PHASES.contains(name) ? phase.timeNanos() + (name.equals("resumed") ? 1 : 0) : Periods.NEVER;
        }
        phases.add(new Interval(since, Periods.NEVER));
        return Periods.of(phases);
    }

    boolean hasSuccess() {
        return all.requests().stream().anyMatch(Request::succeeded);
    }

    /** Returns the nodes that have clients, and to which a request was sent, by name. */
    List<String> nodes() {
        return all.requests().stream()
                .map(Request::node)
                .distinct()
                .filter(node -> !node.isEmpty() && (clientNodes.isEmpty() || clientNodes.contains(node)))
                .sorted()
                .toList();
    }

    /** Returns how long an outage certainly was the store's: requests were tried, and nothing else interfered. */
    long certainNanos(Outage outage) {
        return outage.observed()
                .minus(outage.ambiguous())
                .minus(drains)
                .minus(interference.all())
                .nanos();
    }
}
