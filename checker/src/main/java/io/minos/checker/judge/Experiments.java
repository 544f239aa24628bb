package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.RunHeader;
import io.minos.checker.internal.evidence.FaultsEffective;
import io.minos.checker.internal.liveness.AvailabilityCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Abort;
import io.minos.checker.verdict.Experiment.BlastRadius;
import io.minos.checker.verdict.Experiment.Driver;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a history tells of the experiment that it was. */
record Experiments(History history, List<FaultRecord> faults) {
    private static final String FAULTS_CHECK = new FaultsEffective().name();

    /**
     * @param verdict of the run
     * @param reason why it is that one
     */
    Experiment of(Verdict verdict, String reason, List<CheckResult> results) {
        String hypothesis = history.run().path(Judge.HYPOTHESIS).asText();
        boolean limited = !history.run().path(AvailabilityCheck.LIMITS).isEmpty();
        return new Experiment(hypothesis.isEmpty() ? null : limited ? byLimits(hypothesis, results) : new Hypothesis(hypothesis, verdict, reason), abort(), blastRadius(), driver());
    }

    /** Limits that held say nothing of faults that were not there. */
    private Hypothesis byLimits(String text, List<CheckResult> results) {
        for (String check : List.of(AvailabilityCheck.NAME, FAULTS_CHECK)) {
            for (CheckResult result : results) {
                if (result.check().equals(check) && result.verdict() != Verdict.VALID) return new Hypothesis(text, result.verdict(), result.reason());
            }
        }
        Abort abort = abort();
        if (abort != null) return new Hypothesis(text, Verdict.UNKNOWN, abort.sentence());
        List<String> measures = new ArrayList<>();
        for (CheckResult result : results) {
            if (result.check().equals(AvailabilityCheck.NAME)) {
                for (Map.Entry<String, JsonNode> limit : history.run().path(AvailabilityCheck.LIMITS).properties()) {
                    measures.add(limit.getKey() + " took " + result.facts().get(limit.getKey() + "MillisMax") + " ms at most, and may take " + limit.getValue().asText() + " ms");
                }
            }
        }
        return measures.isEmpty() ? new Hypothesis(text, Verdict.UNKNOWN, "its limits were not checked") : new Hypothesis(text, Verdict.VALID, String.join("; ", measures));
    }

    @Nullable Abort abort() {
        for (Event event : history.notes(F.ABORT)) {
            if (event.value() != null) return new Abort(event.timeNanos(), event.value().path("reason").asText());
        }
        return null;
    }

    private @Nullable BlastRadius blastRadius() {
        int most = 0;
        for (FaultRecord fault : faults) {
            Set<String> broken = new HashSet<>();
            for (FaultRecord other : faults) if (inForce(other, fault.injectedNanos())) broken.addAll(other.target());
            most = Math.max(most, broken.size());
        }
        if (most == 0) return null;
        List<Operation> load = history.operations().stream().filter(Operation::ofLoad).toList();
        long hit = load.stream().filter(operation -> faults.stream().anyMatch(fault -> inForce(fault, operation.invokedNanos()) && fault.target().contains(String.valueOf(operation.node())))).count();
        RunHeader header = EventIndex.of(history).header();
        return new BlastRadius(most, Math.max(most, header.nodes().size() + header.backends().size()), hit, load.size());
    }

    private static boolean inForce(FaultRecord fault, long nanos) {
        return fault.injectedNanos() <= nanos && (fault.healedNanos() == null || nanos < fault.healedNanos());
    }

    private @Nullable Driver driver() {
        for (Event event : history.notes(F.RATE)) {
            JsonNode value = event.value();
            if (value != null && value.has("waiting")) {
                return new Driver(history.run().path("rate").asDouble(), value.path("reached").asDouble(), value.path("waiting").asDouble(), value.path("resting").asDouble(),
                        value.path("processors").asDouble(), value.path("ofProcessors").asInt(), value.path("machine").asDouble());
            }
        }
        return null;
    }
}
