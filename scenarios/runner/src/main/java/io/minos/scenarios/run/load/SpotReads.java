package io.minos.scenarios.run.load;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * Reads the objects that were written last through a node that has just resumed, restarted or been elected. A stale or
 * diverged state may last only until the node's next message or snapshot, and the load seldom asks in time.
 */
final class SpotReads<C> {
    /** Each of these shows all earlier writes of its object. */
    private static final Set<String> OF_WHOLE_OBJECTS = Set.of(F.MEMBERS, F.COUNTER_READ, F.BALANCES);

    private static final long FIRST_REST_NANOS = Duration.ofMillis(30).toNanos();
    private static final int FAILURES_MAX = 5;

    /** The reads that one node has yet to answer, one after the other. */
    private record Visit(int node, List<Operation> reads, int failures, long dueNanos) {}

    private final List<String> registers;
    /** By their names in the history. The read of a register comes first. */
    private final Map<String, Operation> latest = new TreeMap<>(Comparator.reverseOrder());

    private final Map<Integer, Visit> waiting = new TreeMap<>();
    private final Map<C, Visit> underWay = new LinkedHashMap<>();

    SpotReads(Scenario scenario) {
        registers = scenario.workloads(RegisterWorkload.class)
                .map(RegisterWorkload::prefix)
                .toList();
    }

    /** Notes a successful operation of the workloads. */
    void observe(Operation request, Action response) {
        if (OF_WHOLE_OBJECTS.contains(request.f())) {
            latest.put(request.f(), request);
        } else if (response instanceof Action.OfKey one
                && registers.stream().anyMatch(one.key()::startsWith)
                && !response.readOnly()
                && !(response instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded()))) {
            latest.put(F.READ, Operation.request(new Action.Read(one.key())));
        }
    }

    /** Begins anew at this node, whether or not an earlier read still hangs there. */
    void begin(int node, long nowNanos) {
        underWay.values().removeIf(visit -> visit.node() == node);
        goOn(new Visit(node, List.copyOf(latest.values()), 0, nowNanos));
    }

    private void goOn(Visit visit) {
        if (!visit.reads().isEmpty() && visit.failures() < FAILURES_MAX) waiting.put(visit.node(), visit);
    }

    /** @param take removes an idle client of a node from the load, if there is one */
    Optional<LoadPlan.Order<C>> next(long nowNanos, IntFunction<Optional<C>> take) {
        for (Visit visit : waiting.values()) {
            Optional<C> client = nowNanos < visit.dueNanos() ? Optional.empty() : take.apply(visit.node());
            if (client.isPresent()) {
                waiting.remove(visit.node());
                underWay.put(client.get(), visit);
                return Optional.of(
                        new LoadPlan.Order<>(client.get(), visit.reads().get(0)));
            }
        }
        return Optional.empty();
    }

    void ended(C client, boolean ok, long nowNanos) {
        Visit visit = underWay.remove(client);
        if (visit == null) return;
        List<Operation> reads = visit.reads();
        goOn(
                ok
                        ? new Visit(visit.node(), reads.subList(1, reads.size()), visit.failures(), nowNanos)
                        : new Visit(
                                visit.node(),
                                reads,
                                visit.failures() + 1,
                                nowNanos + (FIRST_REST_NANOS << visit.failures())));
    }
}
