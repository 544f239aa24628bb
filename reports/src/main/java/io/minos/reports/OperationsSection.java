package io.minos.reports;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Performance;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Bar;
import io.minos.reports.plot.Spark;
import io.minos.reports.plot.Units;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Shows how many operations of each kind there were, how long they took, and their errors. */
record OperationsSection(Markup page, RunReport report) {
    void write() {
        List<Performance> kinds = report.judgement().performance();
        long least = kinds.stream()
                .mapToLong(Performance::p50Nanos)
                .filter(nanos -> nanos > 0)
                .min()
                .orElse(1);
        long most = kinds.stream().mapToLong(Performance::maxNanos).max().orElse(1);
        Table table = page.table(
                "narrow",
                "Operation",
                ">Count",
                ">fail",
                ">info",
                "ok over time",
                ">a second",
                "Latency",
                ">p50",
                ">p99",
                ">max");
        for (Performance kind : kinds) {
            table.row(
                    kind.f(),
                    Stream.of(kind.operations(), kind.fail(), kind.info()).map(Units::count),
                    report.series().kinds().stream()
                            .filter(series -> series.f().equals(kind.f()))
                            .findFirst()
                            .map(series -> Spark.columns(series.perBucket()))
                            .orElseGet(Markup::new),
                    Units.rate(kind.okPerSecond()),
                    kind.ok() == 0 ? "" : Spark.latency(kind.p50Nanos(), kind.p99Nanos(), kind.maxNanos(), least, most),
                    Stream.of(kind.p50Nanos(), kind.p99Nanos(), kind.maxNanos())
                            .map(nanos -> kind.ok() == 0 ? "–" : Units.duration(nanos)));
        }
        page.note("Latency is of ok operations, on one logarithmic scale: a mark at the median, a bar to p99, a line to"
                + " the longest. The rate is of ok operations, over the time in which the load sent that kind.");
        errors(report.judgement().counts());
    }

    private void errors(Judgement.Counts counts) {
        if (counts.byError().isEmpty()) return;
        long most = Collections.max(counts.byError().values());
        Table table = page.leaf("h3", "Errors")
                .table("narrow", "Error", ">Count", "", counts.errorTexts().isEmpty() ? "" : "Commonest texts");
        new TreeMap<>(counts.byError())
                .entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .forEach(error -> table.row(
                                error.getKey(),
                                Units.count(error.getValue()),
                                Bar.of(error.getValue(), most),
                                Markup.of(cell -> counts.errorTexts()
                                        .getOrDefault(error.getKey(), List.of())
                                        .forEach(text -> cell.leaf("div", text)))));
    }
}
