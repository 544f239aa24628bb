package io.minos.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Objects;

/** Links the stack dumps that were taken of nodes that hung or leaked. */
record StackDumpsSection(Markup page, List<Event> dumps) {

    void write() {
        page.open("table", "class", "narrow").open("tbody");
        for (Event dump : dumps) {
            JsonNode value = Objects.requireNonNull(dump.value());
            String file = value.path("file").asText();
            page.open("tr").leaf("td", Units.moment(dump.timeNanos()), "class", "number").open("td");
            // A history may come from anywhere, and must not choose where a link leads.
            if (file.matches("stacks/[\\w-]+\\.txt")) {
                page.leaf("a", file, "href", file);
            } else {
                page.text("The dump of " + value.path("node").asText() + " is missing. ")
                        .text(value.path("error").asText());
            }
            page.close().leaf("td", "It was taken because " + value.path("reason").asText() + ".").close();
        }
        page.close().close();
    }
}
