package io.minos.scenarios.sweep;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.measure.assertion.AssertionCheck;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.text.SweepTally;
import io.minos.scenarios.scenario.ScenarioCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a sweep adds to the result of the run that stands for it. The run's history does not show any of it. */
public final class SweepCheck {
    public static final String NAME = SweepTally.CHECK;
    /** The name of a whole sweep in {@code junit.xml}. */
    static final String TEST = "recovery from crash states";

    /** The load ends at the crash and does not resume, so only the recorded run can satisfy these checks. */
    private static final List<String> OF_LOAD =
            List.of(new EnoughEvidence().name(), new FaultsEffective().name(), new AssertionCheck().name());

    private static final String NO_LOAD =
            "no load follows the crash of a sweep, so its recorded run was checked instead";

    private SweepCheck() {}

    /** Returns a new judgement of a run's history with what a sweep has added to the run's stored result. */
    public static Judgement restore(Path run, Judgement rechecked) throws IOException {
        Judgement stored;
        try {
            stored = JudgementFile.read(run.resolve(Reports.RESULT));
        } catch (HarnessFailure missingOrDamaged) {
            Path scenario = run.resolve(ScenarioCopy.FILE);
            boolean sweeps =
                    Files.exists(scenario) && Files.readString(scenario).contains("\n" + NAME + ": ");
            return sweeps ? add(rechecked, Verdict.UNKNOWN, "the sweep's result is lost; repeat the run") : rechecked;
        }
        Judgement judgement = stored.skipped().stream()
                        .anyMatch(check -> OF_LOAD.contains(check.check()) && NO_LOAD.equals(check.reason()))
                ? withoutLoad(rechecked)
                : rechecked;
        return stored.checks().stream()
                .filter(check -> NAME.equals(check.check()))
                .findFirst()
                .map(check -> add(judgement, check))
                .orElse(judgement);
    }

    static boolean lacksLoad(CheckResult check) {
        return check.verdict() == Verdict.UNKNOWN && OF_LOAD.contains(check.check());
    }

    /** Skips the checks of the load in an INVALID state, which would else be undecided once a baseline accepts it. */
    static Judgement withoutLoad(Judgement state) {
        if (state.verdict() != Verdict.INVALID) {
            return state;
        }
        List<SkippedCheck> skipped = Stream.concat(
                        state.skipped().stream(),
                        state.checks().stream()
                                .filter(SweepCheck::lacksLoad)
                                .map(check -> new SkippedCheck(check.check(), NO_LOAD)))
                .toList();
        return changed(
                state,
                state.verdict(),
                state.reason(),
                state.checks().stream().filter(check -> !lacksLoad(check)).toList(),
                skipped);
    }

    static Judgement add(Judgement run, Verdict verdict, String reason) {
        return add(run, verdict, reason, SweepTally.NONE, List.of());
    }

    /** @param toConfirm the exits and hangs of its states that may be bugs */
    static Judgement add(Judgement run, Verdict verdict, String reason, SweepTally states, List<String> toConfirm) {
        Map<String, Object> facts = states.facts();
        if (!toConfirm.isEmpty()) facts.put(CheckResult.TO_CONFIRM, List.copyOf(toConfirm));
        return add(
                run,
                new CheckResult(
                        NAME,
                        "The cluster recovers from every state that a crash can leave.",
                        verdict,
                        reason,
                        List.of(),
                        0,
                        facts,
                        0));
    }

    private static Judgement add(Judgement run, CheckResult sweep) {
        Verdict verdict = run.verdict().and(sweep.verdict());
        return changed(
                run,
                verdict,
                verdict == run.verdict() ? run.reason() : sweep.reason(),
                Stream.concat(run.checks().stream(), Stream.of(sweep)).toList(),
                run.skipped());
    }

    private static Judgement changed(
            Judgement run, Verdict verdict, String reason, List<CheckResult> checks, List<SkippedCheck> skipped) {
        return new Judgement(
                run.formatVersion(),
                verdict,
                reason,
                run.run(),
                checks,
                run.faults(),
                run.availability(),
                run.counts(),
                run.performance(),
                run.experiment(),
                skipped,
                run.coverage());
    }
}
