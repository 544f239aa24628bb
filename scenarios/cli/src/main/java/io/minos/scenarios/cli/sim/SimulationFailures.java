package io.minos.scenarios.cli.sim;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Quantity;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.Violation;
import io.minos.scenarios.sim.search.SearchResult;
import io.minos.scenarios.sim.search.SimulationDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * What a person is told of failures, and the run directories they leave.
 *
 * @param runs where the run directories go
 */
record SimulationFailures(PrintWriter out, SimulationOptions simulation, Path runs) {
    /** Of a campaign, so many promises get a run directory, with their smallest seed; the others can be had by replaying. */
    private static final int WRITTEN_MAX = 3;

    /** Everything about one seed; writes its run directory. What the judgement of that directory says is not said before it. */
    void tell(Played played) throws IOException {
        Path directory = null;
        Judgement judgement = null;
        String trouble = "";
        try {
            directory = directory(simulation.name() + played.seed());
            var origin = new SimulationDirectory.Origin(simulation.command("sim", played.seed()), Version.withCommit(), RunOptions.TIME_PER_CHECK);
            judgement = SimulationDirectory.write(directory, played, SimulatedRun::play, origin);
        } catch (IOException | UncheckedIOException | HarnessFailure | ScenarioException e) {
            if (played.violation().isEmpty()) {
                throw e;
            }
            trouble = FailureLog.line(e); // what was found stands all the same
        }
        List<String> reasons = judgement == null ? List.of() : judgement.checks().stream().map(check -> check.check() + ": " + check.reason()).toList();
        played.doubts().stream().filter(doubt -> !reasons.contains(doubt)).forEach(doubt -> out.println("  " + doubt));
        if (played.violation().isPresent()) {
            violation(played, played.violation().get(), judgement != null && judgement.verdict() == Verdict.INVALID);
        }
        if (judgement == null) {
            out.println("  its run directory is incomplete: " + PlainText.line(trouble));
        } else {
            Conclusion.print(out, judgement, directory);
        }
        if (played.violation().isPresent()) {
            out.println("replay " + simulation.command("sim", played.seed()));
            out.println("shrink " + simulation.command("sim shrink", played.seed()));
        }
    }

    /** Writes down an exception of Minos's own, and returns the one for the command line, which names that file. */
    RuntimeException harnessFailure(Throwable failure, long seed) {
        return FailureLog.written(failure, directory(Long.toString(seed)));
    }

    private Path directory(String name) {
        return Destination.fresh(runs, "sim-" + RunSeries.stamp() + "-" + name);
    }

    /** What a check of the history found is in the past; only what broke inside the world broke just after the last transition. */
    private void violation(Played played, Violation violation, boolean judgementFollows) {
        if (!judgementFollows) {
            out.println("  " + SimulationText.violation(violation));
        }
        out.println("  version " + Version.withCommit());
        if (!CheckRegistry.names().contains(violation.promise())) {
            out.println();
            out.println("the last transitions (" + SimulationDirectory.EVENTS + " has all, and a legend at its head):");
            SimulationText.transitions(played).forEach(line -> out.println("  " + line));
        }
    }

    /** Every promise that was broken, and a run directory for the first few. */
    void tell(SearchResult tally, LongFunction<SimulatedScenario> scenarios) throws IOException {
        tally.firstFailure().ifPresent(failure -> out.println("HARNESS FAILED at " + Quantity.of(tally.failed(), "seed") + ", first " + failure.seed() + ": "
                + harnessFailure(failure.cause(), failure.seed()).getMessage()));
        if (tally.undecided() > 0) {
            out.println("UNKNOWN  " + Quantity.of(tally.undecided(), "seed") + " of " + tally.seeds() + " gave a check too little evidence");
            tally.doubts().forEach((check, doubt) -> out.printf(Locale.ROOT, "  %-24s %s, first %d: %s%n", check,
                    Quantity.of(doubt.seeds(), "seed"), doubt.seed(), doubt.reason()));
        }
        if (tally.violations().isEmpty()) {
            out.println(tally.seeds() == tally.failed() ? "no seed ran to its end, so nothing was checked" : "no guarantee was violated");
            return;
        }
        out.println("INVALID  " + Quantity.of(tally.invalid(), "seed") + " of " + tally.seeds() + " had a violation, grouped by the first guarantee violated:");
        List<SearchResult.Found> written = tally.violations().values().stream().limit(WRITTEN_MAX).toList();
        tally.violations().values().forEach(found -> out.println(SimulationText.found(found, !written.contains(found))));
        for (SearchResult.Found found : written) {
            out.println();
            out.println("SEED=" + found.seed());
            tell(SimulatedRun.play(scenarios.apply(found.seed()), found.seed()));
        }
    }
}
