package io.minos.scenarios.cli;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Ground;
import io.minos.scenarios.attach.Access;
import io.minos.scenarios.attach.ExistingCluster;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.Attached;
import io.minos.scenarios.scenario.RealRun;
import io.minos.scenarios.scenario.Scenario;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;

/**
 * One scenario with one seed, against a cluster that runs already.
 *
 * @param again the command line that does it again
 * @param written the scenario as its file has it
 */
record AttachedRun(Attached attached, long seed, String again, Access access, boolean failFast, Scenario written)
        implements RunSeries.Part {
    private Scenario scenario() {
        return attached.scenario();
    }

    /** As directories are called. */
    @Override
    public String name() {
        return scenario().name() + "-" + seed;
    }

    @Override
    public Duration length() {
        return RealRun.length(scenario());
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal) {
        var options = new Options(scenario(), seed, again, directory, false, failFast, RunCommand.TIME_PER_CHECK,
                written);
        return ToldRun.perform(options, "etcd", leftOut(attached), terminal, told -> perform(told, terminal));
    }

    /** A sentence; empty: nothing is. */
    static String leftOut(Attached attached) {
        boolean hostsWouldHelp = attached.leftOut().stream().map(FaultKind::parse).anyMatch(kind -> kind.exists(Ground.ATTACHED));
        return attached.leftOut().isEmpty() ? ""
                : "left out, since Minos has not started these nodes: " + String.join(", ", attached.leftOut()) + (hostsWouldHelp ? "; with --hosts it can break their network" : "");
    }

    private Judgement perform(Options options, PrintWriter terminal) throws Exception {
        var progress = new Progress();
        try (var cluster = new ExistingCluster(attached, access, options.directory());
                var interruption = new Interruption(terminal, () -> cluster.leave().orElse("the run's keys are deleted") + "; what was recorded is in " + options.directory());
                var printer = ProgressLine.printer(progress::line, terminal)) {
            try {
                return new Run(options, cluster, (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)), progress).perform();
            } finally {
                cluster.leave().ifPresent(remains -> terminal.println("\n" + remains));
            }
        }
    }
}
