package io.minos.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.ApiCoverage.Row;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/** Shows which parts of etcd's API were never requested, and how often the others were under each kind of fault. */
public record CoverageSection(Markup page, ApiCoverage coverage) {
    public void write() {
        gaps();
        List<String> sent = coverage.rows().keySet().stream()
                .filter(name -> coverage.row(ApiCoverage.rpcOf(name)).sent() > 0)
                .toList();
        if (sent.isEmpty()) return;
        page.leaf("h3", "What was asked");
        table("RPC", sent.stream().filter(CoverageText::isRpc).toList());
        page.note("Each cell has the requests that were answered without an error, of those that were sent"
                + (coverage.faultKinds().isEmpty() ? "." : "; under a fault, both while it was in force."));
        page.fold("Every field and enum value of these RPCs", () -> table("Field or value", sent));
    }

    /** Writes only what is missing, for a summary. */
    public void gaps() {
        if (coverage.isEmpty()) return;
        var text = new CoverageText(coverage);
        page.paragraph(text.sentence());
        text.gaps().stream()
                .collect(groupingBy(CoverageText.Gap::title, LinkedHashMap::new, toList()))
                .forEach((title, gaps) -> page.leaf("h3", title).group("dl", "gaps", () -> gaps.forEach(this::gap)));
    }

    private void gap(CoverageText.Gap gap) {
        page.leaf("dt", gap.explanation()).open("dd");
        gap.fieldsByRpc().forEach((rpc, fields) -> {
            page.open(fields.isEmpty() ? "span" : "div").leaf("b", rpc + (fields.isEmpty() ? "" : ":"));
            fields.forEach(field -> page.text(" ", Markup.code(field)));
            page.close().text(" ");
        });
        page.close();
    }

    private void table(String title, List<String> names) {
        Set<String> kinds = coverage.faultKinds();
        Table table = page.table(
                "narrow coverage", title, ">Whole run", kinds.stream().map(">"::concat));
        for (String name : names) {
            Row row = coverage.row(name);
            table.row(
                    Markup.of("td", name, "class", CoverageText.isRpc(name) ? "rpc" : "field"),
                    cell(row.answered(), row.sent()),
                    kinds.stream()
                            .map(kind -> cell(
                                    row.answeredUnder().getOrDefault(kind, 0L),
                                    row.sentUnder().getOrDefault(kind, 0L))));
        }
    }

    private static Markup cell(long answered, long sent) {
        return Markup.of(
                "td",
                sent == 0
                        ? Markup.of("span", "–")
                        : new Markup().text(Units.count(answered)).leaf("span", " / " + Units.count(sent)),
                "class",
                sent > 0 && answered == 0 ? "number unanswered" : "number");
    }
}
