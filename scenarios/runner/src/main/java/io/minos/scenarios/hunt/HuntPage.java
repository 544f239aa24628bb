package io.minos.scenarios.hunt;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.CoverageSection;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Resources;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.pool.Ending;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** {@code hunt.html}: what a hunt found, and what it never reached. One file that needs no network and no script. */
final class HuntPage {
    /** Longer lists of runs are cut off; {@code hunt.json} has them whole. */
    private static final int RUNS_LISTED_MAX = 10;

    private final HuntLead lead;
    private final HuntState hunt;
    private final FeatureCoverage coverage;
    private final Markup page = new Markup();

    private HuntPage(HuntLead lead) {
        this.lead = lead;
        this.hunt = lead.hunt();
        this.coverage = hunt.coverage();
    }

    static String of(HuntLead lead) {
        return Page.html(
                "Hunt on " + lead.hunt().subject().title() + ": " + lead.word(),
                Resources.text(HuntPage.class, "hunt.css"),
                new HuntPage(lead).write());
    }

    /** Returns the verdict and the findings, with which {@code summary.md} begins. */
    static Markup summary(HuntLead lead) {
        Markup page = new HuntPage(lead).openHeader().close();
        lead.hunt().triage().notes().forEach(page::paragraph);
        return page;
    }

    private Markup write() {
        openHeader();
        if (lead.points().stream().anyMatch(point -> !point.command().isEmpty())) {
            page.styled("meaning", "Run these commands in " + Path.of("").toAbsolutePath() + ".");
        }
        hunt.untested().sentences().forEach(each -> page.styled("meaning", each));
        hunt.campaign().unusable().forEach(each -> page.styled("meaning", each));
        page.close()
                .open("main")
                .group("div", "tiles", this::tiles)
                .section("findings", "The findings in detail", this::findings);
        new PairSection(page, hunt.pairs()).write();
        new FeatureSections(page, hunt.subject(), coverage).write();
        return page.section("unknown", "Runs without a verdict", this::unjudged)
                .section("api", "API coverage of all runs", new CoverageSection(page, hunt.apiCoverage())::write)
                .close()
                .open("footer")
                .text(
                        "Written by ",
                        Markup.code("minos hunt"),
                        " after each run. ",
                        Markup.link(HuntJson.FILE, HuntJson.FILE),
                        " has the same as data.")
                .close();
    }

    private Markup openHeader() {
        Ending ending = hunt.campaign().ending();
        Verdict verdict = ending == Ending.VALID && !lead.running()
                ? Verdict.VALID
                : ending == Ending.INVALID ? Verdict.INVALID : Verdict.UNKNOWN;
        Shard shard = hunt.campaign().shard();
        Page.openHeader(
                page,
                verdict,
                "",
                lead.word(),
                "Minos hunt",
                hunt.subject().title(),
                "from seed " + hunt.firstSeed(),
                shard.equals(Shard.WHOLE) ? "" : "shard " + shard);
        page.styled("lead", lead.verdict());
        lead.points().forEach(this::point);
        return page.styled("meaning", String.join(" ", HuntText.caveats(hunt)));
    }

    private void point(HuntLead.Point point) {
        page.open("div", "class", "point");
        if (!point.label().isEmpty()) {
            page.styled("sentence", point.sentence()).note(point.label() + " · ", link("report", point.report()));
        }
        if (!point.command().isEmpty()) page.paragraph(point.purpose() + ":").leaf("code", point.command());
        page.close();
    }

    private void tiles() {
        page.tile(
                "Runs",
                Units.count(hunt.runs().size()),
                hunt.campaign().counts().entrySet().stream()
                        .map(each -> each.getValue() + " "
                                + (lead.running() && each.getKey() == Ending.MISSING
                                        ? "under way"
                                        : each.getKey().text()))
                        .collect(Collectors.joining(", ")));
        page.tile(
                "Time",
                HuntText.time(hunt.spent()),
                hunt.runsPerHour() + " runs an hour"
                        + (hunt.shrunk().isEmpty() ? "" : "; " + HuntText.time(hunt.spentShrinking()) + " shrinking"));
        page.tile(
                "Features reached",
                coverage.reached().size() + " of " + coverage.possible().size(),
                "in runs with a verdict");
        PairCoverage pairs = hunt.pairs();
        if (!pairs.possible().isEmpty()) {
            page.tile(
                    "Pairs of conditions",
                    pairs.reached() + " of " + pairs.possible().size(),
                    "met at the same time");
        }
    }

    private void findings() {
        Triage triage = hunt.triage();
        hunt.fresh().forEach(this::finding);
        page.fold(
                triage.known().stream().map(triage::name).collect(Collectors.joining(", ", "Known: ", "")),
                () -> hunt.known().forEach(this::finding));
        triage.notes().forEach(page::note);
    }

    private void finding(HuntFinding finding) {
        page.open("div", "class", "entry invalid").leaf("h3", finding.title()).paragraph(finding.summary());
        TriageText.write(page, finding.item().finding().knownBug());
        page.open("dl");
        if (!finding.item().note().isEmpty()) {
            page.term("Baseline", finding.item().note());
        }
        List<String> consequences = finding.symptoms()
                .map(RunFinding.Sign::cause)
                .distinct()
                .filter(cause -> !cause.equals(finding.id()))
                .toList();
        if (!consequences.isEmpty()) page.term("Seen with", String.join(", ", consequences));
        HuntedRun first = finding.firstRun();
        page.term(
                "First seen",
                "After " + HuntText.time(hunt.timeUntil(finding)) + ", with seed " + first.seed() + ". ",
                link("report", first.path() + "/" + Reports.HTML),
                link("scenario", first.path() + "/" + HuntDirectory.SCENARIO));
        for (String name : hunt.directories(finding)) {
            ShrunkFinding shrunk = hunt.shrunk().get(name);
            page.term(
                    "Shrunk",
                    shrunk.outcome() + " ",
                    Markup.of(links -> shrunk.files()
                            .forEach((title, file) ->
                                    links.text(link(title, HuntDirectory.FINDINGS + "/" + name + "/" + file)))));
        }
        List<HuntedRun> runs = finding.runs();
        page.term(
                "In " + Units.count(runs.size(), "run"),
                Markup.of(links -> runs.stream()
                        .limit(RUNS_LISTED_MAX)
                        .forEach(run -> links.text(link(run.name(), run.path() + "/" + Reports.HTML)))),
                more(runs));
        page.close().close();
    }

    private void unjudged() {
        hunt.unknownByCause().forEach((cause, runs) -> reasons("UNKNOWN by " + cause, runs, Reports.HTML));
        List<HuntedRun> failed = hunt.runs(Ending.FAILED);
        if (!failed.isEmpty()) reasons("Minos failed", failed, CampaignDirectory.FAILURE);
    }

    private void reasons(String title, List<HuntedRun> runs, String file) {
        page.open("div", "class", "entry unknown")
                .leaf("h3", title + ": " + Units.count(runs.size(), "run"))
                .open("dl");
        runs.stream()
                .limit(RUNS_LISTED_MAX)
                .forEach(run -> page.term(link(run.name(), run.path() + "/" + file), run.reason()));
        page.close().text(more(runs)).close();
    }

    private static String more(List<HuntedRun> runs) {
        return runs.size() > RUNS_LISTED_MAX ? "and " + Units.count(runs.size() - RUNS_LISTED_MAX) + " more" : "";
    }

    private static Markup link(String text, String path) {
        return Markup.link(text, Page.address(path)).text(" ");
    }
}
