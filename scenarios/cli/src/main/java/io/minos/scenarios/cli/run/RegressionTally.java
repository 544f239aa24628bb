package io.minos.scenarios.cli.run;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.shrink.RepeatRate;
import io.minos.scenarios.shrink.regression.Repeats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares the runs of a shrunk scenario with the repeat rate that its file states. */
final class RegressionTally {
    private final String source;
    private final RepeatRate before;
    private final List<Verdict> verdicts = new ArrayList<>();

    private RegressionTally(String source, RepeatRate before) {
        this.source = source;
        this.before = before;
    }

    /** Returns nothing if the scenario states no rate. */
    static Optional<RegressionTally> of(String source) {
        return ScenarioFile.repeatRate(source, Catalogue.text(source), RepeatRate::new)
                .map(rate -> new RegressionTally(source, rate));
    }

    PlannedRun counting(PlannedRun run) {
        return run.performedAs(run.name(), (directory, terminal) -> {
            Judgement judgement = run.perform(directory, terminal);
            verdicts.add(judgement.verdict());
            return judgement;
        });
    }

    /** A run that is UNKNOWN shows neither the bug nor its absence. */
    Optional<String> sentence() {
        int failed = Collections.frequency(verdicts, Verdict.INVALID);
        var now = new RepeatRate(failed, failed + Collections.frequency(verdicts, Verdict.VALID));
        return now.runs() == 0 ? Optional.empty() : Optional.of(source + " " + Repeats.comparison(before, now));
    }
}
