package io.minos.checker.judge.levels;

import io.minos.checker.check.Check;
import io.minos.checker.history.History;
import io.minos.checker.history.imported.TxnFile;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.verdict.CheckResult;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Judges a {@link TxnFile}. The transactions of its anomalies are read once more, so that they can be drawn. */
public final class TxnFileJudge {
    private record Found(String name, CheckResult result) implements Check {
        @Override
        public CheckResult check(History history, Budget budget) {
            return result;
        }
    }

    private TxnFileJudge() {}

    public static CheckResult judge(TxnFile file, ModelSpec spec, Judge judge) throws IOException {
        var check = new TxnsCheck(spec.model(), file.txns(), file.finalReads(), file.namesNodes(), spec.consistency());
        CheckResult result =
                judge.judge(History.of(List.of()), List.of(check)).checks().get(0);
        if (result.anomalies().isEmpty()) return result;
        Set<Long> shown = new HashSet<>();
        result.anomalies().forEach(anomaly -> shown.addAll(anomaly.operations()));
        return file.excerpt(shown)
                .map(excerpt -> judge.judge(excerpt, List.of(new Found(spec.model(), result)))
                        .checks()
                        .get(0)
                        .in(result.millis()))
                .orElse(result);
    }
}
