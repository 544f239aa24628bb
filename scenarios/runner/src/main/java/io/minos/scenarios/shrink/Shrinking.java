package io.minos.scenarios.shrink;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.measure.service.ServiceLimits;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.pool.RunPool;
import io.minos.scenarios.scenario.Experiment;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Shrinks one violation of a run on real processes, and measures how often the result fails.
 *
 * <pre>{@code
 * ShrinkResult result = Shrinking.of(run, symptom).within(Duration.ofMinutes(5)).into(directory, runner);
 * }</pre>
 *
 * The directory holds a usable result from the start, and after every step. The search ends early if its thread is
 * interrupted or the JVM shuts down.
 */
public final class Shrinking {
    private static final Duration DEFAULT_BUDGET = Duration.ofMinutes(10);
    /** A cancelled run only has to kill its nodes, and judge its history. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final FailingRun original;
    private Duration budget = DEFAULT_BUDGET;
    private Consumer<String> progress = line -> {};
    private IntPredicate hasRoom = running -> false;
    private LongSupplier nanos = System::nanoTime;
    /** How long reading the original run took, which counts towards the time limit. */
    private long readingNanos;

    private Shrinking(FailingRun original, long readingNanos) {
        this.readingNanos = readingNanos;
        this.original = original;
    }

    /**
     * Shrinks the scenario that the run's directory holds.
     *
     * @throws ScenarioException if the directory has no such violation or no scenario, or its run cannot be repeated
     */
    public static Shrinking of(Path run, Symptom symptom) {
        return of(run, symptom, ScenarioFile.read(run.resolve(ScenarioCopy.FILE)));
    }

    /** As {@link #of(Path, Symptom)}, for a run whose scenario is known from elsewhere. */
    public static Shrinking of(Path run, Symptom symptom, Scenario scenario) {
        Judgement judgement = judgement(run);
        String check = symptom.fingerprint().promise();
        Scenario start = focused(
                scenario,
                judgement,
                check.equals(AvailabilityCheck.NAME),
                scenario.checks().contains(check) ? List.of(check) : scenario.checks());
        return from(() -> FailingRun.of(run, start, judgement, symptom), run + " has no violation " + symptom);
    }

    /**
     * Shrinks the scenario that the run's directory holds, as long as it has the finding with this id.
     *
     * @throws ScenarioException if the directory has no such finding or no scenario, or its run cannot be repeated
     */
    public static Shrinking ofFinding(Path run, String id) {
        return ofFinding(run, id, ScenarioFile.read(run.resolve(ScenarioCopy.FILE)));
    }

    /** As {@link #ofFinding(Path, String)}, for a run whose scenario is known from elsewhere. */
    public static Shrinking ofFinding(Path run, String id, Scenario scenario) {
        Judgement judgement = judgement(run);
        boolean isOutage = RunFindings.of(judgement).stream()
                .anyMatch(finding -> finding.id().equals(id)
                        && finding.fingerprints().get(0).startsWith(AvailabilityCheck.NAME + "/"));
        Scenario start = focused(scenario, judgement, isOutage, scenario.checks());
        return from(
                () -> FailingRun.ofFinding(run, start, judgement, id), run + " has no example of the finding " + id);
    }

    private static Shrinking from(Supplier<Optional<FailingRun>> original, String refusal) {
        long beganNanos = System.nanoTime();
        try {
            return original.get()
                    .map(run -> new Shrinking(run, System.nanoTime() - beganNanos))
                    .orElseThrow(() -> new ScenarioException(refusal));
        } catch (HarnessFailure damaged) {
            throw new ScenarioException(damaged.getMessage());
        }
    }

    /**
     * Returns the judgement of a run that can be shrunk.
     *
     * @throws ScenarioException if there is none, it is not INVALID, or Minos did not start the run's nodes
     */
    public static Judgement judgement(Path run) {
        if (LongRunReports.isLongRun(run)) {
            throw new ScenarioException(run + " is a long run; give the directory of one INVALID segment, in "
                    + run.resolve(LongRunReports.SEGMENTS));
        }
        if (!Files.isRegularFile(run.resolve(Reports.RESULT))) {
            throw new ScenarioException(run + " has no " + Reports.RESULT + "; give the directory of one run"
                    + (Files.exists(run.resolve(Reports.HISTORY)) ? ", after 'minos recheck' has checked it" : "")
                    + (Files.isDirectory(run.resolve("runs")) ? ", in " + run.resolve("runs") : ""));
        }
        Judgement judgement;
        try {
            judgement = JudgementFile.read(run.resolve(Reports.RESULT));
        } catch (HarnessFailure damaged) {
            throw new ScenarioException(damaged.getMessage());
        }
        var provenance = new Provenance(judgement.run());
        if (judgement.verdict() != Verdict.INVALID) {
            throw new ScenarioException(run + " is " + judgement.verdict() + "; only an INVALID run can be shrunk");
        } else if (provenance.isSimulated()) {
            throw new ScenarioException(run + " is a simulation; shrink it with 'minos sim shrink'");
        } else if (provenance.isAttached()) {
            throw new ScenarioException(run + " ran on an existing cluster, which shrinking would break again and"
                    + " again; repeat the run with --target, and shrink that");
        }
        return judgement;
    }

    /** Returns the violations of a judgement, in the order of its checks. */
    public static List<Violations> violations(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .flatMap(check -> check.violations().stream())
                .toList();
    }

    /** Drops what only judges other things, and the texts that would be wrong of a smaller scenario. */
    private static Scenario focused(Scenario scenario, Judgement judgement, boolean isOutage, List<String> checks) {
        long seed = judgement.run().get("seed") instanceof Number number
                ? number.longValue()
                : scenario.seed().orElse(0);
        Experiment experiment = isOutage
                ? scenario.experiment()
                : ScenarioReductions.changed(scenario.experiment(), Map.of("serviceLimits", ServiceLimits.NONE));
        return ScenarioReductions.changed(
                ScenarioCopy.portable(scenario, seed),
                Map.of(
                        "description",
                        "",
                        "limits",
                        isOutage ? scenario.limits() : Map.of(),
                        "experiment",
                        experiment,
                        "checks",
                        checks));
    }

    /** Sets the time for all runs, 10 minutes by default. A run that is still under way then is abandoned. */
    public Shrinking within(Duration time) {
        budget = time;
        return this;
    }

    /** Sets who gets a line after each run. */
    public Shrinking reportingTo(Consumer<String> lines) {
        progress = lines;
        return this;
    }

    /** Sets who says whether a run may begin beside so many others. By default, there is one run at a time. */
    public Shrinking sideBySide(IntPredicate mayBegin) {
        hasRoom = mayBegin;
        return this;
    }

    Shrinking withClock(LongSupplier nanoTime) {
        nanos = nanoTime;
        readingNanos = 0;
        return this;
    }

    /**
     * Performs the runs, each on a thread of its own.
     *
     * @param directory new or empty
     * @throws UncheckedIOException if the result cannot be written
     */
    public ShrinkResult into(Path directory, ScenarioRunner runner) {
        long startNanos = nanos.getAsLong() - readingNanos;
        try (var runs = new ShrinkDirectory(directory, original, budget, nanos, startNanos, progress)) {
            var source = new ShrinkSource(original, runs, runner, nanos, hasRoom);
            source.save();
            try {
                new RunPool("shrink", GRACE).drain(source);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            source.save();
            return runs.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
