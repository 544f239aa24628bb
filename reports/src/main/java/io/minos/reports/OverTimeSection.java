package io.minos.reports;

import io.minos.reports.document.Markup;
import io.minos.reports.plot.OverviewPlot;
import java.util.Optional;

/** The whole run on one axis of time. */
record OverTimeSection(Markup page, RunReport report, Optional<String> noTimeline) {
    void write() {
        report.historyFlaw()
                .ifPresent(flaw -> page.open("p", "class", "flaw")
                        .leaf("strong", flaw)
                        .text(" What was read before is drawn.")
                        .close());
        if (report.series().isEmpty()) {
            page.note("No operation was recorded.");
            return;
        }
        if (report.lacksTimes()) {
            page.note("The history has no times, so there is no latency or throughput to draw.");
        } else {
            plot();
        }
        noTimeline.ifPresentOrElse(
                why -> page.styled("flaw", why),
                () -> page.open("p")
                        .leaf(
                                "a",
                                "Zoom into the operations and search them in the timeline →",
                                "href",
                                Reports.TIMELINE,
                                "class",
                                "explore")
                        .close());
    }

    private void plot() {
        page.open("figure").open("div", "class", "scroll");
        OverviewPlot.draw(
                page,
                report.series(),
                report.judgement(),
                report.exhibits().stream().map(Exhibit::anomaly).toList());
        page.close()
                .open("figcaption")
                .text(
                        "Shaded bands are faults, numbered as in the table of faults; diamonds and the dotted lines below them are changes of leader; "
                                + "an octagon and a solid line mark an anomaly. Latency is drawn where a request arrived, throughput and errors "
                                + "where it completed. A black bar on the floor of the throughput is an outage, and a grey bar is an outage of writes.")
                .close();
        page.close();
    }
}
