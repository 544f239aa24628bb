package io.minos.scenarios.launch;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HistoryReader;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.run.RunActivity;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.StorePace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows the first run of a hunt. Its first faults show the store's pace and I/O points, and whether its clusters can
 * run side by side. These are read while the run goes on with a storm. Thread-safe.
 */
final class FirstRun {
    static final String FILE = "first-run.json";
    /** No pause of the measurement leads to a longer wait. After that, the hunt goes on until the figures come. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

    private static final String UNOBSERVED = "Minos could not record which files the store writes";

    /** @param whyAlone why two clusters of the store might disturb each other; empty if they cannot */
    record Result(StorePace pace, String whyAlone) {
        void write(Path directory) throws IOException {
            Reports.replace(directory.resolve(FILE), new ObjectMapper().writeValueAsString(this) + "\n");
        }
    }

    private record Begun(
            Path run, RunActivity activity, BooleanSupplier isTimeUp, Optional<ClusterFootprint> footprint) {}

    private final Scenario scenario;
    private final boolean learns;
    private final boolean observes;
    private final Path directory;
    private final PrintWriter terminal;
    private @Nullable Begun begun;
    private Optional<String> whyAlone = Optional.empty();
    private boolean isRead;

    /**
     * @param learns whether the I/O points are to be learned
     * @param observes whether it is open if the store's clusters keep apart
     * @param directory the hunt's
     */
    FirstRun(Scenario scenario, boolean learns, boolean observes, Path directory, PrintWriter terminal) {
        this.scenario = scenario;
        this.learns = learns;
        this.observes = observes;
        this.directory = directory;
        this.terminal = terminal;
    }

    /** @param storms whether the run goes on after its measurements */
    static FirstRun of(
            RunEnvironment environment,
            Scenario subject,
            ScenarioDraw draw,
            boolean learns,
            boolean storms,
            boolean observes,
            Path directory,
            PrintWriter terminal) {
        StoreProgram program = environment.program(subject.cluster().target());
        Scenario placed = program.isSingleNode() ? subject.onFirstNode() : subject;
        Offer offer = Plan.offer(subject.name(), placed.cluster(), program, false);
        // A second JVM does not say when its episodes are over, so a storm would hold up the hunt.
        Scenario scenario = draw.first(
                !learns
                        ? List.of()
                        : IoPointLearning.scenario(placed, IoPointLearning.nodeWithData(program), offer)
                                .faults(),
                storms && !RootlessRun.isNeededFor(placed.cluster()));
        return new FirstRun(
                scenario, learns, observes && Plan.missingForSweep(offer).isEmpty(), directory, terminal);
    }

    /** Returns what the first run of the hunt in this directory has found. A damaged file only costs another run. */
    static Optional<Result> read(Path directory) {
        try {
            return Optional.ofNullable(new ObjectMapper()
                            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                            .readValue(directory.resolve(FILE).toFile(), Result.class))
                    .filter(result -> result.pace().plausible());
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    DrawnScenario drawn() {
        return new DrawnScenario(
                ScenarioText.full(scenario), scenario, Optional.of(scenario.hasStorm() ? "storm" : "contention"));
    }

    /**
     * Performs the run on this thread, and reads the measurements at its end if {@link #poll} has not done so.
     *
     * @param isTimeUp ends the run's load, which leaves the measurements incomplete
     */
    void perform(Path run, RunActivity activity, BooleanSupplier isTimeUp, Consumer<Optional<ClusterFootprint>> play) {
        Screen.detail(
                terminal, "The first run also measures the store" + (learns ? ", and learns its I/O points." : "."));
        try (var footprint = observes ? new ClusterFootprint(run) : null) {
            activity.beginMeasuring();
            synchronized (this) {
                begun = new Begun(run, activity, isTimeUp, Optional.ofNullable(footprint));
            }
            play.accept(Optional.ofNullable(footprint));
            activity.endMeasuring();
            poll();
        }
    }

    /** Takes what the run has shown by now, and writes it into the hunt's directory once it is complete. */
    synchronized void poll() {
        Begun run = begun;
        if (run == null || isRead || run.isTimeUp().getAsBoolean()) return;
        boolean isComplete = !run.activity().isMeasuring();
        if (whyAlone.isEmpty() && (isComplete || run.activity().waitingTime().compareTo(STUCK_AFTER) >= 0)) {
            whyAlone = Optional.of(
                    run.footprint().map(seen -> seen.objection().orElse("")).orElse(UNOBSERVED));
        }
        if (!isComplete) return;
        isRead = true;
        try {
            StorePace pace = PaceMeasurement.of(HistoryReader.read(Reports.history(run.run())), scenario.concurrency());
            new Result(pace, whyAlone.orElseThrow()).write(directory);
            Screen.detail(terminal, PaceMeasurement.sentence(pace));
            if (learns) IoPointLearning.points(run.run()).write(directory.resolve(IoPointLearning.FILE));
        } catch (IOException | RuntimeException e) { // The run may still have a violation.
            terminal.println((learns
                            ? "No I/O points were learned, so io-point aims at any call: "
                            : "The store was not measured: ")
                    + FailureLog.line(e));
        }
    }

    /** Is absent for as long as no other cluster may start, and otherwise as in {@link Result}. */
    synchronized Optional<String> whyAlone() {
        return whyAlone;
    }

    synchronized boolean isRead() {
        return isRead;
    }
}
