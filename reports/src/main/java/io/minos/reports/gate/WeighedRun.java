package io.minos.reports.gate;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.Violation;
import java.util.List;
import java.util.function.Predicate;

/** A run with the verdict that it has without what is waived: behind a known violation there may be an UNKNOWN. */
record WeighedRun(RecordedRun run, Verdict verdict) {
    static WeighedRun of(RecordedRun run, Predicate<Fingerprint> waived) {
        Judgement judgement = run.judgement();
        if (Violation.of(judgement).stream().anyMatch(violation -> !waived.test(violation.fingerprint()))) {
            return new WeighedRun(run, Verdict.INVALID);
        }
        boolean undecided = judgement.checks().isEmpty() || judgement.verdict() == Verdict.UNKNOWN || judgement.checks().stream().anyMatch(WeighedRun::isUnknown);
        return new WeighedRun(run, undecided ? Verdict.UNKNOWN : Verdict.VALID);
    }

    private static boolean isUnknown(CheckResult check) {
        return check.verdict() == Verdict.UNKNOWN;
    }

    boolean decided() {
        return verdict != Verdict.UNKNOWN;
    }

    /** Those that came to a verdict. */
    List<String> checks() {
        return run.judgement().checks().stream().filter(check -> !isUnknown(check) && !sawNoLog(check)).map(CheckResult::check).toList();
    }

    /** Results written before checks could be skipped call this one VALID although it read no Raft log. */
    private static boolean sawNoLog(CheckResult check) {
        return check.check().equals("raft-log") && check.verdict() == Verdict.VALID && check.facts().get("logs") instanceof Number logs && logs.longValue() == 0;
    }

    /** With the reason why it is undecided. */
    Place undecided() {
        List<CheckResult> checks = run.judgement().checks();
        return place(checks.isEmpty() ? "no check judged it" : checks.stream().filter(WeighedRun::isUnknown).findFirst()
                .map(check -> check.check() + ": " + check.reason()).orElse(run.judgement().reason()));
    }

    Place place(String says) {
        return new Place(run.directory().toString(), says);
    }
}
