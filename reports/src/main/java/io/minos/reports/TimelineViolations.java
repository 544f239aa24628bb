package io.minos.reports;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.text.Sighting;
import io.minos.reports.text.ViolationHeadline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The violations as the timeline numbers them: first those that the report shows, in its order, then the others. */
final class TimelineViolations {
    /** One violation; {@code Violation} in {@code run.js} declares the same. */
    public record Entry(String check, String guarantee, String observed, Anomaly anomaly) {}

    private TimelineViolations() {}

    static List<Entry> of(Judgement judgement) {
        List<Exhibit> exhibits = Exhibit.of(judgement);
        List<Entry> entries = new ArrayList<>();
        exhibits.forEach(exhibit -> entries.add(entry(exhibit.check(), exhibit.anomaly())));
        for (CheckResult check : judgement.checks()) {
            check.anomalies().stream()
                    .filter(anomaly ->
                            exhibits.stream().noneMatch(shown -> shown.anomaly().equals(anomaly)))
                    .forEach(anomaly -> entries.add(entry(check, anomaly)));
        }
        return entries;
    }

    private static Entry entry(CheckResult check, Anomaly anomaly) {
        return new Entry(check.check(), ViolationHeadline.of(check, anomaly).sentence(), Sighting.of(anomaly), anomaly);
    }

    /** Returns the address of a violation's view, by its place among the report's exhibits. */
    static String link(int exhibit) {
        return Reports.TIMELINE + "#violation=" + (exhibit + 1);
    }

    /** Returns the indices of all events that the violations name. */
    static Set<Long> events(List<Entry> entries) {
        Set<Long> indices = new HashSet<>();
        for (Entry entry : entries) {
            Anomaly anomaly = entry.anomaly();
            indices.addAll(anomaly.operations());
            anomaly.calls().forEach(call -> indices.add(call.index()));
            if (anomaly.impossible() != null && anomaly.impossible().line() != null) {
                indices.add(anomaly.impossible().line());
            }
            if (anomaly.linearization() != null) {
                anomaly.linearization().steps().forEach(step -> indices.add(step.operation()));
                anomaly.linearization().blocked().forEach(next -> indices.add(next.operation()));
            }
        }
        return indices;
    }
}
