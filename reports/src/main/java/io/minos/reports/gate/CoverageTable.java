package io.minos.reports.gate;

import io.minos.reports.document.Markup;
import io.minos.reports.gate.Coverage.Cell;
import io.minos.reports.gate.Coverage.Row;
import io.minos.reports.plot.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Draws the matrix of {@code gate.html}: a row for each scenario, and a column for each check and kind of fault. */
final class CoverageTable {
    /** More columns do not fit the page, so checks and faults then get a table each. */
    private static final int COLUMNS_MAX = 27;

    private CoverageTable() {}

    static void write(Markup page, Coverage coverage) {
        if (coverage.rows().isEmpty()) {
            page.note("No run counts.");
            return;
        }
        if (coverage.checks().size() + coverage.faults().size() <= COLUMNS_MAX) {
            table(page, coverage.rows(), coverage.checks(), coverage.faults());
        } else {
            table(page, coverage.rows(), coverage.checks(), List.of());
            table(page, coverage.rows(), List.of(), coverage.faults());
        }
        page.open("p", "class", "key").leaf("span", "A number counts:");
        key(page, "held", "runs in which the check held");
        List<Cell> cells = coverage.rows().stream()
                .flatMap(row -> row.checks().values().stream())
                .toList();
        if (cells.stream().anyMatch(cell -> cell.violated() > 0)) {
            key(page, "violated", "runs that violated it (✗)");
        }
        if (cells.stream().anyMatch(cell -> cell.waived() > 0)) {
            key(page, "waived", "runs with a waived violation (!)");
        }
        key(page, "hit", "faults that took effect");
        page.leaf("span", "A dot means that it was not tested.").close();
    }

    /** A sample with a number in it would read as a result. */
    private static void key(Markup page, String css, String meaning) {
        page.open("span").leaf("i", "", "class", css).text(" " + meaning).close();
    }

    private static void table(Markup page, List<Row> rows, List<String> checks, List<String> faults) {
        page.open("div", "class", "scroll")
                .open("table", "class", "matrix")
                .open("thead")
                .open("tr");
        page.leaf("td", "", "colspan", 4);
        group(page, "Checks", checks);
        group(page, "Faults", faults);
        page.close().open("tr").leaf("th", "Scenario", "scope", "col");
        List.of("Runs", "Load", "Operations").forEach(name -> page.leaf("th", name, "scope", "col", "class", "number"));
        headings(page, "check ", checks);
        headings(page, "fault ", faults);
        page.close().close().open("tbody");
        for (Row row : rows) {
            boolean lacking = row.runs() < row.demanded();
            page.open("tr")
                    .leaf("th", row.scenario(), "scope", "row")
                    .leaf(
                            "td",
                            Units.count(row.runs()) + (lacking ? " of " + Units.count(row.demanded()) : ""),
                            "class",
                            lacking ? "number lacking" : "number")
                    .leaf("td", row.length(), "class", "number")
                    .leaf("td", Units.count(row.operations()), "class", "number");
            checks.forEach(check -> check(page, row.checks().get(check), edge(checks, check)));
            for (String kind : faults) {
                long count = row.faults().getOrDefault(kind, 0L);
                page.leaf(
                        "td",
                        count == 0 ? "·" : Units.count(count),
                        "class",
                        (count == 0 ? "cell none" : "cell hit") + edge(faults, kind));
            }
            page.close();
        }
        page.close().close().close();
    }

    private static void headings(Markup page, String noun, List<String> names) {
        names.forEach(name -> page.leaf(
                "th",
                Markup.of("span", name),
                "scope",
                "col",
                "class",
                "upright" + edge(names, name),
                "title",
                noun + name));
    }

    private static void group(Markup page, String title, List<String> columns) {
        if (!columns.isEmpty()) {
            page.leaf("th", title, "colspan", columns.size(), "scope", "colgroup", "class", "group edge");
        }
    }

    private static String edge(List<String> columns, String column) {
        return columns.get(0).equals(column) ? " edge" : "";
    }

    private static void check(Markup page, @Nullable Cell cell, String edge) {
        if (cell == null) {
            page.leaf("td", "·", "class", "cell none" + edge);
        } else if (cell.violated() > 0) {
            page.leaf("td", "✗" + cell.violated(), "class", "cell violated" + edge, "title", cell.text());
        } else if (cell.waived() > 0) {
            page.leaf("td", "!" + cell.waived(), "class", "cell waived" + edge, "title", cell.text());
        } else {
            page.leaf("td", Units.count(cell.runs()), "class", "cell held" + edge);
        }
    }
}
