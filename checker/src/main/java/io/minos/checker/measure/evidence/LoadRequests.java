package io.minos.checker.measure.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Holds the requests of the workloads, without those that Minos sends for its own purposes, grouped by workload. */
record LoadRequests(List<Operation> all, Map<String, List<Operation>> byWorkload) {
    private static final Set<String> OWN_PHASES = Set.of("setup", "majority", "idle", "recovery", "final", "done");

    static LoadRequests of(History history) {
        List<Event> phases = history.notes(F.PHASE);
        boolean hasProbes = RunOrigin.of(history) != RunOrigin.FOREIGN;
        JsonNode planned = history.run().path(EnoughEvidence.WORKLOADS);
        LoadRequests load = new LoadRequests(new ArrayList<>(), new TreeMap<>());
        planned.forEach(kind -> load.byWorkload.put(kind.asText(), new ArrayList<>()));
        load.byWorkload.remove(F.TEST_COMMANDS); // Their own check has their evidence.
        load.byWorkload.remove(F.BALLAST); // It is written before the load.
        int entered = 0;
        boolean own = false;
        for (Operation operation : history.operations()) {
            for (; entered < phases.size() && phases.get(entered).index() < operation.index(); entered++) {
                own = beginsOwnPhase(phases.get(entered));
            }
            String key = operation.action().firstKey();
            boolean maintenance =
                    operation.action() instanceof Action.Compact || operation.action() instanceof Action.Other;
            if (own || maintenance || !operation.ofLoad() || hasProbes && key.startsWith(Anomaly.PROBE_PREFIX)) {
                continue;
            }
            load.all.add(operation);
            String workload = workload(operation.action(), history.run());
            if (load.byWorkload.containsKey(workload)) {
                load.byWorkload.get(workload).add(operation);
            }
        }
        return load;
    }

    static boolean beginsOwnPhase(Event note) {
        JsonNode phase = note.value();
        return phase != null && OWN_PHASES.contains(phase.path("name").asText());
    }

    /** Returns the kind of the planned workload whose keys the action names; empty if there is none. */
    static String workload(Action action, JsonNode run) {
        String key = action.firstKey();
        return run.path(EnoughEvidence.WORKLOADS)
                .path(action instanceof ApiCall ? key : ForeignWrites.area(key))
                .asText();
    }

    /** Returns whether the operation was answered and changed a key. A failed comparison is answered, and changes nothing. */
    static boolean wrote(Operation operation) {
        return operation.ok() && operation.effects().isWrite();
    }

    /** Returns whether the operation was answered and shows the state of a key. */
    static boolean read(Operation operation) {
        return operation.ok() && operation.effects().reads();
    }
}
