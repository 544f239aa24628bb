package io.minos.reports.compare;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.compare.Finding.News;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Resources;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.plot.Patterns;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code compare.html}: one file like a run's report. What is new first, then pictures, then tables. */
public final class ComparisonPage {
    public static final String NAME = "compare.html";

    /** Of each kind; {@code compare.json} has all. */
    private static final int SHOWN_MAX = 500;

    private final Comparison comparison;
    private final Function<Path, String> address;
    private final Markup page = new Markup();

    private ComparisonPage(Comparison comparison, Function<Path, String> address) {
        this.address = address;
        this.comparison = comparison;
    }

    /** @param address returns the address of a file of a run, as seen from the page */
    public static String html(Comparison comparison, Function<Path, String> address) {
        return new ComparisonPage(comparison, address).write();
    }

    private String write() {
        Patterns.define(page);
        header();
        page.open("main")
                .section("Violations", this::violations)
                .section("Speed and outages", this::speed)
                .section("Runs", this::runs)
                .section("Not compared", this::remarks)
                .close()
                .open("footer")
                .text("Written by Minos from the ", Markup.code("result.json"), " of each run.")
                .close();
        return Page.html(
                comparison.words() + ": " + comparison.a().stores() + " and "
                        + comparison.b().stores(),
                Resources.text(ComparisonPage.class, "compare.css"),
                page);
    }

    private void header() {
        Page.openHeader(page, comparison.verdict(), "", comparison.words(), "Minos comparison");
        page.styled("lead", comparison.sentence());
        comparison
                .newAndKnown()
                .ifPresent(sentence ->
                        page.open("p", "class", "seen").leaf("b", sentence).close());
        page.styled("seen", comparison.speed());
        page.open("dl", "class", "sides");
        for (Side side : List.of(comparison.a(), comparison.b())) {
            page.leaf("dt", side.name())
                    .leaf(
                            "dd",
                            comparison.builds(side) + ", "
                                    + Units.count(side.recorded().runs().size(), "run"));
        }
        page.close().close();
    }

    private void violations() {
        if (comparison.findings().isEmpty()) page.note("Neither side has a violation.");
        for (News news : News.values()) {
            List<Finding> findings = comparison.findings(news);
            page.foldIf(news == News.KNOWN, Units.count(findings.size(), "known finding"), () -> {
                findings.stream().limit(SHOWN_MAX).forEach(finding -> violation(news, finding));
                more(findings.size());
            });
        }
    }

    private void violation(News news, Finding finding) {
        page.open("div", "class", "news " + news.text())
                .open("p")
                .span("word", news.words())
                .text(" ")
                .leaf("code", finding.id())
                .text(" – " + finding.bug().title())
                .close();
        page.paragraph(finding.summary());
        page.open("p", "class", "muted")
                .text(seen("A", finding.inA(), comparison.a()) + ", " + seen("B", finding.inB(), comparison.b())
                        + ". Example: ")
                .leaf("a", Markup.code(finding.example().directory().toString()), "href", report(finding.example()))
                .text(", " + finding.fingerprint())
                .close()
                .close();
    }

    private static String seen(String name, List<RecordedRun> runs, Side side) {
        return "in " + Units.count(runs.size()) + " of "
                + Units.count(side.recorded().runs().size(), "run") + " of " + name;
    }

    private void speed() {
        comparison.differences().forEach(difference -> new DifferencePlot(page, difference).write());
        page.note(
                "Each circle is one pair of runs, the bar is where the difference lies, and its mark is the mean. A bar that misses the line “same” is more than noise.");
    }

    private void runs() {
        if (comparison.pairs().isEmpty()) {
            page.note("No scenario was run with the same seed on both sides.");
            return;
        }
        comparison.pairs().stream()
                .collect(Collectors.groupingBy(pair -> pair.a().scenario(), LinkedHashMap::new, Collectors.toList()))
                .forEach((scenario, pairs) -> {
                    page.leaf("h3", scenario).open("ul", "class", "pairs");
                    pairs.stream().limit(SHOWN_MAX).forEach(this::pair);
                    page.close();
                    more(pairs.size());
                });
        page.note(
                "Each seed has the verdicts of A and B, which lead to their reports, and a strong frame where they differ.");
    }

    private void pair(Pair pair) {
        page.open("li", "class", pair.changed() ? "changed" : "unchanged")
                .text(pair.a().seed()
                        + (pair.a().seed().equals(pair.b().seed())
                                ? ""
                                : " and " + pair.b().seed()));
        for (RecordedRun run : List.of(pair.a(), pair.b())) {
            Verdict verdict = run.judgement().verdict();
            page.leaf(
                    "a",
                    Markup.of("b", VerdictMark.glyph(verdict), "class", VerdictMark.css(verdict)),
                    "href",
                    report(run),
                    "title",
                    verdict + ": " + run.directory());
        }
        page.close();
    }

    private String report(RecordedRun run) {
        return address.apply(run.directory().resolve(Reports.HTML));
    }

    private void remarks() {
        page.list("remarks", comparison.remarks().stream().limit(SHOWN_MAX).toList());
        more(comparison.remarks().size());
    }

    private void more(int all) {
        if (all > SHOWN_MAX) {
            page.note(Units.count(all - SHOWN_MAX) + " more are in " + ComparisonFile.NAME + ".");
        }
    }
}
