package io.minos.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.ApiCoverage.Row;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Which parts of etcd's API the run never asked, and how often it asked the others under each kind of fault. */
public final class CoverageSection {
    private final Markup page;
    private final ApiCoverage coverage;
    private final SortedSet<String> kinds;

    public CoverageSection(Markup page, ApiCoverage coverage) {
        this.page = page;
        this.coverage = coverage;
        this.kinds = coverage.faultKinds();
    }

    public void write() {
        CoverageText text = new CoverageText(coverage);
        page.leaf("p", text.sentence());
        text.gaps().stream().collect(groupingBy(CoverageText.Gap::title, LinkedHashMap::new, toList()))
                .forEach(this::gaps);
        List<String> sent = coverage.rows().keySet().stream()
                .filter(name -> coverage.row(ApiCoverage.rpcOf(name)).sent() > 0).toList();
        if (sent.isEmpty()) {
            return;
        }
        page.leaf("h3", "What was asked");
        table("RPC", sent.stream().filter(CoverageText::isRpc).toList());
        page.leaf("p", "Each cell has the requests that were answered without an error, of those that were sent"
                + (kinds.isEmpty() ? "." : "; under a fault, both while it was in force."), "class", "muted");
        page.open("details").leaf("summary", "Every field and enum value of these RPCs");
        table("Field or value", sent);
        page.close();
    }

    private void gaps(String title, List<CoverageText.Gap> gaps) {
        page.leaf("h3", title).open("dl", "class", "gaps");
        for (CoverageText.Gap gap : gaps) {
            page.leaf("dt", gap.explanation()).open("dd");
            gap.fieldsByRpc().forEach((rpc, fields) -> {
                page.open(fields.isEmpty() ? "span" : "div").leaf("b", rpc + (fields.isEmpty() ? "" : ":"));
                fields.forEach(field -> page.text(" ").leaf("code", field));
                page.close().text(" ");
            });
            page.close();
        }
        page.close();
    }

    private void table(String title, List<String> names) {
        page.open("div", "class", "scroll").open("table", "class", "narrow coverage");
        TableHead.write(page, Stream.concat(Stream.of(title, ">Whole run"), kinds.stream().map(kind -> ">" + kind))
                .toArray(String[]::new));
        page.open("tbody");
        for (String name : names) {
            Row row = coverage.rows().get(name);
            page.open("tr").leaf("td", name, "class", CoverageText.isRpc(name) ? "rpc" : "field");
            cell(row.answered(), row.sent());
            kinds.forEach(kind -> cell(row.answeredUnder().getOrDefault(kind, 0L),
                    row.sentUnder().getOrDefault(kind, 0L)));
            page.close();
        }
        page.close().close().close();
    }

    private void cell(long answered, long sent) {
        page.open("td", "class", sent > 0 && answered == 0 ? "number unanswered" : "number");
        if (sent == 0) {
            page.leaf("span", "–");
        } else {
            page.text(Units.count(answered)).leaf("span", " / " + Units.count(sent));
        }
        page.close();
    }
}
