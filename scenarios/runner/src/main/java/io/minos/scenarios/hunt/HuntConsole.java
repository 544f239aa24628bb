package io.minos.scenarios.hunt;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Reports;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.plot.Units;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.UntestedFaults;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.hunt.draw.Feature;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.os.terminal.Brief.Limit;
import io.minos.scenarios.pool.Ending;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What a hunt says as it goes, on a terminal or in a log. The hunt's thread tells it what happens, and any thread may
 * ask for the lines of progress.
 */
final class HuntConsole {
    /** A reader of a pass assumes that these were tried, so it names those that were not. */
    private static final List<FaultKind> BASIC_FAULTS =
            List.of(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE, FaultKind.POWER_CUT, FaultKind.DISK_FULL);

    private static final int COLUMN_WIDTH = 34;
    /** The nouns for those dimensions of a feature whose names say too little. */
    private static final Map<String, String> DIMENSIONS = Map.of(
            Feature.NODES,
            "cluster size",
            Feature.PROFILE,
            "test style",
            Feature.MOMENT,
            "fault trigger",
            Feature.CONNECTION,
            "connection type");

    private final HuntDirectory directory;
    private final Consumer<String> lines;
    private Consumer<Consumer<Brief>> output;
    private volatile String status = "";
    private volatile String counts = "";
    private volatile String activity = "preparing";

    HuntConsole(HuntDirectory directory, Consumer<String> lines) {
        this.directory = directory;
        this.lines = lines;
        output = author -> Brief.inFull(author).forEach(lines);
    }

    void beBrief(Consumer<Consumer<Brief>> screen) {
        output = screen;
    }

    /** Prints a line at any level of detail. */
    void say(String line) {
        lines.accept(line);
    }

    void begin() {
        say(opening(directory.state(), directory.path()));
        UntestedFaults.onThisMachine(directory.state().subject().machineLacks()).forEach(lines);
    }

    void update(HuntLimits limits) {
        status = status(directory.state(), limits);
    }

    void setActivity(List<String> parts) {
        activity = String.join(", ", parts);
        counts = counts(directory.state());
    }

    /** Returns what follows the time in a log's line of progress. */
    String status() {
        return status;
    }

    String activity() {
        return activity;
    }

    String counts() {
        return counts;
    }

    /** On a terminal, a run without news only counts in the line of progress, and in the closing lines. */
    void ended(HuntedRun run, Duration took) {
        HuntState after = directory.state();
        Optional<Judgement> judgement = directory.judgement(run.seed());
        Path place = directory.place(run.seed());
        List<HuntFinding> findings = HuntText.newFindings(run, after);
        output.accept(text -> {
            text.detail(line(run, took, after));
            for (HuntFinding finding : findings) {
                text.gap()
                        .alert(
                                text.isFull() ? "NEW FINDING" : "finding",
                                finding.title() + ", with seed " + run.seed());
                text.row(
                        "",
                        finding.sentence() + " " + finding.summary() + " "
                                + finding.item().note());
                finding.otherCrashes().forEach(summary -> text.row("", "and " + summary));
                judgement
                        .filter(_ -> finding.equals(findings.getFirst()))
                        .flatMap(judged -> RunFindings.examples(
                                        judged, finding.item().finding())
                                .stream()
                                .findFirst())
                        .ifPresent(example -> text.counterexample(example.check(), example.anomaly()));
                judgement.ifPresent(
                        judged -> text.clues(ClueText.of(judged, finding.item().finding())));
            }
            if (!findings.isEmpty()) text.file("report", place.resolve(Reports.HTML));
            judgement.stream()
                    .flatMap(judged -> judged.faults().stream())
                    .filter(fault -> fault.healedNanos() == null)
                    .forEach(fault -> text.alert(
                            "UNHEALED",
                            fault.kind() + " " + String.join(",", fault.target()) + ", with seed " + run.seed()));
            if (run.ending() == Ending.FAILED) {
                text.outcome(run.ending().name(), "Minos failed in " + place + ": " + run.reason());
            }
        });
    }

    /** Of a run with a verdict, only the faults that took effect are listed. */
    private static String line(HuntedRun run, Duration took, HuntState after) {
        List<Feature> features = run.features().met().isEmpty()
                ? run.features().drawn()
                : run.features().met();
        return String.format(
                        Locale.ROOT,
                        "seed %d  %-7s %3d s  %-10s  %-7s  %s  %s%s",
                        run.seed(),
                        run.ending(),
                        Math.round(took.toMillis() / 1e3),
                        String.join("", RunFeatures.values(features, Feature.PROFILE)),
                        nodes(run),
                        column(RunFeatures.values(features, Feature.WORKLOAD), ""),
                        column(RunFeatures.values(features, Feature.FAULT), withoutFaults(run)),
                        remark(run, after))
                .strip();
    }

    void shrinking(HuntFinding finding, Duration budget) {
        output.accept(
                text -> text.detail("Shrinking " + finding.title() + " for up to " + HuntText.time(budget) + "."));
    }

    void shrunk(ShrinkOutput result) {
        output.accept(text -> result.files().forEach(text.gap().paragraph(result.outcome())::file));
    }

    void close(String whyOver) {
        output.accept(text -> closing(text, directory.lead(), whyOver));
    }

    private static void closing(Brief text, HuntLead lead, String whyOver) {
        HuntState hunt = lead.hunt();
        text.gap()
                .detail(hunt.pairs().inWords().orElse(""))
                .detail(hunt.coverage().statesInWords().orElse(""));
        text.gap().verdict(hunt.campaign().ending().name(), HuntText.ending(hunt));
        text.row("hunted", HuntText.time(hunt.spent()) + ", " + hunt.campaign().sentence() + ". " + whyOver);
        List<HuntLead.Point> points = lead.points();
        text.limits(limits(hunt, text.isFull()), 1 + points.size(), "the report");
        text.file("report", lead.directory().resolve(HuntDirectory.PAGE));
        for (HuntLead.Point point : points) {
            if (!point.label().isEmpty()) {
                text.gap()
                        .paragraph(point.label() + ". " + point.sentence()
                                + (point.purpose().isEmpty() ? "" : " " + point.purpose() + ":"));
            }
            if (!point.command().isEmpty()) text.literal("next", point.command());
        }
    }

    private static List<Limit> limits(HuntState hunt, boolean isFull) {
        List<Limit> limits = new ArrayList<>();
        HuntText.caveats(hunt).forEach(sentence -> limits.add(new Limit(sentence, "weaker guarantees")));
        hunt.campaign().unusable().forEach(each -> limits.add(Limit.whole("Not counted: " + each)));
        hunt.triage().notes().forEach(note -> limits.add(Limit.whole(note)));
        hunt.unknownByCause()
                .forEach((cause, runs) ->
                        limits.add(new Limit(HuntText.undecided(cause, runs) + ".", "undecided runs")));
        FeatureCoverage coverage = hunt.coverage();
        if (isFull) {
            limits.add(Limit.whole(notShown(coverage)));
        } else if (!coverage.neverReached().isEmpty()) {
            limits.add(Limit.whole("Not tested: " + coverage.neverReached().size() + " of "
                    + coverage.possible().size() + " faults, workloads and settings"
                    + basicFaultsAmong(coverage.neverReached()) + "."));
        }
        hunt.untested().sentences().forEach(sentence -> limits.add(new Limit(sentence, "untested faults")));
        if (coverage.assertions().containsValue(0)
                || (isFull && !coverage.assertions().isEmpty())) {
            limits.add(new Limit(HuntText.assertions(coverage), "unreached assertions"));
        }
        return limits;
    }

    private static String basicFaultsAmong(List<Feature> features) {
        List<String> faults = BASIC_FAULTS.stream()
                .filter(kind -> features.contains(Feature.of(kind)))
                .map(FaultKind::text)
                .toList();
        return faults.isEmpty() ? "" : ", among them " + String.join(", ", faults);
    }

    /** Returns the runs and findings so far, for a terminal. */
    private static String counts(HuntState hunt) {
        int known = hunt.triage().known().size();
        return (hunt.runsEnded() == 0 ? "" : ", " + Units.count(hunt.runsEnded(), "run"))
                + (hunt.fresh().isEmpty() ? "" : ", " + Units.count(hunt.fresh().size(), "finding"))
                + (known == 0 ? "" : ", " + known + " known");
    }

    /** Follows the time spent. */
    private static String status(HuntState hunt, HuntLimits limits) {
        FeatureCoverage coverage = hunt.coverage();
        return limits.time().map(limit -> " of " + HuntText.time(limit)).orElse("") + ": "
                + Units.count(hunt.runsEnded(), "run") + ", " + hunt.runsPerHour() + " an hour, "
                + coverage.reached().size() + "/" + coverage.possible().size() + " features, "
                + hunt.fresh().size() + " new, " + hunt.triage().known().size() + " known";
    }

    /** The first run may have faults that only record calls, of which one kills and starts the node. */
    private static String withoutFaults(HuntedRun run) {
        return run.seed() == Hunt.PREPARATION_SEED ? "first run" : "no faults";
    }

    private static String nodes(HuntedRun run) {
        return RunFeatures.values(run.features().drawn(), Feature.NODES).stream()
                .map(count -> count + (count.equals("1") ? " node" : " nodes"))
                .collect(joining());
    }

    private static String column(List<String> names, String none) {
        String text = names.isEmpty() ? none : String.join(",", names);
        for (int shown = names.size() - 1; shown > 0 && text.length() > COLUMN_WIDTH; shown--) {
            text = String.join(",", names.subList(0, shown)) + " +" + (names.size() - shown);
        }
        return text.isEmpty() ? "" : text + " ".repeat(Math.max(0, COLUMN_WIDTH - text.length()));
    }

    private static String remark(HuntedRun run, HuntState hunt) {
        if (run.ending() == Ending.UNKNOWN) {
            return "  " + run.cause();
        } else if (!run.triage().fresh().isEmpty()) {
            return HuntText.newFindings(run, hunt).isEmpty()
                    ? "  again " + run.triage().fresh().get(0).id()
                    : "";
        }
        return run.triage().known().stream().map(item -> "  known " + item.id()).collect(joining())
                + (run.excused() ? "  excused violations" : "");
    }

    private static String notShown(FeatureCoverage coverage) {
        List<Feature> never = coverage.neverReached();
        if (never.isEmpty()) {
            return "All " + coverage.possible().size()
                    + " faults, workloads and settings were tested, though not in every combination.";
        }
        String counts =
                never.stream().collect(groupingBy(Feature::dimension, TreeMap::new, counting())).entrySet().stream()
                        .map(each -> each.getValue() + " of "
                                + Units.count(
                                        coverage.possible(each.getKey()).size(),
                                        DIMENSIONS.getOrDefault(each.getKey(), each.getKey())))
                        .collect(joining(", "));
        return "Not tested: " + counts + ".";
    }

    private static String opening(HuntState hunt, Path directory) {
        Shard shard = hunt.campaign().shard();
        return "Hunting on " + hunt.subject().title() + " from seed " + hunt.firstSeed()
                + (shard.equals(Shard.WHOLE) ? "" : ", shard " + shard) + ", in " + directory
                + (hunt.runs().stream().allMatch(run -> run.seed() == Hunt.PREPARATION_SEED)
                        ? ""
                        : "; resuming after " + Units.count(hunt.runsEnded(), "run") + " and "
                                + HuntText.time(hunt.spent()));
    }
}
