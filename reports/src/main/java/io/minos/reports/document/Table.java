package io.minos.reports.document;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A table of a {@link Markup}, which appears there with its first row. */
public final class Table {
    private final Markup page;
    private final String css;
    private final List<String> columns;
    private @Nullable List<Markup.Node> rows;

    Table(Markup page, String css, Object... columns) {
        this.page = page;
        this.css = css;
        this.columns = parts(columns).map(String::valueOf).toList();
    }

    /** @param cells each is a part, a {@code td} or {@code th} with attributes of its own, or a stream of those */
    public Table row(Object... cells) {
        if (rows == null) rows = begin();
        Markup row = new Markup().open("tr");
        parts(cells).forEachOrdered(cell -> {
            int column = row.here().size();
            if (cell instanceof Markup part && !part.root().find("t[dh]").isEmpty()) row.text(cell);
            else row.leaf("td", cell, "class", column < columns.size() ? align(columns.get(column)) : "");
        });
        rows.addAll(row.close().here());
        return this;
    }

    private List<Markup.Node> begin() {
        page.open("div", "class", "scroll").open("table", "class", css);
        if (!columns.isEmpty()) {
            page.open("thead").open("tr");
            columns.forEach(name -> page.leaf("th", name.replaceFirst("^>", ""), "class", align(name)));
            page.close().close();
        }
        List<Markup.Node> body = page.open("tbody").here();
        page.close().close().close();
        return body;
    }

    private static String align(String column) {
        return column.startsWith(">") ? "number" : "";
    }

    private static Stream<?> parts(Object... values) {
        return Stream.of(values).flatMap(value -> value instanceof Stream<?> many ? many : Stream.of(value));
    }
}
