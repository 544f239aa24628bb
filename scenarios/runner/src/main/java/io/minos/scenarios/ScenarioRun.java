package io.minos.scenarios;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario from a Java program, as {@code minos run} does. What is not set is taken from the scenario. It is not
 * thread-safe.
 *
 * <pre>{@code
 * Judgement judgement = ScenarioRun.of("kills").target("com.example.MyStore").seed(7).run(Path.of("runs/kills"));
 * }</pre>
 */
public final class ScenarioRun {
    private final RunEnvironment environment = new RunEnvironment() {
        @Override
        public Baseline baseline() {
            return baseline;
        }
    };
    private final String scenario;
    private final Map<String, String> parameters = new TreeMap<>();
    private RunOptions options = RunOptions.NONE;
    private @Nullable Long seed;
    private Baseline baseline = Baseline.NONE;
    private PrintWriter output = new PrintWriter(Writer.nullWriter());

    private ScenarioRun(String scenario) {
        this.scenario = scenario;
    }

    /** @param scenario the name of a built-in scenario, or the path of a YAML file */
    public static ScenarioRun of(String scenario) {
        return new ScenarioRun(scenario);
    }

    /** Sets the store, as {@code --target} names it. */
    public ScenarioRun target(String target) {
        return with(RunOption.TARGET, target);
    }

    public ScenarioRun nodes(int nodes) {
        return with(RunOption.NODES, nodes);
    }

    /** Replaces the scenario's workloads by these kinds, with their defaults. */
    public ScenarioRun workloads(String... kinds) {
        return with(RunOption.WORKLOAD, List.of(kinds));
    }

    /** Sets the duration of the load, to which the schedule of faults is scaled. */
    public ScenarioRun timeLimit(Duration load) {
        return with(RunOption.TIME_LIMIT, load);
    }

    private ScenarioRun with(RunOption option, Object value) {
        options = options.with(option, value);
        return this;
    }

    /** Sets the seed. If neither this nor the scenario has one, it is random. */
    public ScenarioRun seed(long value) {
        seed = value;
        return this;
    }

    /** Says where the nodes run, as {@code --hosts} does: for example {@code namespaces}. */
    public ScenarioRun hosts(String where) {
        return with(RunOption.HOSTS, where);
    }

    /** Sets a parameter of the scenario or a setting of the store, as {@code --set} does. */
    public ScenarioRun set(String name, String value) {
        parameters.put(name, value);
        return this;
    }

    /**
     * Accepts the findings that this file lists, as {@code --baseline} does.
     *
     * @throws ScenarioException if the file is missing or is no baseline
     */
    public ScenarioRun baseline(Path accepted) {
        baseline = BaselineFile.read(accepted);
        return this;
    }

    /** Prints there what the command line prints. By default nothing is printed. */
    public ScenarioRun printingTo(PrintWriter out) {
        output = PlainText.on(out);
        return this;
    }

    /**
     * Performs the run, and returns its judgement.
     *
     * @param directory new or empty; it gets the history and the reports
     * @throws ScenarioException if the run is refused; nothing was started
     * @throws IOException if the store cannot be started, or the directory cannot be written
     * @throws InterruptedException if this thread is interrupted; the nodes are stopped first
     */
    public Judgement run(Path directory) throws IOException, InterruptedException {
        var planner = new RunPlanner(environment, options.setting(parameters));
        return planner.perform(scenario, seed != null ? seed : planner.defaultSeed(scenario), directory, output);
    }

    /** Returns the verdict of a run without the findings that its {@link #baseline} accepts. */
    public static Verdict withoutAccepted(Judgement judgement) {
        return Baseline.recordedIn(judgement).verdict(judgement);
    }

    /** Returns the names of the findings that a run's baseline does not accept, or without one, of no known bug. */
    public static List<String> newFindings(Judgement judgement) {
        return Triage.of(judgement).fresh().stream().map(Triage.Item::id).toList();
    }
}
