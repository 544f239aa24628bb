package io.minos.scenarios.launch;

import io.minos.checker.history.index.FaultTrait;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.TriageText;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.SuiteRun;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.section.Abort;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Performs the runs of a campaign. */
public final class CampaignRuns {
    private CampaignRuns() {}

    /** Returns how the suite's runs are performed. All seeds of a scenario share a plan, so hosts are asked once. */
    public static Function<SuiteRun, PlannedRun> planner(RunEnvironment environment) {
        Map<List<Object>, RunPlanner.Planned> plans = new HashMap<>();
        return run -> {
            Scenario scenario = run.scenario();
            RunOptions options = RunOptions.NONE
                    .setting(run.set())
                    .with(RunOption.TARGET, run.target())
                    .with(RunOption.TIME_LIMIT, scenario.duration())
                    .with(RunOption.RATE, scenario.rate())
                    .with(RunOption.AVOID_KNOWN_BUGS, scenario.avoidKnownBugs());
            return plans.computeIfAbsent(
                            List.of(run.source(), scenario, options),
                            _ -> new RunPlanner(environment, options).plan(run.source(), scenario))
                    .run(run.seed());
        };
    }

    /** @throws ScenarioException if the directory has a run that is no evidence for the present build */
    public static void requireSameBuilds(Suite suite, Path directory, RunEnvironment environment) {
        TargetBuilds.objection(
                        directory,
                        target -> suite.runs().stream()
                                .filter(run -> run.target().equals(target))
                                .filter(run -> run.scenario()
                                        .cluster()
                                        .target()
                                        .endpoints()
                                        .isEmpty())
                                .limit(1)
                                .map(run -> TargetBuilds.of(
                                        environment, run.scenario().cluster()))
                                .toList())
                .ifPresent(objection -> {
                    throw new ScenarioException(directory + " " + objection + "; give another directory");
                });
    }

    /** A shard has a directory of its own in {@code --out}. */
    public static Path directory(Path out, Shard part) {
        return part.equals(Shard.WHOLE) ? out : out.resolve("shard-" + part.index() + "-of-" + part.count());
    }

    /** @throws ScenarioException if the number is out of range, or the clusters would share other hosts */
    public static void requireJobs(int count, Suite suite, RunEnvironment environment) {
        suite.runs().forEach(run -> SideBySide.requireJobs(count, environment, run.scenario()));
    }

    /** Another cluster would count against a limit, and an existing cluster or a command's fault is there only once. */
    private static boolean hasToRunAlone(Scenario scenario) {
        return scenario.hasLimits()
                || !scenario.experiment().abort().equals(Abort.NEVER)
                || scenario.openLoop()
                || Place.of(scenario.cluster()).isAttached()
                || scenario.hasFaultThat(FaultTrait.RUNS_COMMAND);
    }

    /**
     * Runs what is left of the campaign in {@code directory}, with up to {@code jobs} clusters at once.
     *
     * @param planned how a run is done; what is wrong with one is found out here, before anything starts
     * @return the exit code, for all runs of the shard
     */
    public static int perform(
            Suite given,
            Shard shard,
            Path directory,
            Optional<Duration> timeLimit,
            Baseline baseline,
            Function<SuiteRun, PlannedRun> planned,
            int jobs,
            PrintWriter terminal) {
        Suite suite = given.namedFor(directory);
        try (var campaign = CampaignDirectory.open(directory, suite.campaign(shard), baseline)) {
            Set<String> names = campaign.left();
            List<PlannedRun> left = suite.runs().stream()
                    .filter(run -> names.contains(run.name()))
                    .map(run -> recordedIn(campaign, run, planned.apply(run)))
                    .toList();
            Set<String> alone = suite.runs().stream()
                    .filter(run -> jobs > 1 && hasToRunAlone(run.scenario()))
                    .map(SuiteRun::name)
                    .collect(Collectors.toSet());
            Screen.detail(terminal, campaign.campaign().sentence());
            try (var interruption = new Interruption(terminal, () -> "the same command resumes where it stopped")) {
                new RunSeries(left, name -> begin(campaign, name), timeLimit, terminal)
                        .sideBySide(jobs, run -> alone.contains(run.name()))
                        .perform();
            } catch (UncheckedIOException unwritable) {
                campaign.recordWithoutWriting();
                if (campaign.campaign().outcome() != Ending.INVALID) throw unwritable;
                terminal.println("minos: " + FailureLog.complaint(unwritable));
            }
            return concluded(campaign, directory, terminal);
        }
    }

    private static Path begin(CampaignDirectory campaign, String run) {
        synchronized (campaign) {
            return campaign.begin(run);
        }
    }

    private static PlannedRun recordedIn(CampaignDirectory campaign, SuiteRun run, PlannedRun planned) {
        return planned.performedAs(run.name(), (directory, terminal) -> {
            try {
                return new RetriedRun(planned, run.retries()).perform(directory, terminal);
            } finally {
                synchronized (campaign) {
                    campaign.end(run.name());
                }
            }
        });
    }

    public static int concluded(CampaignDirectory results, Path directory, PrintWriter terminal) {
        CampaignState campaign = results.campaign();
        terminal.println();
        campaign.unusable().forEach(each -> terminal.println("not counted: " + PlainText.line(each)));
        results.untested().sentences().forEach(line -> Screen.remark(terminal, PlainText.line(line)));
        campaign.assurances().forEach(line -> Screen.remark(terminal, PlainText.line(line)));
        TriageText.console(results.triage()).forEach(line -> Screen.remark(terminal, PlainText.line(line)));
        String sentence =
                campaign.sentence() + campaign.acceptance().map(". "::concat).orElse("");
        Path summary = directory.resolve("summary.md");
        Screen.detail(terminal, campaign.ending().name() + ": " + sentence);
        Screen.detail(terminal, "summary " + summary);
        Screen.brief(terminal)
                .ifPresent(screen -> screen.show(brief ->
                        brief.verdict(campaign.ending().name(), sentence).file("report", summary)));
        return campaign.outcome().exitCode();
    }
}
