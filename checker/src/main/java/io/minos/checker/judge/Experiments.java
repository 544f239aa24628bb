package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.measure.service.BlastRadii;
import io.minos.checker.measure.service.ServiceSummary;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Abort;
import io.minos.checker.verdict.Experiment.Driver;
import io.minos.checker.verdict.Experiment.Hypothesis;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a history tells of the experiment that it was. */
record Experiments(History history) {
    private static final String FAULTS_CHECK = new FaultsEffective().name();

    /**
     * @param verdict of the run
     * @param reason why it is that one
     */
    Experiment of(Verdict verdict, String reason, List<CheckResult> results) {
        String hypothesis = history.run().path(Judge.HYPOTHESIS).asText();
        boolean limited = new AvailabilityCheck().concerns(history);
        Hypothesis stated = hypothesis.isEmpty()
                ? null
                : unlessDegraded(limited ? byLimits(hypothesis, results) : new Hypothesis(hypothesis, verdict, reason));
        return new Experiment(stated, abort(), BlastRadii.of(history).orElse(null), driver());
    }

    /** Minos cannot read a hypothesis. Only limits on the time after the faults say that it allows a degraded store. */
    private Hypothesis unlessDegraded(Hypothesis stated) {
        if (stated.outcome() != Verdict.VALID || !ServiceSummary.of(history).isDegradedWithoutLimit()) return stated;
        return new Hypothesis(
                stated.text(),
                Verdict.UNKNOWN,
                "the service stayed degraded after the last heal, and the scenario has no limits.after to judge that");
    }

    /** Limits that held say nothing of faults that were not there, and do not outweigh a user's probe. */
    private Hypothesis byLimits(String text, List<CheckResult> results) {
        for (String check : List.of(AvailabilityCheck.NAME, F.TEST_COMMANDS, FAULTS_CHECK)) {
            for (CheckResult result : results) {
                if (result.check().equals(check) && result.verdict() != Verdict.VALID) {
                    return new Hypothesis(text, result.verdict(), result.reason());
                }
            }
        }
        Abort abort = abort();
        if (abort != null) return new Hypothesis(text, Verdict.UNKNOWN, abort.sentence());
        return results.stream()
                .filter(result -> result.check().equals(AvailabilityCheck.NAME))
                .findFirst()
                .map(result -> new Hypothesis(text, Verdict.VALID, result.reason()))
                .orElse(new Hypothesis(text, Verdict.UNKNOWN, "its limits were not checked"));
    }

    @Nullable
    Abort abort() {
        for (Event event : history.notes(F.ABORT)) {
            if (event.value() != null) {
                return new Abort(event.timeNanos(), event.value().path("reason").asText());
            }
        }
        return null;
    }

    private @Nullable Driver driver() {
        for (Event event : history.notes(F.RATE)) {
            JsonNode value = event.value();
            if (value != null && value.has("waiting")) {
                return new Driver(
                        history.run().path("rate").asDouble(),
                        value.path("reached").asDouble(),
                        value.path("waiting").asDouble(),
                        value.path("resting").asDouble(),
                        value.path("processors").asDouble(),
                        value.path("ofProcessors").asInt(),
                        value.path("machine").asDouble());
            }
        }
        return null;
    }
}
