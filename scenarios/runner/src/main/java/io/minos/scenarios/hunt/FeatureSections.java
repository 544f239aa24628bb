package io.minos.scenarios.hunt;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import io.minos.scenarios.hunt.HuntSubject.UnsupportedFeature;
import io.minos.scenarios.hunt.draw.Feature;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The sections of a hunt's page that say what was reached, and above all what was not. */
record FeatureSections(Markup page, HuntSubject subject, FeatureCoverage coverage) {
    void write() {
        if (!coverage.assertions().isEmpty()) {
            assertions();
        }
        coverage.statesInWords().ifPresent(this::states);
        neverReached();
        if (coverage.pairsPossible() > 0) {
            matrix();
        }
        if (!subject.impossible().isEmpty()) {
            unsupported();
        }
    }

    private void assertions() {
        page.open("section", "id", "assertions").leaf("h2", "Assertions");
        page.open("p")
                .text(HuntText.assertions(coverage) + " A run with a verdict meets a ")
                .leaf("code", "sometimes")
                .text(" that is true, and a ")
                .leaf("code", "reachable")
                .text(" or an ")
                .leaf("code", "always")
                .text(" that it reaches.")
                .close();
        page.open("dl", "class", "features");
        coverage.assertions().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(each -> page.leaf(
                                "dt", each.getValue() == 0 ? "never met" : Units.count(each.getValue(), "run"))
                        .open("dd")
                        .leaf(each.getValue() == 0 ? "strong" : "span", each.getKey())
                        .close());
        page.close().close();
    }

    private void states(String sentence) {
        page.open("section", "id", "states").leaf("h2", "States × actions");
        page.paragraph(sentence + " Each cell counts the times that a node was in the state when the fault struck it,"
                + " or when it was also in the other state. The counts come from the logs and histories of the runs"
                + " with a verdict.");
        Map<Boolean, List<String>> actions = coverage.states().values().stream()
                .flatMap(state -> state.overlaps().keySet().stream())
                .distinct()
                .sorted()
                .collect(partitioningBy(action -> action.startsWith("request ")));
        overlaps(actions.getOrDefault(false, List.of()));
        page.open("details").leaf("summary", "The requests that were sent to a node in each state");
        overlaps(actions.getOrDefault(true, List.of()));
        page.close().close();
    }

    private void overlaps(List<String> actions) {
        openTable(coverage.states().keySet());
        page.open("tr")
                .open("th", "scope", "row")
                .leaf("strong", "times reached")
                .close();
        coverage.states().values().forEach(state -> cell(state.visits()));
        page.close();
        page.open("tr").leaf("th", "episodes with the sign", "scope", "row");
        coverage.states()
                .values()
                .forEach(state -> page.leaf("td", state.awaited() == 0 ? "" : state.shown() + "/" + state.awaited()));
        page.close();
        for (String action : actions) {
            page.open("tr").leaf("th", action, "scope", "row");
            coverage.states()
                    .values()
                    .forEach(state -> Optional.ofNullable(state.overlaps().get(action))
                            .ifPresentOrElse(this::cell, () -> page.leaf("td", "")));
            page.close();
        }
        page.close().close().close();
    }

    private void openTable(Collection<String> columns) {
        page.open("div", "class", "scroll")
                .open("table", "class", "pairs")
                .open("thead")
                .open("tr")
                .leaf("td", "");
        columns.forEach(
                column -> page.open("th", "scope", "col").leaf("span", column).close());
        page.close().close().open("tbody");
    }

    private void cell(int count) {
        page.leaf("td", count == 0 ? "–" : Units.count(count), "class", count == 0 ? "never" : "met");
    }

    private void neverReached() {
        List<Feature> never = coverage.neverReached();
        page.open("section", "id", "never").leaf("h2", "Never reached");
        page.paragraph((never.isEmpty()
                        ? "Every feature that can be drawn was reached."
                        : "The hunt says nothing about " + never.size() + " of the "
                                + coverage.possible().size() + " features that can be drawn.")
                + " A feature counts in a run that is VALID or INVALID, a fault only if it took effect,"
                + " and a setting that belongs to a state only if a node reached that state.");
        List<Feature> inVain = never.stream()
                .filter(feature -> coverage.runsThatDrew(feature) > 0)
                .toList();
        if (!inVain.isEmpty()) {
            page.leaf("h3", "Drawn, but without an effect or a verdict");
            features(inVain, coverage::runsThatDrew);
        }
        if (inVain.size() < never.size()) {
            page.leaf("h3", "Not drawn yet");
            features(never.stream().filter(feature -> !inVain.contains(feature)).toList(), feature -> 0);
        }
        if (!coverage.reached().isEmpty()) {
            page.open("details").leaf("summary", "What was reached, and in how many runs");
            features(coverage.reached(), coverage::runsThatMet);
            page.close();
        }
        page.close();
    }

    private void features(List<Feature> features, ToIntFunction<Feature> runs) {
        page.open("dl", "class", "features");
        features.stream()
                .collect(groupingBy(Feature::dimension, LinkedHashMap::new, toList()))
                .forEach((dimension, values) -> {
                    page.leaf("dt", dimension).open("dd");
                    values.forEach(feature -> feature(feature.value(), runs.applyAsInt(feature)));
                    page.close();
                });
        page.close();
    }

    private void feature(String value, int runs) {
        page.open("code").text(value);
        if (runs > 0) {
            page.span("muted", " ×" + Units.count(runs));
        }
        page.close().text(" ");
    }

    private void matrix() {
        List<String> workloads = coverage.possible(Feature.WORKLOAD);
        page.open("section", "id", "matrix").leaf("h2", "Faults × workloads");
        page.paragraph("Each cell counts the runs with a verdict in which the fault took effect under the workload. "
                + "A dash marks a pair that was never reached; some pairs are never drawn.");
        openTable(workloads);
        for (String fault : coverage.possible(Feature.FAULT)) {
            page.open("tr").leaf("th", fault, "scope", "row");
            workloads.forEach(workload -> cell(coverage.runsThatMet(fault, workload)));
            page.close();
        }
        page.close().close().close().close();
    }

    private void unsupported() {
        page.open("section", "id", "unsupported").leaf("h2", "Not possible with this store on this machine");
        page.open("dl", "class", "gaps");
        subject.impossible().stream()
                .collect(groupingBy(
                        UnsupportedFeature::reason, LinkedHashMap::new, mapping(UnsupportedFeature::feature, toList())))
                .forEach((reason, features) -> {
                    page.open("dt");
                    features.forEach(feature -> page.open("span")
                            .text(feature.dimension() + " ")
                            .leaf("code", feature.value())
                            .close()
                            .text(" "));
                    page.close().leaf("dd", reason);
                });
        page.close().close();
    }
}
