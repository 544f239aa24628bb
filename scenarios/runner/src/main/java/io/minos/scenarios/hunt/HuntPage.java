package io.minos.scenarios.hunt;

import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.CoverageSection;
import io.minos.reports.PageHead;
import io.minos.reports.Reports;
import io.minos.reports.VerdictMark;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.Triage;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Links;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.Ending;
import io.minos.scenarios.campaign.Shard;
import java.nio.file.Path;
import java.util.Arrays;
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
        return new HuntPage(lead).write();
    }

    private String write() {
        PageHead.write(page, "Hunt on " + hunt.subject().title() + ": " + lead.word(),
                PageHead.styleSheet(HuntPage.class, "hunt.css"));
        page.open("body");
        header();
        page.open("main");
        tiles();
        findings();
        new PairSection(page, hunt.pairs()).write();
        new FeatureSections(page, hunt.subject(), coverage).write();
        unjudged();
        if (!hunt.apiCoverage().isEmpty()) {
            page.open("section", "id", "api").leaf("h2", "API coverage of all runs");
            new CoverageSection(page, hunt.apiCoverage()).write();
            page.close();
        }
        page.close().open("footer").text("Written by ").leaf("code", "minos hunt").text(" after each run. ")
                .leaf("a", HuntJson.FILE, "href", HuntJson.FILE).text(" has the same as data.").close();
        return page.close().close() + "\n";
    }

    private void header() {
        Ending ending = hunt.campaign().ending();
        Verdict verdict = ending == Ending.VALID && !lead.running() ? Verdict.VALID
                : ending == Ending.INVALID ? Verdict.INVALID : Verdict.UNKNOWN;
        page.open("header", "class", VerdictMark.css(verdict));
        page.open("p", "class", "eyebrow").text("Minos hunt").leaf("span", hunt.subject().title())
                .leaf("span", "from seed " + hunt.firstSeed());
        if (!hunt.campaign().shard().equals(Shard.WHOLE)) {
            page.leaf("span", "shard " + hunt.campaign().shard());
        }
        page.close().open("h1").leaf("span", VerdictMark.glyph(verdict), "class", "glyph", "aria-hidden", "true")
                .text(lead.word()).close();
        page.leaf("p", lead.verdict(), "class", "lead");
        List<HuntLead.Point> points = lead.points();
        points.forEach(this::point);
        if (points.stream().anyMatch(point -> !point.command().isEmpty())) {
            page.leaf("p", "Run these commands in " + Path.of("").toAbsolutePath() + ".", "class", "meaning");
        }
        if (!HuntText.caveats(hunt).isEmpty()) {
            page.leaf("p", String.join(" ", HuntText.caveats(hunt)), "class", "meaning");
        }
        hunt.untested().sentences().forEach(each -> page.leaf("p", each, "class", "meaning"));
        hunt.campaign().unusable().forEach(each -> page.leaf("p", each, "class", "meaning"));
        page.close();
    }

    private void point(HuntLead.Point point) {
        page.open("div", "class", "point");
        if (!point.label().isEmpty()) {
            page.leaf("p", point.sentence(), "class", "sentence").open("p", "class", "muted").text(point.label() + " · ");
            link("report", point.report());
            page.close();
        }
        if (!point.command().isEmpty()) {
            page.leaf("p", point.purpose() + ":").leaf("code", point.command());
        }
        page.close();
    }

    private void tiles() {
        page.open("div", "class", "tiles");
        tile("Runs", Units.count(hunt.runs().size()), hunt.campaign().counts().entrySet().stream()
                .map(each -> each.getValue() + " "
                        + (lead.running() && each.getKey() == Ending.MISSING ? "under way" : each.getKey().text()))
                .collect(Collectors.joining(", ")));
        tile("Time", HuntText.time(hunt.spent()), hunt.runsPerHour() + " runs an hour"
                + (hunt.shrunk().isEmpty() ? "" : "; " + HuntText.time(hunt.spentShrinking()) + " shrinking"));
        tile("Features reached", coverage.reached().size() + " of " + coverage.possible().size(),
                "in runs with a verdict");
        PairCoverage pairs = hunt.pairs();
        if (!pairs.possible().isEmpty()) {
            tile("Pairs of conditions", pairs.reached() + " of " + pairs.possible().size(), "met at the same time");
        }
        page.close();
    }

    private void tile(String name, String figure, String note) {
        page.open("div", "class", "tile").leaf("p", name, "class", "name").leaf("p", figure, "class", "figure")
                .leaf("p", note, "class", "note").close();
    }

    private void findings() {
        Triage triage = hunt.triage();
        if (triage.all().isEmpty() && triage.notes().isEmpty()) {
            return;
        }
        page.open("section", "id", "findings").leaf("h2", "The findings in detail");
        hunt.fresh().forEach(this::finding);
        if (!triage.known().isEmpty()) {
            page.open("details", "id", "known").leaf("summary",
                    triage.known().stream().map(triage::name).collect(Collectors.joining(", ", "Known: ", "")));
            hunt.known().forEach(this::finding);
            page.close();
        }
        triage.notes().forEach(note -> page.leaf("p", note, "class", "muted"));
        page.close();
    }

    private void finding(HuntFinding finding) {
        HuntedRun first = finding.firstRun();
        page.open("div", "class", "entry invalid").leaf("h3", finding.title())
                .leaf("p", finding.summary()).open("dl");
        KnownBug bug = finding.item().finding().knownBug();
        if (bug != null) {
            page.leaf("dt", "Known bug").open("dd").text(bug.sentence() + " ");
            if (String.valueOf(bug.link()).startsWith("https://")) {
                page.leaf("a", bug.link(), "href", bug.link());
            }
            page.close();
        }
        if (!finding.item().note().isEmpty()) {
            page.leaf("dt", "Baseline").leaf("dd", finding.item().note());
        }
        List<String> consequences = finding.symptoms().map(RunFinding.Sign::cause).distinct()
                .filter(cause -> !cause.equals(finding.id())).toList();
        if (!consequences.isEmpty()) {
            page.leaf("dt", "Seen with").leaf("dd", String.join(", ", consequences));
        }
        page.leaf("dt", "First seen").open("dd").text("After " + HuntText.time(hunt.timeUntil(finding)) + ", with seed "
                + first.seed() + ". ");
        link("report", first.path() + "/" + Reports.HTML);
        link("scenario", first.path() + "/" + HuntDirectory.SCENARIO);
        page.close();
        for (String name : hunt.directories(finding)) {
            ShrunkFinding shrunk = hunt.shrunk().get(name);
            page.leaf("dt", "Shrunk").open("dd").text(shrunk.outcome() + " ");
            shrunk.files().forEach((title, file) -> link(title, HuntDirectory.FINDINGS + "/" + name + "/" + file));
            page.close();
        }
        runs(finding.runs());
        page.close().close();
    }

    private void runs(List<HuntedRun> runs) {
        page.leaf("dt", "In " + Units.count(runs.size(), "run")).open("dd");
        runs.stream().limit(RUNS_LISTED_MAX).forEach(run -> link(run.name(), run.path() + "/" + Reports.HTML));
        page.text(more(runs)).close();
    }

    private void unjudged() {
        List<HuntedRun> failed = hunt.runs(Ending.FAILED);
        if (hunt.unknownByCause().isEmpty() && failed.isEmpty()) {
            return;
        }
        page.open("section", "id", "unknown").leaf("h2", "Runs without a verdict");
        hunt.unknownByCause().forEach((cause, runs) -> reasons("UNKNOWN by " + cause, runs, Reports.HTML));
        if (!failed.isEmpty()) {
            reasons("Minos failed", failed, CampaignDirectory.FAILURE);
        }
        page.close();
    }

    private void reasons(String title, List<HuntedRun> runs, String file) {
        page.open("div", "class", "entry unknown").leaf("h3", title + ": " + Units.count(runs.size(), "run"))
                .open("dl");
        for (HuntedRun run : runs.stream().limit(RUNS_LISTED_MAX).toList()) {
            page.open("dt");
            link(run.name(), run.path() + "/" + file);
            page.close().leaf("dd", run.reason());
        }
        page.close().text(more(runs)).close();
    }

    private static String more(List<HuntedRun> runs) {
        return runs.size() > RUNS_LISTED_MAX ? "and " + Units.count(runs.size() - RUNS_LISTED_MAX) + " more" : "";
    }

    private void link(Object text, String path) {
        page.leaf("a", text, "href", Arrays.stream(path.split("/")).map(Links::word).collect(Collectors.joining("/")))
                .text(" ");
    }
}
