package io.minos.reports;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Judgement.Window;
import io.minos.checker.verdict.Measure;
import io.minos.reports.plot.Bar;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How long the service was away, and after which fault. */
record AvailabilitySection(Markup page, Judgement judgement) {
    void write() {
        distributions();
        List<Window> windows = judgement.availability().windows();
        List<Window> ofWrites = judgement.availability().writeOutages();
        if (windows.isEmpty() && ofWrites.isEmpty()) {
            page.leaf("p", "No outage of a second or more was found.", "class", "none");
        }
        if (!windows.isEmpty()) {
            page.leaf("h3", "Outages");
            windows(windows);
        }
        if (!ofWrites.isEmpty()) {
            page.leaf("h3", "Outages of writes");
            windows(ofWrites);
        }
        if (!judgement.availability().recoveries().isEmpty()) {
            page.leaf("h3", "Recovery");
            boolean many = judgement.availability().recoveries().size() > FaultGroups.EACH_MAX;
            if (many) {
                page.open("details").leaf("summary", "After each of " + Units.count(judgement.availability().recoveries().size(), "fault"));
            }
            recoveries(judgement.availability().recoveries());
            if (many) {
                page.close();
            }
        }
    }

    void distributions() {
        page.open("div", "class", "scroll").open("table", "class", "narrow");
        TableHead.write(page, AvailabilityRow.COLUMNS.toArray(String[]::new));
        page.open("tbody");
        for (AvailabilityRow row : AvailabilityRow.of(judgement)) {
            page.open("tr").leaf("td", row.measure());
            row.figures().forEach(figure -> page.leaf("td", figure, "class", "number"));
            page.close();
        }
        page.close().close().close();
        page.leaf("p", "The first row counts the outages of a second or more, and each other row the longest outage of each fault."
                + " Median and p90 are by nearest rank. A dash means not observed, which is not zero.", "class", "muted");
    }

    private void windows(List<Window> windows) {
        long most = windows.stream().mapToLong(w -> w.toNanos() - w.fromNanos()).max().orElse(1);
        page.open("div", "class", "scroll").open("table", "class", "narrow");
        TableHead.write(page, ">From", ">To", ">Length", "", "Faults in force");
        page.open("tbody");
        for (Window window : windows) {
            long nanos = window.toNanos() - window.fromNanos();
            page.open("tr").leaf("td", Units.moment(window.fromNanos()), "class", "number").leaf("td", Units.moment(window.toNanos()), "class", "number");
            page.leaf("td", Units.duration(nanos), "class", "number").open("td");
            Bar.draw(page, nanos, most);
            page.close().leaf("td", inForce(window)).close();
        }
        page.close().close().close();
    }

    private String inForce(Window window) {
        String names = IntStream.range(0, judgement.faults().size()).filter(i -> {
            FaultRecord fault = judgement.faults().get(i);
            return !fault.neverInjected() && fault.effectNanos() < window.toNanos() && (fault.healedNanos() == null || fault.healedNanos() > window.fromNanos());
        }).mapToObj(i -> (i + 1) + " " + judgement.faults().get(i).kind()).collect(Collectors.joining(", "));
        return names.isEmpty() ? "none" : names;
    }

    private void recoveries(List<Recovery> recoveries) {
        long most = recoveries.stream().flatMap(r -> Stream.of(r.newLeaderMillis(), r.writesMillis(), r.firstSuccessMillis(), r.afterHealMillis()))
                .filter(Objects::nonNull).mapToLong(Long::longValue).max().orElse(1);
        page.open("div", "class", "scroll").open("table");
        page.open("thead").open("tr").leaf("th", "Fault");
        for (Measure measure : List.of(Measure.NEW_LEADER, Measure.WRITES_AGAIN, Measure.ELSEWHERE, Measure.EVERYWHERE_AFTER_HEAL)) {
            page.leaf("th", AvailabilityRow.name(measure), "colspan", 2);
        }
        page.close().close().open("tbody");
        for (Recovery recovery : recoveries) {
            page.open("tr").leaf("td", faultName(recovery.fault()));
            figureAndBar(recovery.newLeaderMillis(), most);
            figureAndBar(recovery.writesMillis(), most);
            figureAndBar(recovery.firstSuccessMillis(), most);
            figureAndBar(recovery.afterHealMillis(), most);
            page.close();
        }
        page.close().close().close();
    }

    private String faultName(String id) {
        return IntStream.range(0, judgement.faults().size()).filter(i -> judgement.faults().get(i).id().equals(id))
                .mapToObj(i -> (i + 1) + " " + judgement.faults().get(i).kind()).findFirst().orElse(id);
    }

    private void figureAndBar(@Nullable Long millis, long most) {
        page.leaf("td", millis == null ? "–" : Units.millis(millis), "class", "number").open("td");
        if (millis != null) {
            Bar.draw(page, millis, most);
        }
        page.close();
    }
}
