package io.minos.scenarios.cli.results;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Verdict;
import io.minos.format.output.Artifacts;
import io.minos.reports.compare.Comparison;
import io.minos.reports.compare.ComparisonFile;
import io.minos.reports.compare.ComparisonPage;
import io.minos.reports.compare.ComparisonText;
import io.minos.reports.compare.Finding.News;
import io.minos.reports.document.Page;
import io.minos.reports.gate.CampaignPlan;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.summary.CommandSummary;
import io.minos.scenarios.campaign.CampaignPlans;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.RunsInTurn;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.SeedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "compare",
        description = {
            "Compares two stores, or two releases of one store.",
            "It compares runs of the same scenarios with the same seeds. A is the baseline and B is the candidate."
        },
        footer = {
            "  minos compare runs/old runs/new",
            "  minos compare runs/old runs/new --out comparison   # write an HTML report",
            "  minos compare nightly                              # a campaign of two builds",
            "  minos compare --targets etcd:OLD,etcd:NEW smoke kills --seeds 1..5",
            "",
            "Exit codes: 0 B has no new violation, 1 B has a violation that A does not,",
            "  2 not enough evidence, 254 usage error, 255 harness error."
        })
public final class CompareCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "A B | DIR | SCENARIO",
            description = "Two directories to search for runs, the baseline first; or one directory with runs of two "
                    + "builds; or, with --targets, the scenarios to run.")
    private List<String> names = List.of();

    @Option(
            names = "--targets",
            split = ",",
            paramLabel = "A,B",
            description = "Run the scenarios on these two targets in turn and compare them, such as "
                    + "etcd:OLD,etcd:NEW. See 'minos targets' for the stores.")
    private List<String> targets = List.of();

    @Option(
            names = "--builds",
            split = ",",
            paramLabel = "OLD,NEW",
            description = "With one directory: the two builds to compare, such as 'etcd 3.5,etcd 3.6'.")
    private List<String> builds = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            defaultValue = "1..5",
            description = "With --targets: run each scenario once per seed in this range (default: ${DEFAULT-VALUE}).")
    private String seeds;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "With --targets: duration of the load in each run, such as 90s or 2m (default: from the "
                    + "scenario).")
    private @Nullable String timeLimit;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write " + ComparisonPage.NAME + " and " + ComparisonFile.NAME + " to this new or empty "
                    + "directory (default: no files; with --targets, runs/<time>-compare).")
    private @Nullable Path out;

    @Mixin
    private VerboseOption verbose;

    @Override
    public Integer call() throws IOException {
        if (!builds.isEmpty() && (!targets.isEmpty() || names.size() != 1)) {
            throw new ScenarioException("--builds picks from one directory with runs, and does not go with --targets");
        }
        if (!targets.isEmpty()) {
            return inTurn();
        }
        if (names.size() > 2 || names.size() == 1 && !Files.isDirectory(Path.of(names.get(0)))) {
            throw new ScenarioException(
                    "compare takes two directories with runs, A and B, or one with runs of two builds; to run scenarios, name --targets");
        }
        RecordedRuns first = runs(names.get(0));
        RecordedRuns second = names.size() == 1 ? first : runs(names.get(1));
        // A campaign that is named twice would otherwise be compared with itself.
        boolean twice = names.size() == 2 && Files.isSameFile(Path.of(names.get(0)), Path.of(names.get(1)));
        Comparison comparison =
                names.size() == 1 || twice && BuildPair.builds(first).size() > 1
                        ? byBuild(first)
                        : Comparison.of(first, second);
        return concluded(comparison, out == null ? Optional.empty() : Optional.of(Destination.empty(out)), false);
    }

    private Comparison byBuild(RecordedRuns runs) {
        BuildPair pair = BuildPair.in(runs, builds);
        terminal()
                .println(PlainText.line("A is " + pair.a().id() + " and B is "
                        + pair.b().id() + (builds.isEmpty() ? "; --builds OLD,NEW chooses otherwise." : ".")));
        return pair.compare(runs);
    }

    private int inTurn() throws IOException {
        if (targets.size() != RunsInTurn.SIDES.size()) {
            throw new ScenarioException("--targets takes two, such as etcd:OLD,etcd:NEW");
        }
        List<PlannedRun> runs = new RunsInTurn(targets, names, SeedRange.parse(seeds), timeLimit).planned(ENVIRONMENT);
        Path directory = RunSeries.directory("compare", out);
        List<Path> sides = RunsInTurn.SIDES.stream().map(directory::resolve).toList();
        RunSeries series = new RunSeries(
                        runs,
                        name -> Destination.fresh(
                                directory.resolve(name).getParent(),
                                Path.of(name).getFileName().toString()),
                        Optional.empty(),
                        terminal())
                .perform();
        terminal().println();
        return concluded(
                Comparison.of(RecordedRuns.asFound(sides.subList(0, 1)), RecordedRuns.asFound(sides.subList(1, 2))),
                Optional.of(directory),
                series.hasFailed());
    }

    private int concluded(Comparison comparison, Optional<Path> directory, boolean hasFailed) throws IOException {
        Verdict verdict = comparison.verdict();
        int code = hasFailed && verdict != Verdict.INVALID ? ExitCodes.HARNESS_FAILED : verdict.exitCode();
        if (directory.isPresent()) {
            Artifacts.replace(directory.get().resolve(ComparisonFile.NAME), ComparisonFile.json(comparison));
            Artifacts.replace(
                    directory.get().resolve(ComparisonPage.NAME),
                    ComparisonPage.html(
                            comparison,
                            file -> Page.address(directory
                                    .get()
                                    .toAbsolutePath()
                                    .normalize()
                                    .relativize(file.toAbsolutePath().normalize())
                                    .toString())));
            String word = CommandSummary.word(code);
            String reason = comparison.sentence()
                    + comparison.findings(News.NEW).stream()
                            .map(finding -> " New: " + finding.id() + " – "
                                    + finding.bug().title() + ".")
                            .collect(Collectors.joining());
            new CommandSummary("compare")
                    .add("no new violation", word, code, reason, directory.get().resolve(ComparisonPage.NAME))
                    .write(directory.get(), word, code, ComparisonText.conclusion(comparison), this::warn);
        }
        PrintWriter terminal = terminal();
        ComparisonText.rows(comparison)
                .forEach(row -> Screen.row(terminal, String.format(Locale.ROOT, "  %-9s ", row.mark()), row.says()));
        terminal.println();
        Screen.row(terminal, "", ComparisonText.conclusion(comparison));
        directory.ifPresent(written -> terminal.println("report " + written.resolve(ComparisonPage.NAME)));
        return code;
    }

    private static RecordedRuns runs(String directory) {
        try {
            RecordedRuns runs = RecordedRuns.in(List.of(Path.of(directory)));
            List<CampaignPlan> campaigns = CampaignPlans.of(List.of(Path.of(directory)), runs);
            for (CampaignPlan campaign : campaigns) {
                campaign.runs().stream()
                        .filter(CampaignPlan.Slot::violationLost)
                        .map(slot -> campaign.directory().resolve("runs").resolve(slot.name()))
                        .filter(Files::notExists)
                        .findFirst()
                        .ifPresent(lost -> {
                            throw new ScenarioException(
                                    "the campaign recorded " + lost + " as invalid, and that run is gone; restore it");
                        });
            }
            return MissingRuns.addedTo(runs, campaigns);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }
}
