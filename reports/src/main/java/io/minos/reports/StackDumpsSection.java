package io.minos.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Objects;

/** Links the stack dumps that were taken of nodes that hung or leaked. */
record StackDumpsSection(Markup page, List<Event> dumps) {

    void write() {
        Table table = page.table("narrow");
        for (Event dump : dumps) {
            JsonNode value = Objects.requireNonNull(dump.value());
            String file = value.path("file").asText();
            // A history may come from anywhere, and must not choose where a link leads.
            table.row(
                    Units.moment(dump.timeNanos()),
                    file.matches("stacks/[\\w-]+\\.txt")
                            ? Markup.link(file, file)
                            : "The dump of " + value.path("node").asText() + " is missing. "
                                    + value.path("error").asText(),
                    "It was taken because " + value.path("reason").asText() + ".");
        }
    }
}
