package io.minos.scenarios.launch;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.format.Quantities;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.gate.baseline.BaselineReports;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sweep.AbandonedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/** What a run prints before and after it is performed: its seed first and last, and the judgement. */
final class RunNarration {
    private final RunEnvironment environment;
    private final RunSpec spec;
    private final PrintWriter terminal;
    private volatile Optional<Judgement> announced = Optional.empty();

    RunNarration(RunEnvironment environment, RunSpec spec, PrintWriter terminal) {
        this.environment = environment;
        this.spec = spec;
        this.terminal = terminal;
    }

    /** @param remarks sentences on how the run differs from its scenario */
    void begin(String store, List<String> remarks) {
        environment.logInto(spec.directory());
        Scenario scenario = spec.scenario();
        Screen.heading(
                terminal,
                String.format(
                        Locale.ROOT,
                        "seed %d, scenario %s, %s, %sload %s s",
                        spec.seed(),
                        scenario.name(),
                        Quantity.of(scenario.cluster().nodes(), store + " node"),
                        scenario.episodes().isEmpty()
                                ? ""
                                : Quantity.of(scenario.episodes().size(), "episode") + ", then ",
                        Quantities.number(scenario.duration().toMillis() / 1e3)));
        remarks.forEach(remark -> Screen.remark(terminal, remark));
    }

    /** Shows the progress of a run, and in its place the verdict as soon as there is one. */
    ProgressLine follow(Progress progress, PrintWriter out) {
        ProgressLine line = ProgressLine.of(progress, out);
        progress.whenJudged(found -> {
            line.close();
            progress.hold().ifPresent(hold -> hold.explain(found));
            return announce(
                    environment.baseline().given() ? environment.baseline().recordIn(found) : found);
        });
        return line;
    }

    private Judgement announce(Judgement judgement) {
        announced = Optional.of(judgement);
        Conclusion.print(terminal, judgement, spec.directory());
        terminal.flush();
        return judgement;
    }

    boolean hasAnnounced() {
        return announced.isPresent();
    }

    /** Performs the run, and returns its judgement under the baseline. A failure of Minos hides no violation. */
    Judgement tell(Callable<Judgement> run) {
        Judgement judgement;
        try {
            judgement = run.call();
        } catch (Exception | Error failure) {
            judgement = violationDespite(failure)
                    .orElseThrow(() -> failure instanceof ScenarioException refusal
                            ? refusal
                            : FailureLog.written(failure, spec.directory()));
        }
        return announced.isPresent()
                ? announced.get()
                : announce(BaselineReports.apply(environment.baseline(), judgement, spec.directory(), terminal));
    }

    void end() {
        Screen.detail(terminal, "seed " + spec.seed());
    }

    private Optional<Judgement> violationDespite(Throwable failure) {
        Baseline baseline = environment.baseline();
        Optional<Judgement> judged = announced;
        try {
            if (judged.isEmpty()) judged = AbandonedRun.conclude(spec.directory(), baseline);
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
        judged = judged.filter(judgement -> baseline.verdict(judgement) == Verdict.INVALID);
        if (judged.isPresent() && !(failure instanceof InterruptedException)) {
            terminal.println("Minos failed, but the violation stands: " + FailureLog.line(failure));
        }
        return judged;
    }
}
