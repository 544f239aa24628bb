package io.minos.scenarios;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.hunt.HuntLimits;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Hosts;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Searches for bugs with drawn scenarios from a Java program, as {@code minos hunt} does. It is not thread-safe.
 *
 * <pre>{@code
 * Verdict verdict = BugHunt.ofTarget("com.example.MyStore").runs(20).run(Path.of("runs/hunt"));
 * }</pre>
 */
public final class BugHunt {
    private final RunEnvironment environment = new RunEnvironment() {
        @Override
        public Baseline baseline() {
            return baseline;
        }
    };
    private final Optional<String> file;
    private final List<String> targets;
    private final Map<String, String> parameters = new TreeMap<>();
    private @Nullable String hosts;
    private Optional<Duration> time = Optional.empty();
    private @Nullable Integer runs;
    private @Nullable Long seed;
    private Duration shrink = Duration.ofMinutes(5);
    private int jobs = 1;
    private boolean keepHistories;
    private Baseline baseline = Baseline.NONE;
    private PrintWriter output = new PrintWriter(Writer.nullWriter());

    private BugHunt(Optional<String> file, List<String> targets) {
        this.file = file;
        this.targets = targets;
    }

    /** @param target the store, as {@code --target} names it */
    public static BugHunt ofTarget(String target) {
        return new BugHunt(Optional.empty(), List.of(target));
    }

    /** @param scenario the file that describes the store; drawn scenarios keep its cluster, guarantees and limits */
    public static BugHunt ofFile(Path scenario) {
        return new BugHunt(Optional.of(scenario.toString()), List.of());
    }

    /** Ends the hunt after this time. It is half an hour if {@link #runs} is not set either. */
    public BugHunt timeLimit(Duration limit) {
        time = Optional.of(limit);
        return this;
    }

    /** Stops after this many runs. */
    public BugHunt runs(int limit) {
        runs = limit;
        return this;
    }

    /** Runs this many clusters at once, as {@code --jobs} does. */
    public BugHunt jobs(int count) {
        jobs = count;
        return this;
    }

    /** Sets the first seed, which is random by default. */
    public BugHunt seed(long first) {
        seed = first;
        return this;
    }

    /** Shrinks each new finding for at most this time, five minutes by default. Zero turns shrinking off. */
    public BugHunt shrinkTime(Duration limit) {
        shrink = limit;
        return this;
    }

    /** Keeps the history, timeline and logs of every run, as {@code --keep-histories} does. */
    public BugHunt keepHistories() {
        keepHistories = true;
        return this;
    }

    /** Says where the nodes run, as {@code --hosts} does: for example {@code namespaces}. */
    public BugHunt hosts(String where) {
        Hosts.parse("hosts", where);
        hosts = where;
        return this;
    }

    /** Sets a parameter of the scenario or a setting of the store, as {@code --set} does. */
    public BugHunt set(String name, String value) {
        parameters.put(name, value);
        return this;
    }

    /**
     * Accepts the findings that this file lists, as {@code --baseline} does.
     *
     * @throws ScenarioException if the file is missing or is no baseline
     */
    public BugHunt baseline(Path accepted) {
        baseline = BaselineFile.read(accepted);
        return this;
    }

    /** Prints there what the command line prints. By default nothing is printed. */
    public BugHunt printingTo(PrintWriter out) {
        output = PlainText.on(out);
        return this;
    }

    /**
     * Begins or resumes the hunt. The limits count all that was done in the directory.
     *
     * @param directory new, empty, or that of the hunt to resume; it gets the runs, the findings and their page
     * @return INVALID for a finding that no {@link #baseline} accepts, and UNKNOWN if too few runs were conclusive
     * @throws ScenarioException if the hunt is refused; nothing was started
     * @throws HarnessFailure if Minos itself failed
     */
    public Verdict run(Path directory) throws IOException, InterruptedException {
        HuntLimits limits =
                DrawnRuns.limits(environment, seed, time, runs, shrink, false).withKeepHistories(keepHistories);
        return DrawnRuns.of(
                        environment,
                        file,
                        targets,
                        RunOptions.NONE.with(RunOption.HOSTS, hosts).setting(parameters))
                .jobs(jobs)
                .verdict(directory, seed == null ? OptionalLong.empty() : OptionalLong.of(seed), limits, output)
                .withoutAccepted();
    }
}
