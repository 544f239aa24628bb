package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.PageHead;
import io.minos.reports.TableHead;
import io.minos.reports.VerdictMark;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code gate.html}: one file that needs no network and runs no script. Its first screen has the decision, its reasons
 * and what was tested, for a reader who does not know Minos. The details follow: checks, runs and demands.
 */
final class GateHtml {
    private static final String INTRODUCTION = "In each run, Minos sends operations to a cluster of nodes (n1, n2, …), "
            + "injects faults, and checks the store's guarantees. The policy says how much testing a release needs.";
    /** Bugs of these rates are shown: one run of so many. */
    private static final List<Long> RATES = List.of(2L, 10L, 100L, 1000L);
    /** A longer list of a finding's runs is folded. */
    private static final int FEW = 3;
    /** A longer table of runs is folded, so that what follows it can be found. */
    private static final int ROWS_OPEN_MAX = 60;

    /** Further reasons are folded, so that what was tested stays on the first screen. */
    private static final int REASONS_OPEN_MAX = 3;

    private final Decision decision;
    private final Map<String, String> links;
    private final Markup page = new Markup();

    private GateHtml(Decision decision, Map<String, String> links) {
        this.decision = decision;
        this.links = links;
    }

    /** @param links of runs to their reports */
    static String of(Decision decision, Map<String, String> links) {
        return new GateHtml(decision, links).write();
    }

    private String write() {
        PageHead.write(page, decision.headline() + ": " + decision.sentence(),
                PageHead.styleSheet(GateHtml.class, "gate.css"));
        page.open("body");
        header();
        page.open("main");
        tested();
        limits();
        waivers("Waivers without effect",
                decision.waivers().stream().filter(use -> use.state() != WaiverUse.State.IN_FORCE).toList());
        violations();
        for (CandidateSummary summary : decision.candidates()) {
            page.open("section").leaf("h2", "Checks and faults by scenario" + suffix(summary));
            CoverageTable.write(page, summary.coverage());
            page.close();
        }
        runs("Counted", decision.runs().stream().filter(ListedRun::counted).toList(), "Remarks");
        runs("Not counted", decision.runs().stream().filter(run -> !run.counted()).toList(), "Why not");
        met();
        if (decision.rareBugs().isPresent()) {
            decision.candidates().forEach(this::cleanRuns);
        }
        page.close().open("footer").text("Written by ").leaf("code", "minos gate").text(".").close();
        return page.close().close() + "\n";
    }

    private String suffix(CandidateSummary summary) {
        return decision.candidates().size() > 1 ? ": " + summary.candidate().id() : "";
    }

    private void header() {
        page.open("header", "class",
                VerdictMark.css(decision.verdict()) + (decision.restsOnWaivers() ? " with-waivers" : ""));
        page.open("p", "class", "eyebrow").text("Minos gate").leaf("span", decision.policy())
                .leaf("span", "decided on " + decision.day()).close();
        page.open("h1").leaf("span", VerdictMark.glyph(decision.verdict()), "class", "glyph", "aria-hidden", "true")
                .text(decision.headline()).close();
        page.leaf("p", decision.sentence(), "class", "lead");
        List<Runnable> reasons = new ArrayList<>();
        decision.blockingBugs().forEach(bug -> reasons.add(() -> bug(bug, Verdict.INVALID, "")));
        decision.otherReasons().forEach(finding -> reasons.add(() -> finding(finding)));
        decision.waivedBugs().forEach(bug -> reasons.add(() -> bug(bug, Verdict.UNKNOWN, "Waived: ")));
        int open = reasons.size() == REASONS_OPEN_MAX + 1 ? reasons.size() : Math.min(reasons.size(), REASONS_OPEN_MAX);
        reasons.subList(0, open).forEach(Runnable::run);
        if (open < reasons.size()) {
            page.open("details").leaf("summary", Units.count(reasons.size() - open) + " more");
            reasons.subList(open, reasons.size()).forEach(Runnable::run);
            page.close();
        }
        page.close();
    }

    private void bug(Triage.Item bug, Verdict verdict, String prefix) {
        page.open("div", "class", "finding " + VerdictMark.css(verdict));
        page.open("h3").leaf("span", verdict == Verdict.INVALID ? VerdictMark.glyph(verdict) : "!", "class", "mark",
                "aria-hidden", "true").text(prefix + bug.finding().title()).close();
        page.leaf("p", decision.describe(bug)).open("ul").open("li").text("Example: ");
        link(bug.runs().get(0));
        page.close().open("li").text("Name for a waiver: ");
        TriageText.link(bug.finding().knownBug()).ifPresentOrElse(url -> page.leaf("a", bug.id(), "href", url),
                () -> page.leaf("code", bug.id()));
        page.close().close().close();
    }

    private void tested() {
        page.open("section").leaf("h2", "What was tested").leaf("p", INTRODUCTION, "class", "intro");
        for (CandidateSummary summary : decision.candidates()) {
            page.open("dl", "class", "candidate").leaf("dt", "Build").open("dd").leaf("b", summary.candidate().name())
                    .text(summary.tested().isEmpty() ? "" : ", tested " + summary.testedText()).close();
            summary.extent().forEach((label, text) -> page.leaf("dt", label).leaf("dd", text));
            page.leaf("dt", "SHA-256").open("dd", "class", "digest");
            if (summary.candidate().sha256().isEmpty()) {
                page.text("not recorded");
            } else {
                page.leaf("code", summary.candidate().sha256())
                        .text(" of " + (summary.files().isEmpty() ? "its program" : summary.files()));
            }
            page.close().close();
        }
        if (!decision.uncounted().isEmpty()) {
            page.open("p", "class", "aside").leaf("a", decision.uncounted(), "href", "#not-counted").close();
        }
        page.close();
    }

    private void limits() {
        if (decision.candidates().isEmpty() || (decision.rareBugs().isEmpty() && decision.caveats().isEmpty())) {
            return;
        }
        page.open("section").leaf("h2", "Limits of this evidence");
        for (Finding caveat : decision.caveats()) {
            page.open("div", "class", "caveat")
                    .text((caveat.target().isEmpty() ? "" : caveat.target() + ": ") + caveat.says());
            page.open("details").leaf("summary", "Which runs");
            list(caveat.places());
            page.close().close();
        }
        decision.rareBugs().ifPresent(sentence -> page.leaf("p", sentence, "class", "caveat"));
        page.close();
    }

    private void met() {
        List<Finding> findings = decision.findings().stream().filter(finding -> finding.verdict() == Verdict.VALID
                && !finding.isViolation() && !finding.isCaveat()).toList();
        if (findings.isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", "Demands that are met");
        findings.forEach(this::finding);
        page.close();
    }

    /** The header names the bugs, so their violations and waivers are folded. */
    private void violations() {
        List<Finding> violations = decision.findings().stream().filter(Finding::isViolation).toList();
        if (violations.isEmpty() && decision.waiversInForce().isEmpty()) {
            return;
        }
        page.open("section").open("details").leaf("summary", "Violations and waivers in detail");
        violations.forEach(this::finding);
        waivers("Waivers in force", decision.waiversInForce());
        page.close().close();
    }

    private void finding(Finding finding) {
        boolean warns = finding.ranAndFailed();
        page.open("div", "class", "finding " + VerdictMark.css(warns ? Verdict.UNKNOWN : finding.verdict()));
        page.open("h3").leaf("span", warns ? "!" : VerdictMark.glyph(finding.verdict()), "class", "mark",
                "aria-hidden", "true");
        page.text(finding.label()).close().leaf("p", finding.says());
        places(finding.places());
        page.close();
    }

    private void places(List<Place> places) {
        if (places.size() > FEW) {
            page.open("details").leaf("summary", "Which runs");
        }
        list(places);
        if (places.size() > FEW) {
            page.close();
        }
    }

    private void list(List<Place> places) {
        if (!places.isEmpty()) {
            page.open("ul");
            for (Place place : places) {
                page.open("li");
                link(place.run());
                page.text(place.says().isEmpty() ? "" : ": " + place.says()).close();
            }
            page.close();
        }
    }

    private void link(String run) {
        if (links.containsKey(run)) {
            page.leaf("a", run, "href", links.get(run));
        } else {
            page.text(run);
        }
    }

    private void waivers(String title, List<WaiverUse> waivers) {
        if (waivers.isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", title);
        for (WaiverUse use : waivers) {
            page.open("div", "class", "finding unknown").leaf("h3", use.waiver().subject());
            page.open("p").leaf("b", "Waiver of " + use.waiver().owner() + ". " + use.says()).text(" ")
                    .leaf("q", use.waiver().reason()).close();
            page.close();
        }
        page.close();
    }

    private void runs(String title, List<ListedRun> runs, String lastColumn) {
        if (runs.isEmpty()) {
            return;
        }
        boolean counted = runs.get(0).counted();
        boolean builds = counted && decision.candidates().size() > 1;
        page.open("section", "id", counted ? "counted" : "not-counted")
                .leaf("h2", title + ": " + Units.count(runs.size(), "run"));
        if (runs.size() > ROWS_OPEN_MAX) {
            page.open("details").leaf("summary", "Show them");
        }
        page.open("div", "class", "scroll").open("table", "class", "runs");
        boolean remarks = builds || runs.stream().anyMatch(run -> !run.why().isEmpty());
        TableHead.write(page, "Run", "Verdict", "Scenario", ">Seed", ">Load", "Started, UTC",
                remarks ? lastColumn : "");
        page.open("tbody");
        for (ListedRun run : runs) {
            page.open("tr").open("td");
            link(run.directory());
            page.close().open("td").leaf("span", run.outcome(), "class", "badge " + css(run.outcome())).close()
                    .leaf("td", run.scenario()).leaf("td", run.seed(), "class", "number")
                    .leaf("td", run.lengthText(), "class", "number").leaf("td", run.startedText(), "class", "when")
                    .leaf("td", (builds ? "It tested " + run.build() + ". " : "") + run.why()).close();
        }
        page.close().close().close();
        if (runs.size() > ROWS_OPEN_MAX) {
            page.close();
        }
        page.close();
    }

    private static String css(ListedRun.Outcome outcome) {
        return outcome == ListedRun.Outcome.VALID || outcome == ListedRun.Outcome.INVALID ? outcome.text() : "unknown";
    }

    private void cleanRuns(CandidateSummary summary) {
        Sensitivity clean = summary.clean();
        page.open("section").leaf("h2", "What " + Units.count(clean.runs(), "passing run")
                + (clean.runs() == 1 ? " means" : " mean") + suffix(summary));
        page.open("table", "class", "narrow");
        TableHead.write(page, "A bug shows in one run of", ">It would have been seen",
                ">For " + Sensitivity.percent(Sensitivity.CONFIDENCE) + " it takes");
        page.open("tbody");
        for (long rate : RATES) {
            long missing = clean.missing(rate, Sensitivity.CONFIDENCE);
            page.open("tr").leaf("td", Units.count(rate))
                    .leaf("td", Sensitivity.percent(clean.seen(rate)), "class", "number")
                    .leaf("td", missing == 0 ? "no more" : Units.count(missing) + " more", "class", "number").close();
        }
        page.close().close().close();
    }
}
