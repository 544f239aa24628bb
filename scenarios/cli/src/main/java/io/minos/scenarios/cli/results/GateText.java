package io.minos.scenarios.cli.results;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Triage;
import io.minos.reports.gate.CandidateSummary;
import io.minos.reports.gate.Decision;
import io.minos.reports.gate.Finding;
import io.minos.reports.gate.ListedRun;
import io.minos.reports.gate.WaiverUse;
import io.minos.reports.plot.Units;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a gate's decision on the terminal. Its last line is the decision. */
final class GateText {
    private static final int RUNS_MAX = 20;

    private GateText() {}

    static void print(PrintWriter out, Decision decision) {
        decision.blockingBugs().forEach(bug -> row(out, "AGAINST", "bug", text(decision, bug)));
        decision.waivedBugs().forEach(bug -> row(out, "waived", "bug", text(decision, bug)));
        decision.caveats().forEach(doubt -> row(out, "waived", doubt.rule(), about(doubt) + doubt.text()));
        Map<Boolean, List<Finding>> byRoutine = shown(decision).stream()
                .collect(Collectors.partitioningBy(
                        finding -> Screen.brief(out).isPresent() && finding.verdict() == Verdict.VALID));
        for (Finding finding : byRoutine.get(false)) {
            String mark = switch (finding.verdict()) {
                case VALID -> finding.ranAndFailed() ? "ran" : "ok";
                case INVALID -> "AGAINST";
                case UNKNOWN -> "MISSING";
            };
            row(out, mark, finding.rule(), about(finding) + finding.text());
        }
        if (!byRoutine.get(true).isEmpty()) {
            row(
                    out,
                    "ok",
                    Units.count(byRoutine.get(true).size(), "demand"),
                    "on "
                            + byRoutine.get(true).stream()
                                    .map(Finding::rule)
                                    .distinct()
                                    .collect(Collectors.joining(", "))
                            + "; --verbose lists them");
        }
        for (WaiverUse use : decision.waivers()) {
            if (use.state() != WaiverUse.State.IN_FORCE
                    || use.waiver().finding().isEmpty()) {
                row(
                        out,
                        use.state() == WaiverUse.State.IN_FORCE ? "waiver" : "WAIVER",
                        use.waiver().owner(),
                        use.waiver().subject() + ": " + use.says());
            }
        }
        out.println();
        runs(out, decision);
        Screen.verdict(out, decision.headline(), decision.sentence());
    }

    private static String about(Finding finding) {
        String about = finding.title().substring(finding.rule().length()).strip();
        return about.isEmpty() ? "" : about + ": ";
    }

    private static void runs(PrintWriter out, Decision decision) {
        List<ListedRun> uncounted =
                decision.runs().stream().filter(run -> !run.counted()).toList();
        uncounted.stream()
                .limit(RUNS_MAX)
                .forEach(run -> Screen.row(
                        out,
                        "not counted: ",
                        run.directory() + ": " + run.why()
                                + (run.outcome() == ListedRun.Outcome.INVALID ? " That run is INVALID." : "")));
        if (uncounted.size() > RUNS_MAX) {
            out.println("not counted: " + (uncounted.size() - RUNS_MAX) + " more, which the reports of --out list");
        }
        for (CandidateSummary summary : decision.candidates()) {
            Screen.row(
                    out,
                    "candidate ",
                    summary.candidate().id()
                            + (summary.files().isEmpty() ? "" : " (" + summary.files() + ")")
                            + (summary.tested().isEmpty() ? "" : ", tested " + summary.testedText()));
            summary.extent()
                    .forEach((label, text) -> Screen.row(
                            out, String.format(Locale.ROOT, "  %-10s ", label.toLowerCase(Locale.ROOT)), text));
        }
        decision.rareBugs().ifPresent(sentence -> Screen.row(out, "", sentence));
    }

    private static String text(Decision decision, Triage.Item bug) {
        return bug.finding().title() + ". " + decision.describe(bug) + " Example: "
                + bug.runs().get(0) + ". Name for a waiver: " + bug.id();
    }

    /** The bugs stand for their violations, which the reports list. */
    private static List<Finding> shown(Decision decision) {
        List<Finding> caveats = decision.caveats();
        return Stream.concat(
                        decision.otherReasons().stream(),
                        decision.findings().stream()
                                .filter(finding -> finding.verdict() == Verdict.VALID
                                        && !finding.isViolation()
                                        && !caveats.contains(finding)))
                .toList();
    }

    private static void row(PrintWriter out, String mark, String rule, String text) {
        Screen.row(out, String.format(Locale.ROOT, "  %-8s %-14s ", mark, PlainText.line(rule)), text);
    }
}
