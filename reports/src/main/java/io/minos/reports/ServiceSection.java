package io.minos.reports;

import io.minos.reports.plot.Markup;
import io.minos.reports.text.ServiceTable;
import java.util.stream.Stream;

/** What the clients of an experiment felt before, during and after its faults, side by side. */
record ServiceSection(Markup page, ServiceTable table) {
    void write() {
        page.open("div", "class", "scroll").open("table", "class", "service");
        TableHead.write(page, Stream.concat(Stream.of(""), table.headings().stream().map(">"::concat)).toArray(String[]::new));
        page.open("tbody");
        table.rows().forEach((name, cells) -> {
            page.open("tr").leaf("td", name);
            cells.forEach(cell -> page.leaf("td", cell, "class", "number"));
            page.close();
        });
        page.close().close().close();
        table.unrecovered().ifPresent(sentence -> page.open("p", "class", "flaw").leaf("strong", sentence).close());
    }
}
