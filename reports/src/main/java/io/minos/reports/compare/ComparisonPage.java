package io.minos.reports.compare;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.PageHead;
import io.minos.reports.VerdictMark;
import io.minos.reports.compare.Finding.News;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Patterns;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** {@code compare.html}: one file like a run's report. What is new first, then pictures, then tables. */
public final class ComparisonPage {
    public static final String NAME = "compare.html";

    /** Of each kind; {@code compare.json} has all. */
    private static final int SHOWN_MAX = 500;

    private final Comparison comparison;
    private final Markup page = new Markup();

    private ComparisonPage(Comparison comparison) {
        this.comparison = comparison;
    }

    public static String html(Comparison comparison) {
        return new ComparisonPage(comparison).write();
    }

    private String write() {
        PageHead.write(page, comparison.words() + ": " + comparison.a().stores() + " and " + comparison.b().stores(), PageHead.styleSheet(ComparisonPage.class, "compare.css"));
        page.open("body");
        Patterns.define(page);
        header();
        page.open("main");
        violations();
        speed();
        runs();
        remarks();
        page.close().open("footer").text("Written by Minos from the ").leaf("code", "result.json").text(" of each run.").close();
        return page.close().close().toString() + "\n";
    }

    private void header() {
        Verdict verdict = comparison.verdict();
        page.open("header", "class", VerdictMark.css(verdict)).leaf("p", "Minos comparison", "class", "eyebrow");
        page.open("h1").leaf("span", VerdictMark.glyph(verdict), "class", "glyph", "aria-hidden", "true").text(comparison.words()).close();
        page.leaf("p", comparison.sentence(), "class", "lead");
        comparison.newAndKnown().ifPresent(sentence -> page.open("p", "class", "seen").leaf("b", sentence).close());
        page.leaf("p", comparison.speed(), "class", "seen");
        page.open("dl", "class", "sides");
        for (Side side : List.of(comparison.a(), comparison.b())) {
            page.leaf("dt", side.name()).leaf("dd", comparison.builds(side) + ", " + Units.count(side.recorded().runs().size(), "run"));
        }
        page.close().close();
    }

    private void violations() {
        page.open("section").leaf("h2", "Violations");
        if (comparison.findings().isEmpty()) {
            page.leaf("p", "Neither side shows any.", "class", "none");
        }
        for (News news : News.values()) {
            List<Finding> findings = comparison.findings(news);
            boolean folded = news == News.KNOWN && !findings.isEmpty();
            if (folded) {
                page.open("details", "class", "known").leaf("summary", Units.count(findings.size(), "known finding"));
            }
            findings.stream().limit(SHOWN_MAX).forEach(finding -> violation(news, finding));
            more(findings.size());
            if (folded) {
                page.close();
            }
        }
        page.close();
    }

    private void violation(News news, Finding finding) {
        page.open("div", "class", "news " + news.text()).open("p").leaf("span", news.words(), "class", "word").text(" ").leaf("code", finding.id())
                .text(" – " + finding.bug().title()).close();
        page.leaf("p", finding.summary());
        page.open("p", "class", "muted").text(seen("A", finding.inA(), comparison.a()) + ", " + seen("B", finding.inB(), comparison.b()) + ". Example: ")
                .leaf("code", finding.example().directory()).text(", " + finding.fingerprint()).close().close();
    }

    private static String seen(String name, List<RecordedRun> runs, Side side) {
        return "in " + Units.count(runs.size()) + " of " + Units.count(side.recorded().runs().size(), "run") + " of " + name;
    }

    private void speed() {
        page.open("section").leaf("h2", "Speed and outages");
        comparison.differences().forEach(difference -> new DifferencePlot(page, difference).write());
        page.leaf("p", "Each circle is one pair of runs, the bar is where the difference lies, and its mark is the mean. A bar that misses the line “same” is more than noise.", "class", "muted");
        page.close();
    }

    private void runs() {
        page.open("section").leaf("h2", "Runs");
        if (comparison.pairs().isEmpty()) {
            page.leaf("p", "No scenario was run with the same seed on both sides.", "class", "none").close();
            return;
        }
        comparison.pairs().stream().collect(Collectors.groupingBy(pair -> pair.a().scenario(), LinkedHashMap::new, Collectors.toList())).forEach((scenario, pairs) -> {
            page.leaf("h3", scenario).open("ul", "class", "pairs");
            pairs.stream().limit(SHOWN_MAX).forEach(this::pair);
            page.close();
            more(pairs.size());
        });
        page.leaf("p", "A seed with the verdicts of A and B; a strong frame where they differ.", "class", "muted").close();
    }

    private void pair(Pair pair) {
        page.open("li", "class", pair.changed() ? "changed" : "unchanged")
                .text(pair.a().seed() + (pair.a().seed().equals(pair.b().seed()) ? "" : " and " + pair.b().seed()));
        for (RecordedRun run : List.of(pair.a(), pair.b())) {
            Verdict verdict = run.judgement().verdict();
            page.leaf("b", VerdictMark.glyph(verdict), "class", VerdictMark.css(verdict), "title", verdict);
        }
        page.close();
    }

    private void remarks() {
        if (comparison.remarks().isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", "Not compared").open("ul", "class", "remarks");
        comparison.remarks().stream().limit(SHOWN_MAX).forEach(remark -> page.leaf("li", remark));
        page.close();
        more(comparison.remarks().size());
        page.close();
    }

    private void more(int all) {
        if (all > SHOWN_MAX) {
            page.leaf("p", Units.count(all - SHOWN_MAX) + " more are in " + ComparisonFile.NAME + ".", "class", "muted");
        }
    }
}
