package io.minos.scenarios.suite;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.reports.CoverageText;
import io.minos.reports.Summary;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code summary.md} of a campaign: the runs by scenario and target, then each that is not valid, the worst first. */
final class CampaignSummary {
    /** More than anybody reads; {@value Campaign#FILE} has all. */
    private static final int ROWS_MAX = 100;

    private final CampaignState campaign;
    private final StringBuilder out = new StringBuilder();

    private CampaignSummary(CampaignState campaign) {
        this.campaign = campaign;
    }

    /** @param coverage by target, of all its runs together */
    static String markdown(CampaignState campaign, Map<String, ApiCoverage> coverage) {
        return new CampaignSummary(campaign).write(coverage);
    }

    private String write(Map<String, ApiCoverage> coverage) {
        List<CampaignRun> runs = campaign.runs().stream().filter(run -> run.ending() != Ending.ELSEWHERE).toList();
        line("# " + campaign.ending().text().toUpperCase(Locale.ROOT));
        line("");
        line("**" + campaign.sentence() + ".** Suite: " + escaped(campaign.suite()) + (campaign.shard().equals(Shard.WHOLE) ? "" : "; shard: " + campaign.shard()));
        if (campaign.isHunt()) {
            line("");
            line("[hunt.html](hunt.html) has the findings, and what was never reached.");
        }
        table(runs);
        skippedFaults(runs);
        violations(runs);
        notValid(runs.stream().filter(run -> run.ending() != Ending.VALID).sorted(Comparator.comparing(CampaignRun::ending).reversed()).toList());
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
            heading("Faults that the target cannot have, and that were skipped");
            lines.forEach(this::line);
        }
    }

    private static String counts(List<CampaignRun> runs) {
        return new TreeMap<>(by(runs, CampaignRun::ending)).descendingMap().entrySet().stream()
                .map(each -> each.getValue().size() + " " + (each.getKey() == Ending.VALID ? "valid" : "**" + each.getKey().text() + "**")).collect(Collectors.joining(", "));
    }

    /** Runs that broke a promise in the same way most likely have one cause. */
    private void violations(List<CampaignRun> runs) {
        Map<String, CampaignRun> first = new LinkedHashMap<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        runs.forEach(run -> run.fingerprints().forEach(fingerprint -> {
            first.putIfAbsent(fingerprint, run);
            counts.merge(fingerprint, 1, Integer::sum);
        }));
        if (!first.isEmpty()) {
            heading("Violations");
            row("Fingerprint", List.of("Runs", "First"));
            row("---", List.of("--:", "---"));
            first.forEach((fingerprint, run) -> row(escaped(fingerprint), List.of(counts.get(fingerprint).toString(), link(run))));
        }
    }

    private void notValid(List<CampaignRun> runs) {
        if (runs.isEmpty()) {
            return;
        }
        heading("Not valid");
        row("Ending", List.of("Run", "Why"));
        row("---", List.of("---", "---"));
        runs.stream().limit(ROWS_MAX).forEach(run -> row(run.ending().text(), List.of(link(run), escaped(run.sentence()))));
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
