package io.minos.checker.measure.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.F;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the answers that each workload has had in some period. The check and the running load both go by it. */
public final class WorkloadAnswers {
    /** The field of the run event with the kinds of workload that go on until they have answers after the faults. */
    static final String AWAITED = "awaitedWorkloads";

    private static final Set<String> WITH_OWN_CLIENTS = Set.of("sessions", F.WATCH);

    private static final class Counts {
        long writes;
        long reads;
        long unansweredReads;
    }

    private final JsonNode run;
    private final Map<String, Counts> byKind = new TreeMap<>();
    private boolean lacksWatch;

    WorkloadAnswers(JsonNode run) {
        this.run = run;
        run.path(AWAITED).forEach(kind -> byKind.put(kind.asText(), new Counts()));
        lacksWatch = byKind.remove(F.WATCH) != null;
    }

    /**
     * States in a run event which of these workloads must have answers: those that write or watch throughout the load.
     * Test commands have a check of their own.
     */
    public static void await(List<WorkloadDefinition> workloads, ObjectNode run) {
        workloads.stream()
                .filter(workload -> workload.share() > 0 || WITH_OWN_CLIENTS.contains(workload.kind()))
                .map(WorkloadDefinition::kind)
                .filter(kind -> !kind.equals(F.TEST_COMMANDS))
                .forEach(kind -> run.withArray(AWAITED).add(kind));
    }

    /** Returns whether the run has undertaken to get evidence for each workload. Older runs have not. */
    public static boolean areAwaited(JsonNode run) {
        return run.has(AWAITED);
    }

    /** Counts a response, or else a request that has ended without one. */
    void add(Action action, boolean answered) {
        Counts counts = byKind.get(LoadRequests.workload(action, run));
        if (counts == null) return;
        Effects effects = action.effects();
        if (effects.blocks()) return;
        if (answered && effects.isWrite()) counts.writes++;
        if (answered && effects.reads()) counts.reads++;
        if (!answered && effects.reads()) counts.unansweredReads++;
    }

    void addWatchResponse() {
        lacksWatch = false;
    }

    /** Returns a clause for each workload that lacks answers, by its kind. */
    Map<String, String> lacks() {
        Map<String, String> lacks = new TreeMap<>();
        byKind.forEach((kind, counts) -> {
            if (counts.writes == 0) {
                lacks.put(kind, "no write of the workload " + kind + " succeeded");
            } else if (counts.reads == 0 && counts.unansweredReads > 0) {
                lacks.put(kind, "no read of the workload " + kind + " was answered");
            }
        });
        if (lacksWatch) lacks.put(F.WATCH, "no watch had a response");
        return lacks;
    }

    Set<String> withoutReads() {
        return byKind.entrySet().stream()
                .filter(kind -> kind.getValue().reads == 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the least number of answered reads or writes that any workload has. */
    long fewest() {
        return byKind.values().stream()
                .mapToLong(counts -> Math.min(counts.reads, counts.writes))
                .min()
                .orElse(0);
    }
}
