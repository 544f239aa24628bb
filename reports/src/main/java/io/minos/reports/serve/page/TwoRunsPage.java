package io.minos.reports.serve.page;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.reports.TableHead;
import io.minos.reports.VerdictMark;
import io.minos.reports.compare.Comparison;
import io.minos.reports.compare.ComparisonPage;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Spark;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.text.Times;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two runs side by side, the older one as A. What differs comes first. */
public final class TwoRunsPage {
    private static final String NONE = "–";

    private final One a;
    private final One b;

    /** @param whole all that its {@code result.json} says */
    public record One(JudgedRun run, RecordedRun whole) {
        private RecordedRuns alone() {
            return new RecordedRuns(List.of(new RecordedRun(Path.of(run.path()), whole.judgement())), List.of(), 0);
        }

        private List<Performance> performance() {
            return whole.judgement().performance();
        }
    }

    public TwoRunsPage(One one, One other) {
        boolean inOrder = !other.run().began().isBefore(one.run().began());
        a = inOrder ? one : other;
        b = inOrder ? other : one;
    }

    public String html() {
        return Frame.page("Two runs", Place.ELSEWHERE, Filter.ALL, this::write);
    }

    private void write(Markup page) {
        Frame.title(page, "Two runs", "");
        Frame.main(page).open("div", "class", "two");
        head(page, "A", a.run());
        head(page, "B", b.run());
        page.close();
        ComparisonPage.violations(page, Comparison.of(a.alone(), b.alone()));
        page.open("section").leaf("h2", "Figures");
        table(page, figures());
        page.close();
        operations(page);
        checks(page);
        facts(page);
        page.close();
    }

    private static void head(Markup page, String name, JudgedRun run) {
        page.open("div", "class", "one " + VerdictMark.css(run.verdict())).open("h2").text(name + " ");
        VerdictMark.badge(page, run.verdict());
        page.close().open("p").leaf("a", Frame.seeded(run.subject().scenario(), run.subject().seed()) + " on " + run.subject().store(), "href", Links.file(run.path(), Reports.HTML)).close();
        page.leaf("p", run.sentence()).leaf("p", Times.minute(run.began()) + " UTC, " + run.path(), "class", "muted").close();
    }

    /** A line of a table: what it is about, and what each run says. */
    private record Row(String name, String a, String b) {
        boolean same() {
            return a.equals(b);
        }
    }

    private List<Row> figures() {
        Stream<Row> plain = Stream.of(row("Operations", one -> Units.count(one.run().operations())), row("Faults", one -> Units.count(one.whole().judgement().injectedFaults().size())));
        Stream<Row> measured = Stream.of(TrendPlot.Figure.values()).map(figure -> row(figure.words(), one -> figure.text(figure.of(one.run()))));
        return Stream.concat(plain, measured).toList();
    }

    private Row row(String name, Function<One, String> says) {
        return new Row(name, says.apply(a), says.apply(b));
    }

    private static void table(Markup page, List<Row> rows) {
        page.open("table", "class", "narrow sides-by-side");
        TableHead.write(page, "", "A", "B");
        page.open("tbody");
        rows.forEach(row -> page.open("tr").leaf("th", row.name(), "scope", "row").leaf("td", row.a()).leaf("td", row.b()).close());
        page.close().close();
    }

    private void operations(Markup page) {
        Set<String> kinds = Stream.of(a, b).flatMap(one -> one.performance().stream()).map(Performance::f).collect(Collectors.toCollection(LinkedHashSet::new));
        if (kinds.isEmpty()) {
            return;
        }
        List<Performance> all = Stream.of(a, b).flatMap(one -> one.performance().stream()).filter(each -> each.ok() > 0).toList();
        long least = all.stream().mapToLong(Performance::p50Nanos).min().orElse(1);
        long most = all.stream().mapToLong(Performance::maxNanos).max().orElse(1);
        page.open("section").leaf("h2", "Operations").open("div", "class", "scroll").open("table", "class", "narrow by-kind");
        TableHead.write(page, "Operation", "", ">p50", ">p99", ">max", "Latency", ">Count", ">a second");
        for (String kind : kinds) {
            page.open("tbody");
            kind(page, kind, "A", a, least, most);
            kind(page, kind, "B", b, least, most);
            page.close();
        }
        page.close().close().close();
    }

    private static void kind(Markup page, String kind, String name, One one, long least, long most) {
        page.open("tr").leaf("td", name.equals("A") ? kind : "").leaf("td", name);
        one.performance().stream().filter(each -> each.f().equals(kind)).findFirst().ifPresentOrElse(found -> {
            for (long nanos : new long[] {found.p50Nanos(), found.p99Nanos(), found.maxNanos()}) {
                page.leaf("td", found.ok() == 0 ? NONE : Units.duration(nanos), "class", "number");
            }
            page.open("td");
            if (found.ok() > 0) {
                Spark.latency(page, found.p50Nanos(), found.p99Nanos(), found.maxNanos(), least, most);
            }
            page.close().leaf("td", Units.count(found.operations()), "class", "number").leaf("td", Units.rate(found.okPerSecond()), "class", "number");
        }, () -> page.leaf("td", "none", "colspan", 6, "class", "none"));
        page.close();
    }

    private void checks(Markup page) {
        Map<String, Verdict> inA = verdicts(a);
        Map<String, Verdict> inB = verdicts(b);
        List<Row> rows = Stream.concat(inA.keySet().stream(), inB.keySet().stream()).distinct().map(check -> new Row(check, verdict(inA, check), verdict(inB, check))).toList();
        differing(page, "Checks", "check", rows);
    }

    private static Map<String, Verdict> verdicts(One one) {
        return one.whole().judgement().checks().stream().collect(Collectors.toMap(CheckResult::check, CheckResult::verdict, (first, again) -> first, LinkedHashMap::new));
    }

    private static String verdict(Map<String, Verdict> verdicts, String check) {
        return verdicts.containsKey(check) ? VerdictMark.glyph(verdicts.get(check)) + " " + verdicts.get(check) : "not checked";
    }

    private void facts(Markup page) {
        Map<String, String> inA = new RunFacts(a.whole().judgement().run(), a.run().path()).readable();
        Map<String, String> inB = new RunFacts(b.whole().judgement().run(), b.run().path()).readable();
        differing(page, "Conditions", "condition", Stream.concat(inA.keySet().stream(), inB.keySet().stream()).distinct()
                .map(fact -> new Row(fact, inA.getOrDefault(fact, NONE), inB.getOrDefault(fact, NONE))).toList());
    }

    /** What is the same is folded. */
    private static void differing(Markup page, String title, String singular, List<Row> rows) {
        List<Row> same = rows.stream().filter(Row::same).toList();
        page.open("section").leaf("h2", title);
        if (same.size() < rows.size()) {
            table(page, rows.stream().filter(row -> !row.same()).toList());
        }
        if (!same.isEmpty()) {
            page.open("details").leaf("summary", Units.count(same.size(), singular) + (same.size() == 1 ? " is" : " are") + " the same");
            table(page, same);
            page.close();
        }
        page.close();
    }
}
