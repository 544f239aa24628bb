package io.minos.scenarios.launch.internal;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.internal.ClusterFootprint;
import io.minos.scenarios.console.internal.FailureLog;
import io.minos.scenarios.console.internal.Screen;
import io.minos.scenarios.draw.ScenarioDraw;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.hunt.Hunt;
import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.internal.StorePace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * The first run of a hunt. It tests the store at high contention, measures its pace, learns its I/O points, and
 * observes whether its clusters can run side by side.
 *
 * @param directory the hunt's
 */
record FirstRun(RunEnvironment environment, Scenario subject, Path directory, PrintWriter terminal) {
    static final String FILE = "first-run.json";

    /** @param whyAlone why two clusters of the store might disturb each other; empty if they cannot */
    record Result(StorePace pace, String whyAlone) {
        void write(Path directory) throws IOException {
            Reports.replace(directory.resolve(FILE), new ObjectMapper().writeValueAsString(this) + "\n");
        }
    }

    /** Returns what the first run of the hunt in this directory has found. A damaged file only costs another run. */
    static Optional<Result> read(Path directory) {
        try {
            return Optional.ofNullable(new ObjectMapper().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(directory.resolve(FILE).toFile(), Result.class))
                    .filter(result -> result.pace().plausible());
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the run had no violation.
     *
     * @param learns whether the I/O points are to be learned
     * @param observes whether it is open if the store's clusters keep apart
     */
    boolean perform(Hunt hunt, ScenarioDraw draw, boolean learns, boolean observes)
            throws IOException, InterruptedException {
        Screen.detail(terminal, "The first run tests high contention and measures the store"
                + (learns ? ", and learns its I/O points." : "."));
        Path run = directory.resolve(IoPointLearning.RUN);
        long startNanos = System.nanoTime();
        boolean complete = false;
        try {
            StoreProgram program = environment.program(subject.cluster().target());
            Scenario placed = program.isSingleNode() ? subject.onFirstNode() : subject;
            Offer offer = Plan.offer(subject.name(), placed.cluster(), program, false);
            Scenario scenario = draw.first(!learns ? List.of()
                    : IoPointLearning.scenario(placed, IoPointLearning.nodeWithData(program), offer).faults());
            String whyAlone = hunt.prepare(run, scenario,
                    () -> play(scenario, run, observes && Plan.missingForSweep(offer).isEmpty()));
            StorePace pace = PaceMeasurement.of(HistoryReader.read(Reports.history(run)), scenario.concurrency());
            new Result(pace, whyAlone).write(directory);
            Screen.detail(terminal, PaceMeasurement.sentence(pace));
            if (learns) IoPointLearning.points(run).write(directory.resolve(IoPointLearning.FILE));
            complete = true;
        } catch (ExecutionException | IOException | RuntimeException e) { // The run may still have a violation.
            terminal.println((learns ? "No I/O points were learned, so io-point aims at any call: "
                    : "The store was not measured: ") + FailureLog.line(e));
        }
        return clear(hunt, run, complete, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private String play(Scenario scenario, Path run, boolean observes) throws IOException {
        if (!observes) {
            IoPointLearning.perform(environment, scenario, run, Optional.empty());
            return "Minos could not record which files the store writes";
        }
        try (var footprint = new ClusterFootprint(run)) {
            IoPointLearning.perform(environment, scenario, run, Optional.of(footprint));
            return footprint.objection().orElse("");
        }
    }

    /** The run counts for the hunt only if it shows a violation or something to confirm. Otherwise a gate must not find it. */
    private static boolean clear(Hunt hunt, Path run, boolean complete, Duration took) throws IOException {
        Path result = run.resolve(Reports.RESULT);
        if (Optional.of(result).filter(Files::exists).map(JudgementFile::read)
                .filter(judged -> judged.verdict() == Verdict.INVALID || !judged.toConfirm().isEmpty()).isPresent()) {
            hunt.adopt(run, took);
            return false;
        } else if (complete) {
            FileTrees.delete(run);
        } else { // Its logs say why nothing was learned.
            Files.deleteIfExists(result);
            Files.deleteIfExists(run.resolve(Reports.HISTORY));
        }
        return true;
    }
}
