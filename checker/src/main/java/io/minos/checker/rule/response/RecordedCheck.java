package io.minos.checker.rule.response;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.function.Function;

/**
 * The check of a named model, with the rules that hold for every model. A response that no store could give is a
 * violation, a read of a failed write names that write, and a history without evidence is UNKNOWN.
 */
public final class RecordedCheck implements Check {
    private final Recording recording;
    private final boolean isSet;
    private final MalformedResponses malformed;

    /**
     * @param isSet whether the model is a set whose own check does not ask for final reads
     * @param model makes the model's own check, and throws a {@link HarnessFailure} for an operation that it cannot
     *     read
     */
    public RecordedCheck(Recording recording, boolean isSet, Function<Recording, Check> model) {
        this.recording = recording;
        this.isSet = isSet;
        this.malformed = MalformedResponses.in(recording, model);
    }

    @Override
    public String name() {
        return malformed.checkOfTheRest().name();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult result = malformed.checkOfTheRest().check(history, budget);
        if (result.verdict() == Verdict.INVALID) result = new FailedWrites(recording).namedIn(result);
        List<String> missing = MissingEvidence.in(recording, isSet);
        if (malformed.anomalies().isEmpty() && (missing.isEmpty() || result.verdict() == Verdict.INVALID)) {
            return result;
        }

        Ruling ruling = new Ruling(result.check(), result.promise(), history);
        malformed.anomalies().forEach(ruling::anomaly);
        ruling.include(result);
        missing.forEach(ruling::doubt);
        if (result.verdict() == Verdict.UNKNOWN) ruling.doubt(result.reason());
        result.facts().forEach(ruling::fact);
        return ruling.result(result.reason());
    }
}
