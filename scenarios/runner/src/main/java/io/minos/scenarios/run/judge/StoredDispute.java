package io.minos.scenarios.run.judge;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import java.nio.file.Path;
import java.util.List;

/** Keeps a result that Knossos has contradicted, which Minos alone would replace with a pass. */
public final class StoredDispute {
    private StoredDispute() {}

    /**
     * Returns if the new judgement may replace the result in a run's or a segment's directory.
     *
     * @throws HarnessFailure if that result has a disagreement, which Knossos has neither repeated nor withdrawn
     */
    public static void requireJudgedAgain(Path directory, Judgement again) {
        List<CrossCheck> repeated = CrossCheck.in(again.checks());
        if (repeated.stream().anyMatch(each -> each.isDisputed() || each.isComplete()) || !isIn(directory)) return;
        throw new HarnessFailure("Knossos contradicted Minos in " + directory + ", so a pass needs its verdict on "
                + "every small history. "
                + (!repeated.isEmpty()
                        ? repeated.get(0).sentence()
                        : InstalledKnossos.find().isEmpty() ? InstalledKnossos.whyMissing() : "It has judged none."));
    }

    private static boolean isIn(Path directory) {
        try {
            return CrossCheck.in(JudgementFile.read(directory.resolve(Reports.RESULT))
                            .checks())
                    .stream()
                    .anyMatch(CrossCheck::isDisputed);
        } catch (HarnessFailure missingOrDamaged) {
            return false;
        }
    }
}
