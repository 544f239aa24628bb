package io.minos.scenarios.hunt;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Reports;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.campaign.Ending;
import io.minos.scenarios.hunt.draw.Feature;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.os.terminal.Brief.Limit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a hunt says on a terminal: its findings as they come, and its verdict. */
final class BriefHunt {
    /** A reader of a pass assumes that these were tried, so it names those that were not. */
    private static final List<FaultKind> BASIC_FAULTS =
            List.of(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE, FaultKind.POWER_CUT, FaultKind.DISK_FULL);

    private BriefHunt() {}

    /** A run without news only counts in the line of progress, and in the closing lines. */
    static void ofRun(Brief brief, HuntedRun run, Optional<Judgement> judgement, HuntState after, Path directory) {
        List<HuntFinding> findings = HuntText.newFindings(run, after);
        for (HuntFinding finding : findings) {
            brief.gap().alert("finding", finding.title() + ", with seed " + run.seed());
            brief.row("", finding.sentence() + " " + finding.summary() + " " + finding.item().note());
            finding.otherCrashes().forEach(summary -> brief.row("", "and " + summary));
            judgement.filter(any -> finding.equals(findings.get(0)))
                    .flatMap(judged -> RunFindings.examples(judged, finding.item().finding()).stream().findFirst())
                    .ifPresent(example -> brief.counterexample(example.check(), example.anomaly()));
            judgement.ifPresent(judged -> brief.clues(ClueText.of(judged, finding.item().finding())));
        }
        if (!findings.isEmpty()) {
            brief.file("report", directory.resolve(run.path()).resolve(Reports.HTML));
        }
        judgement.stream().flatMap(judged -> judged.faults().stream()).filter(fault -> fault.healedNanos() == null)
                .forEach(fault -> brief.alert("UNHEALED", fault.kind() + " " + String.join(",", fault.target())
                        + ", with seed " + run.seed()));
        if (run.ending() == Ending.FAILED) {
            brief.outcome(run.ending().name(),
                    "Minos failed in " + directory.resolve(run.path()) + ": " + run.reason());
        }
    }

    static void closing(Brief brief, HuntLead lead, String whyOver) {
        HuntState hunt = lead.hunt();
        brief.gap().verdict(hunt.campaign().ending().name(), HuntText.ending(hunt));
        brief.row("hunted", HuntText.time(hunt.spent()) + ", " + hunt.campaign().sentence() + ". " + whyOver);
        List<HuntLead.Point> points = lead.points();
        brief.limits(limits(hunt), 1 + points.size(), "the report");
        brief.file("report", lead.directory().resolve(HuntDirectory.PAGE));
        for (HuntLead.Point point : points) {
            if (!point.label().isEmpty()) {
                brief.gap().paragraph(point.label() + ". " + point.sentence()
                        + (point.purpose().isEmpty() ? "" : " " + point.purpose() + ":"));
            }
            if (!point.command().isEmpty()) {
                brief.literal("next", point.command());
            }
        }
    }

    private static String basicFaultsAmong(List<Feature> features) {
        List<String> faults = BASIC_FAULTS.stream().filter(kind -> features.contains(Feature.of(kind)))
                .map(FaultKind::text).toList();
        return faults.isEmpty() ? "" : ", among them " + String.join(", ", faults);
    }

    private static List<Limit> limits(HuntState hunt) {
        List<Limit> limits = new ArrayList<>();
        HuntText.caveats(hunt).forEach(sentence -> limits.add(new Limit(sentence, "weaker guarantees")));
        hunt.campaign().unusable().forEach(each -> limits.add(Limit.whole("Not counted: " + each + ".")));
        hunt.triage().notes().forEach(note -> limits.add(Limit.whole(note)));
        hunt.unknownByCause().forEach((cause, runs) -> limits.add(
                new Limit(HuntText.undecided(cause, runs) + ".", "undecided runs")));
        FeatureCoverage coverage = hunt.coverage();
        if (!coverage.neverReached().isEmpty()) {
            limits.add(Limit.whole("Not tested: " + coverage.neverReached().size() + " of " + coverage.possible().size()
                    + " faults, workloads and settings" + basicFaultsAmong(coverage.neverReached()) + "."));
        }
        hunt.untested().sentences()
                .forEach(sentence -> limits.add(new Limit(sentence, "untested faults")));
        if (coverage.assertions().containsValue(0)) {
            limits.add(new Limit(HuntText.assertions(coverage), "unreached assertions"));
        }
        return limits;
    }
}
