package io.minos.scenarios.launch.internal;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.baseline.internal.BaselineReports;
import io.minos.scenarios.console.internal.Conclusion;
import io.minos.scenarios.console.internal.FailureLog;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.YamlText;
import java.io.PrintWriter;
import java.util.Locale;

/** A run with its words on the terminal: its seed first and last, and the judgement. */
final class ToldRun {
    /** What is done in between. */
    interface Deed {
        Judgement perform(Options options) throws Exception;
    }

    private ToldRun() {}

    /**
     * Performs it; what goes wrong is written down in the run's directory.
     *
     * @param store as people call it
     * @param leftOut a sentence about what is not done; empty: all is
     */
    static Judgement perform(RunEnvironment environment, Options options, String store, String leftOut,
            PrintWriter terminal, Deed deed) {
        environment.logInto(options.directory());
        Scenario scenario = options.scenario();
        terminal.printf(Locale.ROOT, "seed %d, scenario %s, %s, load %s s%n", options.seed(), scenario.name(),
                Quantity.of(scenario.cluster().nodes(), store + " node"),
                YamlText.number(scenario.duration().toMillis() / 1e3));
        if (!leftOut.isEmpty()) {
            terminal.println(leftOut);
        }
        try {
            Judgement judgement =
                    BaselineReports.apply(environment.baseline(), deed.perform(options), options.directory(), terminal);
            Conclusion.print(terminal, judgement, options.directory());
            terminal.println("seed " + options.seed());
            return judgement;
        } catch (ScenarioException e) {
            throw e;
        } catch (Exception | Error e) {
            throw FailureLog.written(e, options.directory());
        }
    }
}
