package io.minos.scenarios.run.hold;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** What {@code --hold} asks of the runs of one command or test. Only the first that fails is held. Thread-safe. */
public final class HoldOption {
    public static final String DEFAULT_TIME = "30m";

    final Baseline baseline;
    final PrintWriter console;
    final boolean ownsProcess;
    final AtomicBoolean used = new AtomicBoolean();
    private final Duration time;

    /**
     * @param name what messages call the option
     * @param baseline has the findings for which no cluster is held
     * @param ownsProcess whether standard input and signals are meant for Minos, which in a test they are not
     * @throws ScenarioException if the time is no duration
     */
    public HoldOption(String name, String time, Baseline baseline, PrintWriter console, boolean ownsProcess) {
        // Other options read a bare number as seconds. A user may mean minutes here, so the unit is required.
        if (time.matches("[\\d.]+")) {
            throw new ScenarioException(name + ": \"" + time + "\" needs a unit; write 90s, 10m or 2h");
        }
        try {
            this.time = RunOptions.duration(time);
        } catch (ScenarioException e) {
            throw new ScenarioException(name + ": " + e.getMessage());
        }
        this.baseline = baseline;
        this.console = console;
        this.ownsProcess = ownsProcess;
    }

    /** Returns after how long the nodes are released. */
    public Duration time() {
        return time;
    }

    /** Returns whether a cluster is held, or has been. */
    public boolean isUsed() {
        return used.get();
    }

    /** Returns the same for the command line of a second JVM. */
    public String arguments() {
        return " --hold=" + time.toMillis() + "ms";
    }
}
