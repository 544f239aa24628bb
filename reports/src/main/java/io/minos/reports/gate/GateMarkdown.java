package io.minos.reports.gate;

import static io.minos.reports.Summary.escaped;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Summary;
import io.minos.reports.VerdictMark;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.gate.Coverage.Row;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code gate.md}: the decision for the summary of a CI job, in the order of {@code gate.html}. */
final class GateMarkdown {
    /** Of each list of runs. GitHub refuses the summary of a step that is larger than 1 MiB. */
    private static final int RUNS_MAX = 500;

    private final StringBuilder out = new StringBuilder();

    private GateMarkdown() {}

    static String of(Decision decision) {
        return new GateMarkdown().write(decision);
    }

    private String write(Decision decision) {
        line("## " + VerdictMark.glyph(decision.verdict()) + " " + decision.headline());
        line("");
        line("**" + escaped(decision.sentence()) + "**");
        bugs(decision, decision.blockingBugs(), "");
        bugs(decision, decision.waivedBugs(), "Waived: ");
        findings("Reasons", decision.otherReasons());
        decision.candidates().forEach(this::candidate);
        if (!decision.uncounted().isEmpty()) {
            line("\n" + decision.uncounted());
        }
        decision.caveats().forEach(caveat -> line("\nWaived: " + escaped(caveat.text())));
        waivers("Waivers without effect",
                decision.waivers().stream().filter(use -> use.state() != WaiverUse.State.IN_FORCE).toList());
        List<Finding> violations = decision.findings().stream().filter(Finding::isViolation).toList();
        if (!violations.isEmpty() || !decision.waiversInForce().isEmpty()) {
            line("\n<details><summary>Violations and waivers in detail</summary>");
            findings("Violations", violations);
            waivers("Waivers in force", decision.waiversInForce());
            line("\n</details>");
        }
        decision.candidates().forEach(this::coverage);
        runs("Counted", decision.runs().stream().filter(ListedRun::counted).toList(), "Remarks");
        runs("Not counted", decision.runs().stream().filter(run -> !run.counted()).toList(), "Why not");
        findings("Demands that are met", decision.findings().stream()
                .filter(finding -> finding.verdict() == Verdict.VALID && !finding.isWaived() && !finding.isCaveat())
                .toList());
        decision.rareBugs().ifPresent(sentence -> {
            line("");
            line(sentence);
        });
        line("");
        line("Policy: " + escaped(decision.policy()) + ", on " + decision.day() + ".");
        return out.toString();
    }

    private void bugs(Decision decision, List<Triage.Item> bugs, String prefix) {
        for (Triage.Item bug : bugs) {
            line("\n- **" + escaped(prefix + bug.finding().title()) + ".** " + escaped(decision.describe(bug)
                    + " Example: " + bug.runs().get(0) + ".") + " Name for a waiver: " + Summary.code(bug.id())
                    + TriageText.link(bug.finding().knownBug()).map(url -> " <" + url + ">").orElse(""));
        }
    }

    private void candidate(CandidateSummary summary) {
        String sha256 = summary.candidate().sha256();
        line("\n### What was tested: " + escaped(summary.candidate().name()) + "\n");
        summary.extent().forEach((label, text) -> line("- " + label + ": " + escaped(text)));
        line("- SHA-256 of " + (summary.files().isEmpty() ? "its program" : escaped(summary.files())) + ": "
                + (sha256.isEmpty() ? "not recorded" : Summary.code(sha256)));
        line("- Tested: " + summary.testedText());
    }

    /** Markdown cannot turn a heading upright, so the scenarios, which are fewer, are the columns. */
    private void coverage(CandidateSummary summary) {
        Coverage coverage = summary.coverage();
        List<Row> rows = coverage.rows();
        if (rows.isEmpty()) {
            return;
        }
        table("Checks and faults by scenario: " + summary.candidate().id(),
                Stream.concat(Stream.of("Scenario"), rows.stream().map(Row::scenario)).toArray(String[]::new));
        across("runs", rows, row -> Units.count(row.runs())
                + (row.runs() < row.demanded() ? " of " + Units.count(row.demanded()) : ""));
        across("load", rows, Row::length);
        across("operations", rows, row -> Units.count(row.operations()));
        coverage.faults().forEach(kind -> across("fault " + kind, rows,
                row -> row.faults().containsKey(kind) ? Units.count(row.faults().get(kind)) : "·"));
        coverage.checks().forEach(check -> across("check " + check, rows,
                row -> row.checks().containsKey(check) ? row.checks().get(check).text() : "·"));
    }

    private void across(String name, List<Row> rows, Function<Row, String> cell) {
        row(Stream.concat(Stream.of(name), rows.stream().map(cell)).toArray(String[]::new));
    }

    private void runs(String title, List<ListedRun> runs, String lastColumn) {
        if (runs.isEmpty()) {
            return;
        }
        table(title + ": " + Units.count(runs.size(), "run"),
                "Run", "Verdict", "Build", "Scenario", "Seed", "Load", "Started, UTC", lastColumn);
        runs.stream().limit(RUNS_MAX).forEach(run -> row(run.directory(), run.outcome().name(), run.build(),
                run.scenario(), run.seed(), run.lengthText(), run.startedText(), run.why()));
        if (runs.size() > RUNS_MAX) {
            line("");
            line(GateReports.HTML + " lists " + Units.count(runs.size() - RUNS_MAX) + " more.");
        }
    }

    private void findings(String title, List<Finding> findings) {
        if (!findings.isEmpty()) {
            table(title, "", "Demand", "Finding");
            findings.forEach(finding -> row(finding.isWaived() || finding.ranAndFailed() ? "!"
                    : VerdictMark.glyph(finding.verdict()),
                    finding.label(), finding.text()));
        }
    }

    private void waivers(String title, List<WaiverUse> waivers) {
        if (!waivers.isEmpty()) {
            table(title, "Finding", "Reason", "Owner", "State");
            waivers.forEach(use -> row(use.waiver().subject(), use.waiver().reason(),
                    use.waiver().owner(), use.says()));
        }
    }

    private void table(String title, String... head) {
        line("");
        line("### " + escaped(title));
        line("");
        row(head);
        line("|" + "---|".repeat(head.length));
    }

    private void row(String... cells) {
        line("| " + String.join(" | ", Stream.of(cells).map(Summary::escaped).toList()) + " |");
    }

    private void line(String text) {
        out.append(text).append('\n');
    }
}
