package io.minos.client.coverage;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.client.Endpoint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Counts the requests of one run's clients, for its {@link ApiCoverage}. It has no clock and no randomness, and its
 * memory does not grow with the run. Thread-safe.
 *
 * <p>A fault is in force from its {@code fault-inject} event to its {@code fault-healed} event, and counts only if
 * that says that it took effect.
 */
public final class RequestCounter {
    private static final List<String> ROWS = ApiSchema.ETCD.names();

    private Counts total = new Counts();
    private final Map<String, Counts> byKind = new TreeMap<>();
    private final Map<String, Fault> inForce = new LinkedHashMap<>();
    /** The oldest fault of each kind that is in force, so that no request counts twice for a kind. */
    private List<Fault> counting = List.of();

    /** Returns the same endpoint, with all its requests counted. It belongs directly around the transport. */
    public Endpoint counting(Endpoint transport) {
        return new CountedEndpoint(transport, this);
    }

    /** Takes each event of the history as it is recorded, to know which faults are in force. */
    public void observe(Event event) {
        if (event.f().equals(F.FAULT_INJECT) || event.f().equals(F.FAULT_HEALED)) {
            JsonNode value = event.value();
            if (value != null) {
                observeFault(event.f().equals(F.FAULT_INJECT), value);
            }
        }
    }

    private synchronized void observeFault(boolean injected, JsonNode value) {
        String id = value.path("id").asText();
        if (injected) {
            inForce.put(id, new Fault(value.path("kind").asText()));
        } else if (inForce.containsKey(id)) {
            Fault fault = inForce.remove(id);
            fault.healed = true;
            if (value.path("effective").asBoolean()) {
                fault.counts =
                        byKind.computeIfAbsent(fault.kind, kind -> new Counts()).add(fault.counts);
            }
        }
        Set<String> kinds = new HashSet<>();
        counting = new ArrayList<>(inForce.values());
        counting.removeIf(fault -> !kinds.add(fault.kind));
    }

    /** Forgets the requests that started the cluster: they are not in the history, so no check sees them. */
    public synchronized void reset() {
        total = new Counts();
    }

    /** Counts a request that has these rows as sent. */
    synchronized Request sent(BitSet rows) {
        Request request = new Request(rows, total, counting);
        request.countSent(1);
        return request;
    }

    /** Returns the table as it is now. */
    public synchronized ApiCoverage coverage() {
        Map<String, ApiCoverage.Row> counted = new HashMap<>();
        for (int row = 0; row < ROWS.size(); row++) {
            if (total.sent[row] > 0) {
                counted.put(
                        ROWS.get(row),
                        new ApiCoverage.Row(
                                total.sent[row],
                                total.answered[row],
                                underFaults(row, counts -> counts.sent),
                                underFaults(row, counts -> counts.answered),
                                ""));
            }
        }
        Map<String, ApiCoverage.Row> rows = new LinkedHashMap<>();
        for (String name : CoverageRows.names()) {
            rows.put(
                    name,
                    counted.containsKey(name)
                            ? counted.get(name)
                            : new ApiCoverage.Row(0, 0, Map.of(), Map.of(), CoverageRows.reason(name)));
        }
        return new ApiCoverage(rows);
    }

    private Map<String, Long> underFaults(int row, Function<Counts, long[]> column) {
        Map<String, Long> under = new TreeMap<>();
        byKind.forEach((kind, counts) -> under.put(kind, column.apply(counts)[row]));
        under.values().removeIf(count -> count == 0);
        return under;
    }

    /** Writes the table into the history. */
    public void recordIn(Recorder recorder) {
        recorder.record(
                Event.RUNNER, null, Event.Type.INFO, F.COVERAGE, coverage().toEventValue(), null, null);
    }

    /** A request that has been counted as sent. */
    final class Request {
        private final BitSet rows;
        private final Counts counts;
        private final List<Fault> faults;

        private Request(BitSet rows, Counts counts, List<Fault> faults) {
            this.rows = rows;
            this.counts = counts;
            this.faults = faults;
        }

        private void countSent(int times) {
            increment(counts.sent, rows, times);
            for (Fault fault : faults) {
                increment(fault.counts.sent, rows, times);
            }
        }

        /** Takes the count back: no byte of the request has left. */
        void neverLeft() {
            synchronized (RequestCounter.this) {
                countSent(-1);
            }
        }

        /** Counts all of it as answered. */
        void answered() {
            answered(rows);
        }

        /** Counts these of its rows as answered. */
        void answered(BitSet executed) {
            synchronized (RequestCounter.this) {
                increment(counts.answered, executed, 1);
                for (Fault fault : faults) {
                    if (!fault.healed) {
                        increment(fault.counts.answered, executed, 1);
                    }
                }
            }
        }
    }

    private static void increment(long[] column, BitSet rows, int by) {
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            column[row] += by;
        }
    }

    private static final class Fault {
        private final String kind;
        /** Its own until it is healed; then, if it took effect, those of its kind. */
        private Counts counts = new Counts();

        private boolean healed;

        Fault(String kind) {
            this.kind = kind;
        }
    }

    private static final class Counts {
        private final long[] sent = new long[ROWS.size()];
        private final long[] answered = new long[ROWS.size()];

        Counts add(Counts other) {
            for (int row = 0; row < sent.length; row++) {
                sent[row] += other.sent[row];
                answered[row] += other.answered[row];
            }
            return this;
        }
    }
}
