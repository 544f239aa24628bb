package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.text.Times;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the runs of a scenario on a target have gone, from the oldest to the newest.
 *
 * @param all the newest first
 */
public record TrendsPage(List<JudgedRun> all, Filter filter) {
    private static final int KINDS_MAX = 20;
    private static final int RUNS_MAX = 100;

    public TrendsPage {
        all = List.copyOf(all);
    }

    public String html() {
        return Frame.page("Trends", Place.TRENDS, filter, this::write);
    }

    private void write(Markup page) {
        Frame.title(page, "Trends", "");
        Frame.main(page);
        new FilterForm(page, filter, Links.TRENDS, all).write();
        List<List<JudgedRun>> kinds = kinds();
        List<List<JudgedRun>> lines =
                kinds.stream().filter(runs -> runs.size() > 1).toList();
        lines.stream().limit(KINDS_MAX).forEach(runs -> kind(page, runs));
        if (lines.size() > KINDS_MAX) {
            page.note("… and " + Units.count(lines.size() - KINDS_MAX)
                    + " more scenarios and targets: choose some above.");
        }
        long single = kinds.size() - lines.size();
        if (lines.isEmpty() || single > 0) {
            page.note(
                    lines.isEmpty()
                            ? "A trend takes two runs of one scenario on one target; there are none here."
                            : Units.count(single, "scenario") + (single == 1 ? " was" : " were")
                                    + " run once, which makes no trend.");
        }
        page.close();
    }

    /** Those with most runs first. Copies of a run count once. */
    private List<List<JudgedRun>> kinds() {
        Set<String> seen = new HashSet<>();
        Map<String, List<JudgedRun>> kinds = all.stream()
                .filter(filter::accepts)
                .filter(run -> seen.add(run.identity()))
                .collect(Collectors.groupingBy(run -> run.subject().kind(), LinkedHashMap::new, Collectors.toList()));
        return kinds.values().stream()
                .sorted(Comparator.<List<JudgedRun>>comparingInt(List::size).reversed())
                .toList();
    }

    private void kind(Markup page, List<JudgedRun> newestFirst) {
        List<JudgedRun> runs = new ArrayList<>(newestFirst.subList(0, Math.min(RUNS_MAX, newestFirst.size())));
        Collections.reverse(runs);
        JudgedRun any = runs.get(0);
        page.open("section", "class", "kind").leaf("h2", any.subject().kind());
        page.open("p").text(verdicts(newestFirst) + ". ");
        String alone = filter.withKind(any.subject().scenario(), any.subject().target())
                .on("/");
        page.leaf(
                        "a",
                        newestFirst.size() == 2 ? "Show both" : "Show all " + Units.count(newestFirst.size()),
                        "href",
                        alone)
                .close();
        page.open("p", "class", "strip", "aria-hidden", "true");
        runs.forEach(run -> page.leaf(
                "a",
                VerdictMark.glyph(run.verdict()),
                "href",
                Links.file(run.path(), Reports.HTML),
                "class",
                VerdictMark.css(run.verdict()),
                "title",
                TrendPlot.named(run),
                "tabindex",
                "-1"));
        page.close().open("div", "class", "trends");
        for (TrendPlot.Figure figure : TrendPlot.Figure.values()) {
            new TrendPlot(page, figure, runs).write();
        }
        page.close();
        page.note("From " + Times.minute(any.began()) + " to "
                        + Times.minute(newestFirst.get(0).began()) + " UTC"
                        + (runs.size() < newestFirst.size() ? ", the latest " + runs.size() + " runs" : "")
                        + ". Each mark is a run and leads to its report.")
                .close();
    }

    /** {@code 12 runs: 10 VALID, 2 INVALID}. */
    private static String verdicts(List<JudgedRun> runs) {
        Map<Verdict, Long> counts =
                runs.stream().collect(Collectors.groupingBy(JudgedRun::verdict, Collectors.counting()));
        return Units.count(runs.size(), "run") + ": "
                + List.of(Verdict.values()).stream()
                        .filter(counts::containsKey)
                        .map(verdict -> Units.count(counts.get(verdict)) + " " + verdict)
                        .collect(Collectors.joining(", "));
    }
}
