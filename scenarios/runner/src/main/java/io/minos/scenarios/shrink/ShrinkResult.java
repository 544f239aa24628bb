package io.minos.scenarios.shrink;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.KnownBug;
import io.minos.reports.Reports;
import io.minos.scenarios.scenario.ScenarioCopy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What shrinking has found.
 *
 * @param repeated whether the violation showed in any run besides the original one
 * @param finished whether the search had tried all that was worth a run, and was not ended by the time limit
 * @param repeatRate of all runs of {@link #scenario}, also those that chose it and those without a verdict
 * @param runs how many runs were performed in all
 * @param knownBug what the violation looks like in {@code failingRun}
 * @param failure why the runs ended early, if Minos could not perform them
 * @param failingRun the directory of a failing run of the scenario; the original one if no other failed
 * @param cause a sentence for each kind of fault in the scenario, with the runs that tell whether it is needed; or
 *     the sentence about a result that is not confirmed
 */
public record ShrinkResult(
        Fingerprint fingerprint,
        ScenarioSize before,
        ScenarioSize after,
        boolean repeated,
        boolean finished,
        RepeatRate repeatRate,
        int runs,
        Optional<KnownBug> knownBug,
        Optional<String> failure,
        Path directory,
        Path failingRun,
        List<String> cause) {
    /** The name of the file that has the result as data. */
    public static final String FILE = "shrink.json";

    public Path scenario() {
        return directory.resolve(ScenarioCopy.FILE);
    }

    public Path report() {
        return directory.resolve(Reports.HTML);
    }

    /** Returns the draft for the store's tracker. */
    public Path issue() {
        return directory.resolve("issue.md");
    }

    /** Returns whether the scenario has failed only in runs that stopped at the first sign of the violation. */
    public boolean isUnconfirmed() {
        return !repeated && repeatRate.failed() > 0;
    }

    /** Returns whether the search or the measurement of the repeat rate was cut short, although runs were possible. */
    boolean isCutShort() {
        return failure.isEmpty()
                && (repeated
                        ? !finished || repeatRate.runs() < ShrinkSearch.MEASURED_RUNS_MIN
                        : repeatRate.runs() < ShrinkSearch.MEASURED_RUNS_MAX);
    }

    /** Returns the outcome in words, with the size and the repeat rate. */
    public String sentence() {
        String ended = failure.map(reason -> " Shrinking ended early: " + reason)
                .orElse(isCutShort() ? " The time ran out before all was tried." : "");
        if (isUnconfirmed()) {
            return "The smallest candidate has " + after.line() + ". " + String.join(" ", cause)
                    + (failure.isPresent() ? ended : "");
        } else if (repeated) {
            String rate = repeatRate.runs() == 0
                    ? "; its repeat rate was not measured."
                    : ", which failed in " + repeatRate.text() + ".";
            boolean isSmaller = !after.equals(before)
                    && (after.repeat() > 1
                            || (after.faults() <= before.faults() && after.loadMillis() <= before.loadMillis()));
            return (isSmaller ? "Shrunk to " : "It recurred with ")
                    + after.line()
                    + rate
                    + cause.stream().map(" "::concat).collect(Collectors.joining())
                    + ended;
        } else if (runs > 0) {
            return "It did not recur in " + Quantity.of(runs, "run") + "." + ended;
        }
        return "It was not repeated" + (failure.isPresent() ? "." + ended : ", since no run fitted into the time.");
    }
}
