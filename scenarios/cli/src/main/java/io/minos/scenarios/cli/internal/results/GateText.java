package io.minos.scenarios.cli.internal.results;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.CandidateSummary;
import io.minos.reports.gate.Decision;
import io.minos.reports.gate.Finding;
import io.minos.reports.gate.ListedRun;
import io.minos.reports.gate.WaiverUse;
import io.minos.reports.internal.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.scenarios.console.internal.Screen;
import io.minos.scenarios.logs.internal.PlainText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints a gate's decision on the terminal. Its last line is the decision. */
final class GateText {
    private static final int RUNS_MAX = 20;
    /** These rules demand nothing. They say why a SHIP is worth less, so even a brief screen shows them. */
    private static final Set<String> CAVEATS = Set.of("plan", "promises", "lostWrites", "degraded");

    private GateText() {}

    static void print(PrintWriter out, Decision decision) {
        TriageText.console(decision.triage()).forEach(line -> Screen.row(out, "", line));
        if (!decision.triage().all().isEmpty()) {
            out.println();
        }
        Map<Boolean, List<Finding>> byRoutine = shown(decision).stream()
                .collect(Collectors.partitioningBy(finding -> Screen.brief(out).isPresent() && isRoutine(finding)));
        for (Finding finding : byRoutine.get(false)) {
            String mark = switch (finding.verdict()) {
                case VALID -> "ok";
                case INVALID -> "AGAINST";
                case UNKNOWN -> "MISSING";
            };
            String about = finding.title().substring(finding.rule().length()).strip();
            row(out, mark, finding.rule(), (about.isEmpty() ? "" : about + ": ") + finding.text());
        }
        if (!byRoutine.get(true).isEmpty()) {
            row(out, "ok", Units.count(byRoutine.get(true).size(), "demand"), "on " + byRoutine.get(true).stream()
                    .map(Finding::rule).distinct().collect(Collectors.joining(", ")) + "; --verbose lists them");
        }
        for (WaiverUse use : decision.waivers()) {
            if (use.state() != WaiverUse.State.IN_FORCE || use.waiver().finding().isEmpty()) {
                row(out, use.state() == WaiverUse.State.IN_FORCE ? "waiver" : "WAIVER", use.waiver().owner(),
                        use.waiver().subject() + ": " + use.says());
            }
        }
        out.println();
        List<ListedRun> uncounted = decision.runs().stream().filter(run -> !run.counted()).toList();
        uncounted.stream().limit(RUNS_MAX)
                .forEach(run -> Screen.row(out, "not counted: ", run.directory() + ": " + run.why()
                        + (run.outcome() == ListedRun.Outcome.INVALID ? " That run is INVALID." : "")));
        if (uncounted.size() > RUNS_MAX) {
            out.println("not counted: " + (uncounted.size() - RUNS_MAX) + " more, which the reports of --out list");
        }
        for (CandidateSummary summary : decision.candidates()) {
            Screen.row(out, "candidate ", summary.candidate().id()
                    + (summary.files().isEmpty() ? "" : " (" + summary.files() + ")") + ": " + summary.countedText()
                    + "; tested: " + summary.testedText());
            summary.notes().forEach(note -> Screen.row(out, "note: ", note));
        }
        if (!decision.candidates().isEmpty()) {
            Screen.row(out, "", decision.clean().sentence());
        }
        Screen.verdict(out, decision.headline(), decision.sentence());
    }

    /** Of the violations, only the gravest symptom of each new bug is printed. The reports have all. */
    private static List<Finding> shown(Decision decision) {
        List<String> examples = decision.triage().fresh().stream().map(item -> item.finding().fingerprints().get(0))
                .toList();
        return decision.findings().stream()
                .filter(finding -> !finding.isViolation() || examples.contains(finding.subject())).toList();
    }

    private static boolean isRoutine(Finding finding) {
        return finding.verdict() == Verdict.VALID && !finding.isViolation() && !CAVEATS.contains(finding.rule());
    }

    private static void row(PrintWriter out, String mark, String rule, String text) {
        Screen.row(out, String.format(Locale.ROOT, "  %-8s %-14s ", mark, PlainText.line(rule)), text);
    }
}
