package io.minos.scenarios.hunt;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.reports.finding.ClueText;
import io.minos.reports.plot.Units;
import io.minos.scenarios.campaign.Ending;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.hunt.draw.Feature;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a hunt says on the console. The page and {@code hunt.json} use the same sentences. */
final class HuntText {
    private static final int COLUMN_WIDTH = 34;
    /** The nouns for those dimensions of a feature whose names say too little. */
    private static final Map<String, String> DIMENSIONS = Map.of(Feature.NODES, "cluster size", Feature.PROFILE,
            "test style", Feature.MOMENT, "fault trigger", Feature.CONNECTION, "connection type");
    static final String INDENT = "    ";

    private HuntText() {}

    static String opening(HuntState hunt, Path directory) {
        Shard shard = hunt.campaign().shard();
        return "Hunting on " + hunt.subject().title() + " from seed " + hunt.firstSeed()
                + (shard.equals(Shard.WHOLE) ? "" : ", shard " + shard) + ", in " + directory
                + (hunt.runs().stream().allMatch(run -> run.seed() == Hunt.PREPARATION_SEED) ? ""
                        : "; resuming after " + Units.count(hunt.runsEnded(), "run")
                                + " and " + time(hunt.spent()));
    }

    /** Returns the runs and findings so far, for a terminal. */
    static String counts(HuntState hunt) {
        int known = hunt.triage().known().size();
        return (hunt.runsEnded() == 0 ? "" : ", " + Units.count(hunt.runsEnded(), "run"))
                + (hunt.fresh().isEmpty() ? "" : ", " + Units.count(hunt.fresh().size(), "finding"))
                + (known == 0 ? "" : ", " + known + " known");
    }

    /** Follows the time spent. */
    static String status(HuntState hunt, HuntLimits limits) {
        FeatureCoverage coverage = hunt.coverage();
        return limits.time().map(limit -> " of " + time(limit)).orElse("") + ": "
                + Units.count(hunt.runsEnded(), "run") + ", " + hunt.runsPerHour() + " an hour, "
                + coverage.reached().size() + "/" + coverage.possible().size() + " features, "
                + hunt.fresh().size() + " new, " + hunt.triage().known().size() + " known";
    }

    /** Returns {@code 45s}, {@code 12m05s} or {@code 2h30m}. */
    static String time(Duration time) {
        if (time.toHours() > 0) {
            return String.format(Locale.ROOT, "%dh%02dm", time.toHours(), time.toMinutesPart());
        }
        return time.toMinutes() == 0 ? time.toSeconds() + "s" : time.toMinutes() + "m"
                + (time.toSecondsPart() == 0 ? "" : String.format(Locale.ROOT, "%02ds", time.toSecondsPart()));
    }

    static List<HuntFinding> newFindings(HuntedRun run, HuntState hunt) {
        return hunt.fresh().stream().filter(finding -> finding.firstRun().seed() == run.seed()).toList();
    }

    /** Returns the run's own line, followed by what is new in it. */
    static List<String> ofRun(HuntedRun run, Optional<Judgement> judgement, Duration took, HuntState after,
            Path directory) {
        // Of a run with a verdict, only the faults that took effect are listed.
        List<Feature> features = run.features().met().isEmpty() ? run.features().drawn() : run.features().met();
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "seed %d  %-7s %3d s  %-10s  %-7s  %s  %s%s", run.seed(), run.ending(),
                Math.round(took.toMillis() / 1e3),
                String.join("", RunFeatures.values(features, Feature.PROFILE)), nodes(run),
                column(RunFeatures.values(features, Feature.WORKLOAD), ""),
                column(RunFeatures.values(features, Feature.FAULT), withoutFaults(run)), remark(run, after)).strip());
        for (HuntFinding finding : newFindings(run, after)) {
            lines.add(INDENT + "NEW FINDING " + finding.title());
            lines.add(INDENT + (finding.sentence() + " " + finding.summary() + " " + finding.item().note()).strip());
            finding.otherCrashes().forEach(summary -> lines.add(INDENT + "and " + summary));
            judgement.ifPresent(judged -> ClueText.of(judged, finding.item().finding()).console()
                    .forEach(line -> lines.add(INDENT + line)));
            lines.add(INDENT + "report " + directory.resolve(run.path()).resolve(Reports.HTML));
        }
        if (run.ending() == Ending.FAILED) {
            lines.add(INDENT + "Minos failed in " + directory.resolve(run.path()) + ": " + run.reason());
        }
        return lines;
    }

    /** The first run may have faults that only record calls, of which one kills and starts the node. */
    private static String withoutFaults(HuntedRun run) {
        return run.seed() == Hunt.PREPARATION_SEED ? "first run" : "no faults";
    }

    private static String nodes(HuntedRun run) {
        return RunFeatures.values(run.features().drawn(), Feature.NODES).stream()
                .map(count -> count + (count.equals("1") ? " node" : " nodes")).collect(joining());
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
            return newFindings(run, hunt).isEmpty() ? "  again " + run.triage().fresh().get(0).id() : "";
        }
        return run.triage().known().stream().map(item -> "  known " + item.id()).collect(joining())
                + (run.excused() ? "  excused violations" : "");
    }

    static String shrinking(HuntFinding finding, Duration budget) {
        return INDENT + "Shrinking " + finding.title() + " for up to " + time(budget) + ".";
    }

    static List<String> ofShrinking(ShrinkOutput output) {
        List<String> lines = new ArrayList<>(List.of(INDENT + output.outcome()));
        output.files().forEach((title, file) -> lines.add(INDENT + title + " " + file));
        return lines;
    }

    static List<String> closing(HuntLead lead, String whyOver) {
        HuntState hunt = lead.hunt();
        List<String> lines = new ArrayList<>(List.of("", whyOver + " " + effort(hunt)));
        hunt.campaign().unusable().forEach(each -> lines.add("not counted: " + each));
        lines.addAll(hunt.triage().notes());
        hunt.unknownByCause().forEach((cause, runs) -> lines.add(undecided(cause, runs) + "."));
        lines.add(notShown(hunt.coverage()));
        hunt.pairs().inWords().ifPresent(lines::add);
        hunt.coverage().statesInWords().ifPresent(lines::add);
        lines.addAll(hunt.untested().sentences());
        if (!hunt.coverage().assertions().isEmpty()) {
            lines.add(assertions(hunt.coverage()));
        }
        lines.add("");
        lines.add(headline(hunt));
        lines.addAll(lead.console());
        lines.add("page " + lead.directory().resolve(HuntDirectory.PAGE));
        return lines;
    }

    /** @param cause the check that could not decide, or {@link HuntedRun#NO_CHECK} */
    static String undecided(String cause, List<HuntedRun> runs) {
        return "No verdict in " + Units.count(runs.size(), "run") + (cause.isEmpty() || cause.equals(HuntedRun.NO_CHECK)
                ? "" : ", because the check " + cause + " could not decide");
    }

    static String headline(HuntState hunt) {
        return hunt.campaign().ending() + ": " + verdict(hunt);
    }

    private static String effort(HuntState hunt) {
        return "In " + time(hunt.spent()) + " there " + (hunt.runs().size() == 1 ? "was " : "were ")
                + hunt.campaign().sentence() + ".";
    }

    static String assertions(FeatureCoverage coverage) {
        Collection<Integer> runs = coverage.assertions().values();
        return "The runs met " + Units.count(runs.size() - Collections.frequency(runs, 0)) + " of "
                + Units.count(runs.size(), "known assertion") + ".";
    }

    private static String notShown(FeatureCoverage coverage) {
        List<Feature> never = coverage.neverReached();
        if (never.isEmpty()) {
            return "All " + coverage.possible().size()
                    + " faults, workloads and settings were tested, though not in every combination.";
        }
        String counts = never.stream().collect(groupingBy(Feature::dimension, TreeMap::new, counting())).entrySet()
                .stream().map(each -> each.getValue() + " of " + Units.count(coverage.possible(each.getKey()).size(),
                        DIMENSIONS.getOrDefault(each.getKey(), each.getKey()))).collect(joining(", "));
        return "Not tested: " + counts + ".";
    }

    /** Returns what the hunt has shown, without the name of its ending. */
    static String verdict(HuntState hunt) {
        return Stream.concat(Stream.of(ending(hunt)), caveats(hunt).stream()).collect(joining(" "));
    }

    /** Returns the sentences that limit what the verdict means. */
    static List<String> caveats(HuntState hunt) {
        String weaker = hunt.runs().stream().map(HuntedRun::weakerGuarantees).filter(text -> !text.isEmpty()).distinct()
                .collect(joining("; or "));
        int excused = hunt.excused().size();
        return Stream.of(weaker.isEmpty() ? "" : "The store was checked against weaker guarantees: " + weaker + ".",
                        excused == 0 ? "" : Units.count(excused, "run") + " had violations that these guarantees allow."
                                + " To demand more, give the scenario its own promises.")
                .filter(sentence -> !sentence.isEmpty()).toList();
    }

    /** Returns "3 of 4 runs had a violation, with 1 new finding and 1 known finding." */
    static String found(HuntState hunt) {
        int fresh = hunt.fresh().size();
        int known = hunt.triage().known().size();
        return Units.count(hunt.runs(Ending.INVALID).size()) + " of " + Units.count(hunt.runsEnded(), "run")
                + " had a violation, with " + (fresh == 0 ? "no new finding" : Units.count(fresh, "new finding"))
                + (known == 0 ? "" : " and " + Units.count(known, "known finding")) + ".";
    }

    static String ending(HuntState hunt) {
        String runs = Units.count(hunt.runs().size(), "run");
        int valid = hunt.runs(Ending.VALID).size();
        return switch (hunt.campaign().ending()) {
            case INVALID -> found(hunt) + hunt.campaign().acceptance().map(" "::concat).orElse("");
            case FAILED -> "Minos itself failed in " + hunt.runs(Ending.FAILED).size() + " of " + runs
                    + ". No run showed a violation.";
            case MISSING -> "No run showed a violation, but the hunt lacks " + (hunt.runs(Ending.MISSING).isEmpty()
                    ? Units.count(hunt.campaign().missingShards().size(), "shard") + "."
                    : "the result of " + hunt.runs(Ending.MISSING).size() + " of its " + runs + ".");
            case UNKNOWN, ELSEWHERE -> !hunt.toConfirm().isEmpty() ? "No run proved a violation, but "
                    + hunt.toConfirm().size() + " of " + runs + " had an exit or a hang that may be a bug."
                    : valid == 0 ? "No run came to a verdict, so nothing was shown."
                    : "No run showed a violation, but " + hunt.runs(Ending.UNKNOWN).size() + " of " + runs
                            + " had no verdict, which is more than a fifth.";
            case VALID -> "No violation was found in " + Units.count(valid, "checked run")
                    + ". A rarer bug, or one in what was not tested, may still be there." + untested(hunt);
        };
    }

    private static String untested(HuntState hunt) {
        List<String> kinds = hunt.untested().inAllRuns();
        return kinds.isEmpty() ? "" : " This machine could not inject " + String.join(", ", kinds) + ".";
    }
}
