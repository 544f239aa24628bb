package io.minos.scenarios.launch.internal;

import io.minos.checker.history.Quantity;
import io.minos.checker.internal.format.Quantities;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.baseline.internal.BaselineReports;
import io.minos.scenarios.console.internal.Conclusion;
import io.minos.scenarios.console.internal.FailureLog;
import io.minos.scenarios.console.internal.Screen;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** What a run prints before and after it is performed: its seed first and last, and the judgement. */
record RunNarration(RunEnvironment environment, Options options, PrintWriter terminal) {
    /** @param remarks sentences on how the run differs from its scenario */
    void begin(String store, List<String> remarks) {
        environment.logInto(options.directory());
        Scenario scenario = options.scenario();
        Screen.heading(terminal, String.format(Locale.ROOT, "seed %d, scenario %s, %s, %sload %s s", options.seed(), scenario.name(),
                Quantity.of(scenario.cluster().nodes(), store + " node"),
                scenario.episodes().isEmpty() ? "" : Quantity.of(scenario.episodes().size(), "episode") + ", then ",
                Quantities.number(scenario.duration().toMillis() / 1e3)));
        remarks.forEach(remark -> Screen.remark(terminal, remark));
    }

    /** Returns the judgement under the baseline. */
    Judgement end(Judgement found) {
        Judgement judgement = BaselineReports.apply(environment.baseline(), found, options.directory(), terminal);
        Conclusion.print(terminal, judgement, options.directory());
        Screen.detail(terminal, "seed " + options.seed());
        return judgement;
    }

    /** Returns what to throw. A failure other than a refusal is written down in the run's directory. */
    RuntimeException failed(Throwable failure) {
        return failure instanceof ScenarioException refusal ? refusal : FailureLog.written(failure, options.directory());
    }
}
