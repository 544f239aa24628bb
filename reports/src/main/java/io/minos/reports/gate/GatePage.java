package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Table;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The document of {@code gate.html} and {@code gate.md}. Its first screen has the decision, its reasons and what was
 * tested, for a reader who does not know Minos. The checks, the runs and the demands follow.
 */
final class GatePage {
    private static final String INTRODUCTION = "In each run, Minos sends operations to a cluster of nodes (n1, n2, …), "
            + "injects faults, and checks the store's guarantees. The policy says how much testing a release needs.";
    /** The page says how sure it is of bugs that show in one run of so many. */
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

    private GatePage(Decision decision, Map<String, String> links) {
        this.decision = decision;
        this.links = links;
    }

    /** @param links the addresses of the runs' reports */
    static Markup of(Decision decision, Map<String, String> links) {
        return new GatePage(decision, links).write();
    }

    private Markup write() {
        header();
        page.open("main").section("What was tested", this::tested);
        if (!decision.candidates().isEmpty()) page.section("Limits of this evidence", this::limits);
        waivers(
                "Waivers without effect",
                decision.waivers().stream()
                        .filter(use -> use.state() != WaiverUse.State.IN_FORCE)
                        .toList());
        // The header names the bugs, so their violations and waivers are folded.
        page.group(
                "section",
                "",
                () -> page.fold("Violations and waivers in detail", () -> {
                    findings(Finding::isViolation);
                    waivers("Waivers in force", decision.waiversInForce());
                }));
        decision.candidates()
                .forEach(summary -> section(
                        "Checks and faults by scenario", summary, () -> CoverageTable.write(page, summary.coverage())));
        runs("Counted", true, "Remarks");
        runs("Not counted", false, "Why not");
        page.section(
                "Demands that are met",
                () -> findings(each -> each.verdict() == Verdict.VALID && !each.isViolation() && !each.isCaveat()));
        if (decision.rareBugs().isPresent()) decision.candidates().forEach(this::cleanRuns);
        return page.close()
                .open("footer")
                .text(
                        "Written by ",
                        Markup.code("minos gate"),
                        ". Policy: " + decision.policy() + ", on " + decision.day() + ".")
                .close();
    }

    private void section(String title, CandidateSummary summary, Runnable content) {
        String suffix =
                decision.candidates().size() > 1 ? ": " + summary.candidate().id() : "";
        page.open("section")
                .leaf("h2", title + suffix)
                .group("div", "", content)
                .close();
    }

    private void header() {
        Page.openHeader(
                        page,
                        decision.verdict(),
                        decision.restsOnWaivers() ? " with-waivers" : "",
                        decision.headline(),
                        "Minos gate",
                        decision.policy(),
                        "decided on " + decision.day())
                .styled("lead", decision.sentence());
        List<Runnable> reasons = new ArrayList<>();
        decision.blockingBugs().forEach(bug -> reasons.add(() -> bug(bug, false)));
        decision.otherReasons().forEach(finding -> reasons.add(() -> finding(finding)));
        decision.waivedBugs().forEach(bug -> reasons.add(() -> bug(bug, true)));
        int open = reasons.size() <= REASONS_OPEN_MAX + 1 ? reasons.size() : REASONS_OPEN_MAX;
        reasons.stream().limit(open).forEach(Runnable::run);
        page.fold(
                        Units.count(reasons.size() - open) + " more",
                        () -> reasons.stream().skip(open).forEach(Runnable::run))
                .close();
    }

    private void bug(Triage.Item bug, boolean isWaived) {
        openFinding(
                        Verdict.INVALID,
                        isWaived,
                        (isWaived ? "Waived: " : "") + bug.finding().title())
                .paragraph(decision.describe(bug))
                .list(
                        "",
                        List.of(
                                new Markup().text("Example: ", link(bug.runs().getFirst())),
                                new Markup()
                                        .text(
                                                "Name for a waiver: ",
                                                TriageText.name(
                                                        bug.id(), bug.finding().knownBug()))))
                .close();
    }

    private void findings(Predicate<Finding> wanted) {
        decision.findings().stream().filter(wanted).forEach(this::finding);
    }

    private void finding(Finding finding) {
        openFinding(finding.verdict(), finding.ranAndFailed() || finding.isWaived(), finding.label())
                .paragraph(finding.says())
                .foldIf(finding.places().size() > FEW, "Which runs", () -> places(finding))
                .close();
    }

    private Markup openFinding(Verdict verdict, boolean warns, String title) {
        return page.open("div", "class", "finding " + VerdictMark.css(warns ? Verdict.UNKNOWN : verdict))
                .open("h3")
                .leaf("span", warns ? "!" : VerdictMark.glyph(verdict), "class", "mark", "aria-hidden", "true")
                .text(title)
                .close();
    }

    private void places(Finding finding) {
        page.list(
                "",
                finding.places().stream()
                        .map(place -> new Markup()
                                .text(link(place.run()), place.says().isEmpty() ? "" : ": " + place.says()))
                        .toList());
    }

    private Object link(String run) {
        return links.containsKey(run) ? Markup.link(run, links.get(run)) : run;
    }

    private void tested() {
        page.styled("intro", INTRODUCTION);
        for (CandidateSummary summary : decision.candidates()) {
            String sha256 = summary.candidate().sha256();
            page.open("dl", "class", "candidate")
                    .term(
                            "Build",
                            Markup.of("b", summary.candidate().name()),
                            summary.tested().isEmpty() ? "" : ", tested " + summary.testedText());
            summary.extent().forEach(page::term);
            page.leaf("dt", "SHA-256")
                    .leaf(
                            "dd",
                            sha256.isEmpty()
                                    ? "not recorded"
                                    : Markup.code(sha256)
                                            .text(" of "
                                                    + (summary.files().isEmpty() ? "its program" : summary.files())),
                            "class",
                            "digest")
                    .close();
        }
        if (!decision.uncounted().isEmpty()) page.styled("aside", Markup.link(decision.uncounted(), "#not-counted"));
    }

    private void limits() {
        for (Finding caveat : decision.caveats()) {
            page.open("div", "class", "caveat")
                    .text("Waived: " + (caveat.target().isEmpty() ? "" : caveat.target() + ": ") + caveat.says())
                    .fold("Which runs", () -> places(caveat))
                    .close();
        }
        page.styled("caveat", decision.rareBugs().orElse(""));
    }

    private void waivers(String title, List<WaiverUse> waivers) {
        page.section(
                title,
                () -> waivers.forEach(use -> page.open("div", "class", "finding unknown")
                        .leaf("h3", use.waiver().subject())
                        .paragraph(
                                Markup.of("b", "Waiver of " + use.waiver().owner() + ". " + use.says()),
                                " ",
                                Markup.of("q", use.waiver().reason()))
                        .close()));
    }

    private void runs(String title, boolean counted, String lastColumn) {
        List<ListedRun> runs =
                decision.runs().stream().filter(run -> run.counted() == counted).toList();
        boolean builds = counted && decision.candidates().size() > 1;
        Table table = page.table(
                "runs",
                "Run",
                "Verdict",
                "Scenario",
                ">Seed",
                ">Load",
                "Started, UTC",
                builds || runs.stream().anyMatch(run -> !run.why().isEmpty()) ? lastColumn : "");
        page.section(
                title + ": " + Units.count(runs.size(), "run"),
                () -> page.foldIf(
                        runs.size() > ROWS_OPEN_MAX,
                        "Show them",
                        () -> runs.forEach(run -> table.row(
                                link(run.directory()),
                                badge(run.outcome()),
                                run.scenario(),
                                run.seed(),
                                run.lengthText(),
                                Markup.of("td", run.startedText(), "class", "when"),
                                (builds ? "It tested " + run.build() + ". " : "") + run.why()))));
    }

    private static Markup badge(ListedRun.Outcome outcome) {
        boolean isDecided = outcome == ListedRun.Outcome.VALID || outcome == ListedRun.Outcome.INVALID;
        return Markup.of("span", outcome, "class", "badge " + (isDecided ? outcome.text() : "unknown"));
    }

    private void cleanRuns(CandidateSummary summary) {
        Sensitivity clean = summary.clean();
        Table table = page.table(
                "narrow",
                "A bug shows in one run of",
                ">It would have been seen",
                ">For " + Sensitivity.percent(Sensitivity.CONFIDENCE) + " it takes");
        section(
                "What " + Units.count(clean.runs(), "passing run") + (clean.runs() == 1 ? " means" : " mean"),
                summary,
                () -> RATES.forEach(rate -> {
                    long missing = clean.missing(rate, Sensitivity.CONFIDENCE);
                    table.row(
                            Units.count(rate),
                            Sensitivity.percent(clean.seen(rate)),
                            (missing == 0 ? "no" : Units.count(missing)) + " more");
                }));
    }
}
