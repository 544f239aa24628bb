package io.minos.scenarios.campaign;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.reports.CoverageText;
import io.minos.reports.Summary;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code summary.md} of a campaign: the findings, the runs by scenario and target, and those that are not valid. */
final class CampaignSummary {
    /** More than anybody reads; {@value Campaign#FILE} has all. */
    private static final int ROWS_MAX = 100;

    private final CampaignState campaign;
    private final StringBuilder out = new StringBuilder();

    private CampaignSummary(CampaignState campaign) {
        this.campaign = campaign;
    }

    /** @param coverage by target, of all its runs together */
    static String markdown(CampaignState campaign, String opening, Triage triage, Set<String> retried,
            Map<String, ApiCoverage> coverage, List<String> gaps) {
        return new CampaignSummary(campaign).write(opening, triage, retried, coverage, gaps);
    }

    private String write(String opening, Triage triage, Set<String> retried, Map<String, ApiCoverage> coverage,
            List<String> gaps) {
        List<CampaignRun> runs = campaign.runs().stream().filter(run -> run.ending() != Ending.ELSEWHERE).toList();
        String shard = campaign.shard().equals(Shard.WHOLE) ? "" : "; shard: " + campaign.shard();
        if (opening.isEmpty()) {
            line("# " + campaign.ending().text().toUpperCase(Locale.ROOT));
            line("");
            out.append(TriageText.markdown(triage));
            campaign.acceptance().ifPresent(sentence -> line(sentence + "\n"));
            line("**" + campaign.sentence() + ".** Suite: " + escaped(campaign.suite()) + shard);
        } else {
            line(opening + campaign.sentence() + shard + ".");
        }
        gaps.forEach(sentence -> line("\n" + escaped(sentence)));
        if (campaign.isHunt()) {
            line("");
            line("[hunt.html](hunt.html) has the findings, and what was never reached.");
        }
        table(runs);
        campaign.assurances().forEach(sentence -> line("\n" + escaped(sentence)));
        skippedFaults(runs);
        if (!retried.isEmpty()) {
            line("\nRepeated after an undecided attempt: " + escaped(String.join(", ", retried)) + ".");
        }
        notValid(runs, triage);
        coverage.forEach((target, table) -> {
            heading("Coverage of all runs on " + escaped(target));
            new CoverageText(table).markdown().forEach(this::line);
        });
        if (!campaign.unusable().isEmpty()) {
            heading("Found and not counted: " + campaign.unusable().size());
            campaign.unusable().forEach(each -> line("- " + escaped(each)));
        }
        return out.toString();
    }

    private void table(List<CampaignRun> runs) {
        List<String> targets = runs.stream().map(CampaignRun::target).distinct().toList();
        heading("Runs");
        row("Scenario", targets.stream().map(CampaignSummary::escaped).toList());
        row("---", targets.stream().map(target -> "---").toList());
        by(runs, CampaignRun::scenario).forEach((scenario, all) ->
                row(escaped(scenario), targets.stream().map(target -> counts(all.stream().filter(run -> run.target().equals(target)).toList())).toList()));
    }

    private void skippedFaults(List<CampaignRun> runs) {
        List<String> lines = runs.stream().filter(run -> !run.skippedFaults().isEmpty())
                .map(run -> "- " + escaped(run.scenario() + " on " + run.target() + ": " + run.skippedFaults()))
                .distinct().toList();
        if (!lines.isEmpty()) {
            heading("Faults that were skipped");
            lines.forEach(this::line);
        }
    }

    private static String counts(List<CampaignRun> runs) {
        return new TreeMap<>(by(runs, CampaignRun::ending)).descendingMap().entrySet().stream()
                .map(each -> each.getValue().size() + " " + (each.getKey() == Ending.VALID ? "valid" : "**" + each.getKey().text() + "**")).collect(Collectors.joining(", "));
    }

    private void notValid(List<CampaignRun> runs, Triage triage) {
        Map<String, String> fresh = namesByRun(triage.fresh());
        Map<String, String> known = namesByRun(triage.known());
        Map<Boolean, List<CampaignRun>> byFolded = runs.stream().filter(run -> run.ending() != Ending.VALID)
                .sorted(Comparator.comparing(CampaignRun::outcome).reversed()).collect(Collectors.partitioningBy(
                        run -> known.containsKey(run.name()) && !fresh.containsKey(run.name())
                                && run.doubt().isEmpty()));
        if (!byFolded.get(false).isEmpty()) {
            heading("Not valid");
            rows(byFolded.get(false),
                    run -> fresh.containsKey(run.name()) ? "New: " + fresh.get(run.name()) + "." : run.reason());
        }
        if (!byFolded.get(true).isEmpty()) {
            line("\n<details><summary>" + Quantity.of(byFolded.get(true).size(), "run")
                    + " with only known findings</summary>\n");
            rows(byFolded.get(true), run -> known.get(run.name()));
            line("\n</details>");
        }
    }

    private static Map<String, String> namesByRun(List<Triage.Item> items) {
        Map<String, String> names = new HashMap<>();
        items.forEach(item -> item.runs().forEach(run -> names.merge(run, item.id(), (all, id) -> all + ", " + id)));
        return names;
    }

    private void rows(List<CampaignRun> runs, Function<CampaignRun, String> why) {
        row("Ending", List.of("Run", "Why"));
        row("---", List.of("---", "---"));
        runs.stream().limit(ROWS_MAX)
                .forEach(run -> row(run.ending().text(), List.of(link(run), escaped(why.apply(run)))));
        if (runs.size() > ROWS_MAX) {
            line("");
            line((runs.size() - ROWS_MAX) + " more are in " + CampaignState.FILE + ".");
        }
    }

    private static String link(CampaignRun run) {
        return run.started().isEmpty() ? run.name() : "[" + run.name() + "](" + CampaignDirectory.RUNS + "/" + run.name() + "/report.html)";
    }

    /** In the order of their first ones. */
    private static <K> Map<K, List<CampaignRun>> by(List<CampaignRun> runs, Function<CampaignRun, K> key) {
        return runs.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static String escaped(String text) {
        return Summary.escaped(text);
    }

    private void heading(String text) {
        line("");
        line("## " + text);
        line("");
    }

    private void row(String first, List<String> others) {
        line("| " + first + " | " + String.join(" | ", others) + " |");
    }

    private void line(String text) {
        out.append(text).append('\n');
    }
}
