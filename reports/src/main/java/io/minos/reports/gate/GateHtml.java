package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.PageHead;
import io.minos.reports.TableHead;
import io.minos.reports.VerdictMark;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.internal.finding.TriageText;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Map;

/**
 * {@code gate.html}: one file that needs no network and runs no script. It has the decision and its candidates, what
 * keeps them back, what was tested, every run, and last the demands that are met.
 */
final class GateHtml {
    /** Bugs of these rates are shown: one run of so many. */
    private static final List<Long> RATES = List.of(2L, 10L, 100L, 1000L);
    /** A longer list of a finding's runs is folded. */
    private static final int FEW = 3;
    /** A longer table of runs is folded, so that what follows it can be found. */
    private static final int ROWS_OPEN_MAX = 60;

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
        findings("Against this release", Verdict.INVALID);
        findings("Missing", Verdict.UNKNOWN);
        waivers("Waivers without effect",
                decision.waivers().stream().filter(use -> use.state() != WaiverUse.State.IN_FORCE).toList());
        violations();
        for (CandidateSummary summary : decision.candidates()) {
            page.open("section").leaf("h2", "What was tested" + suffix(summary));
            CoverageTable.write(page, summary.coverage());
            page.close();
        }
        runs("Counted", decision.runs().stream().filter(ListedRun::counted).toList(), "Remarks");
        runs("Not counted", decision.runs().stream().filter(run -> !run.counted()).toList(), "Why not");
        findings("Met", Verdict.VALID);
        decision.candidates().forEach(this::cleanRuns);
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
        TriageText.html(page, decision.triage(), run -> links.getOrDefault(run, ""));
        decision.candidates().forEach(this::candidate);
        page.close();
    }

    private void candidate(CandidateSummary summary) {
        page.open("dl", "class", "candidate");
        page.open("div", "class", "build").leaf("dt", "Candidate").leaf("dd", summary.candidate().name()).close();
        page.open("div", "class", "digest")
                .leaf("dt", "SHA-256 of " + (summary.files().isEmpty() ? "its program" : summary.files())).open("dd");
        if (summary.candidate().sha256().isEmpty()) {
            page.text("not recorded");
        } else {
            page.leaf("code", summary.candidate().sha256());
        }
        page.close().close().open("div").leaf("dt", "Tested").leaf("dd", summary.testedText()).close();
        page.open("div").leaf("dt", "Counted").open("dd").text(summary.countedText());
        if (decision.candidates().size() == 1) {
            uncounted();
        }
        page.close().close().close();
        summary.notes().forEach(note -> page.leaf("p", note, "class", "caveat"));
    }

    /** Whoever signs should know that INVALID runs were set aside, although they are of other builds. */
    private void uncounted() {
        List<ListedRun> runs = decision.runs().stream().filter(run -> !run.counted()).toList();
        long invalid = runs.stream().filter(run -> run.outcome() == ListedRun.Outcome.INVALID).count();
        if (!runs.isEmpty()) {
            page.text("; ").leaf("a", Units.count(runs.size()) + " not counted"
                    + (invalid == 0 ? "" : " (" + Units.count(invalid) + " INVALID)"), "href", "#not-counted");
        }
    }

    private void findings(String title, Verdict verdict) {
        List<Finding> findings = decision.findings().stream()
                .filter(finding -> finding.verdict() == verdict && !finding.isViolation()).toList();
        if (findings.isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", title);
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
        page.open("div", "class", "finding " + VerdictMark.css(finding.verdict()));
        page.open("h3").leaf("span", VerdictMark.glyph(finding.verdict()), "class", "mark", "aria-hidden", "true");
        if (finding.subject().isEmpty()) {
            page.text(finding.rule());
        } else {
            page.leaf("span", finding.rule(), "class", "rule").text(" " + finding.subject());
        }
        if (!finding.target().isEmpty()) {
            page.leaf("span", " on " + finding.target(), "class", "rule");
        }
        page.close().leaf("p", finding.says());
        places(finding.places());
        page.close();
    }

    private void places(List<Place> places) {
        if (places.size() > FEW) {
            page.open("details").leaf("summary", Units.count(places.size(), "run"));
        }
        if (!places.isEmpty()) {
            page.open("ul");
            for (Place place : places) {
                page.open("li");
                link(place.run());
                page.text(place.says().isEmpty() ? "" : ": " + place.says()).close();
            }
            page.close();
        }
        if (places.size() > FEW) {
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
        page.open("section").leaf("h2", "What " + Units.count(clean.runs(), "clean run")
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
