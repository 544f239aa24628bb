package io.minos.scenarios.campaign;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.reports.CoverageSection;
import io.minos.reports.Reports;
import io.minos.reports.document.Markdown;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.scenarios.pool.Ending;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code summary.md} of a campaign: the findings, the runs by scenario and target, and those that failed. */
record CampaignSummary(Markup page, CampaignState campaign, Triage triage) {
    /** Nobody reads more, and {@value CampaignState#FILE} has all. */
    private static final int ROWS_MAX = 100;

    /**
     * @param opening a hunt's verdict and findings, in place of the campaign's
     * @param coverage by target, of all its runs together
     */
    String markdown(
            Optional<Markup> opening, Set<String> retried, Map<String, ApiCoverage> coverage, List<String> gaps) {
        List<CampaignRun> runs = campaign.runs().stream()
                .filter(run -> run.ending() != Ending.ELSEWHERE)
                .toList();
        String shard = campaign.shard().equals(Shard.WHOLE) ? "" : "; shard: " + campaign.shard();
        if (opening.isPresent()) {
            page.text(opening.get()).paragraph(campaign.sentence() + shard + ".");
        } else {
            TriageText.write(page.leaf("h1", campaign.ending()), triage);
            page.paragraph(campaign.acceptance().orElse(""))
                    .paragraph(Markup.strong(campaign.sentence() + "."), " Suite: " + campaign.suite() + shard);
        }
        gaps.forEach(page::paragraph);
        if (campaign.isHunt()) {
            page.paragraph(Markup.link("hunt.html", "hunt.html"), " has the findings, and what was never reached.");
        }
        page.section("Runs", () -> matrix(runs));
        campaign.assurances().forEach(page::paragraph);
        page.section(
                "Faults that were skipped",
                () -> page.list(
                        "",
                        runs.stream()
                                .filter(run -> !run.skippedFaults().isEmpty())
                                .map(run -> run.scenario() + " on " + run.target() + ": " + run.skippedFaults())
                                .distinct()
                                .toList()));
        if (!retried.isEmpty()) {
            page.paragraph("Repeated after an undecided attempt: ", String.join(", ", retried), ".");
        }
        notValid(runs);
        coverage.forEach((target, table) ->
                page.section("Coverage of all runs on " + target, new CoverageSection(page, table)::gaps));
        return Markdown.of(
                page.section("Not counted: " + campaign.unusable().size(), () -> page.list("", campaign.unusable())));
    }

    private void matrix(List<CampaignRun> runs) {
        List<String> targets = runs.stream().map(CampaignRun::target).distinct().toList();
        Table table = page.table("", "Scenario", targets.stream());
        runs.stream()
                .collect(Collectors.groupingBy(CampaignRun::scenario, LinkedHashMap::new, Collectors.toList()))
                .forEach((scenario, all) -> table.row(
                        scenario,
                        targets.stream()
                                .map(target -> counts(
                                        all.stream().filter(run -> run.target().equals(target))))));
    }

    private static Markup counts(Stream<CampaignRun> runs) {
        var cell = new Markup();
        var counts = runs.collect(Collectors.groupingBy(CampaignRun::ending, TreeMap::new, Collectors.counting()));
        counts.descendingMap()
                .forEach((ending, count) -> cell.text(
                        ending == counts.lastKey() ? "" : ", ",
                        count + " ",
                        ending == Ending.VALID ? ending.text() : Markup.strong(ending.text())));
        return cell;
    }

    private void notValid(List<CampaignRun> runs) {
        Map<String, String> fresh = namesByRun(triage.fresh());
        Map<String, String> known = namesByRun(triage.known());
        Map<Boolean, List<CampaignRun>> byFolded = runs.stream()
                .filter(run -> run.ending() != Ending.VALID)
                .sorted(Comparator.comparing(CampaignRun::outcome).reversed())
                .collect(Collectors.partitioningBy(run -> known.containsKey(run.name())
                        && !fresh.containsKey(run.name())
                        && run.doubt().isEmpty()));
        page.section(
                "Not valid",
                () -> rows(
                        byFolded.get(false),
                        run -> fresh.containsKey(run.name()) ? "New: " + fresh.get(run.name()) + "." : run.reason()));
        page.fold(
                Quantity.of(byFolded.get(true).size(), "run") + " with only known findings",
                () -> rows(byFolded.get(true), run -> known.get(run.name())));
    }

    private static Map<String, String> namesByRun(List<Triage.Item> items) {
        Map<String, String> names = new HashMap<>();
        items.forEach(item -> item.runs().forEach(run -> names.merge(run, item.id(), (all, id) -> all + ", " + id)));
        return names;
    }

    private void rows(List<CampaignRun> runs, Function<CampaignRun, String> why) {
        Table table = page.table("", "Ending", "Run", "Why");
        runs.stream()
                .limit(ROWS_MAX)
                .forEach(run -> table.row(
                        run.ending().text(),
                        run.started().isEmpty()
                                ? run.name()
                                : Markup.link(
                                        run.name(), CampaignDirectory.RUNS + "/" + run.name() + "/" + Reports.HTML),
                        why.apply(run)));
        if (runs.size() > ROWS_MAX) page.paragraph(runs.size() - ROWS_MAX, " more are in " + CampaignState.FILE + ".");
    }
}
