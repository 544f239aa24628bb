package io.minos.scenarios.hunt;

import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import io.minos.scenarios.hunt.draw.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The section of a hunt's page that shows which conditions have met. */
record PairSection(Markup page, PairCoverage coverage) {
    void write() {
        if (coverage.possible().isEmpty()) return;
        List<Condition> all = coverage.conditions();
        page.open("section", "id", "conditions").leaf("h2", "Pairs of conditions");
        page.paragraph(coverage.inWords().orElseThrow() + " Two conditions meet if the history and the logs of a run"
                + " with a verdict show both at the same time.");
        page.open("p", "class", "legend")
                .span("met", "3")
                .text(" met in three runs ")
                .span("never", "×")
                .text(" tried in vain ")
                .leaf("span", "·")
                .text(" not tried yet ")
                .span("excluded", "–")
                .text(" impossible here")
                .close();
        page.open("div", "class", "scroll")
                .open("table", "class", "pairs small")
                .open("thead")
                .open("tr")
                .leaf("td", "");
        all.subList(0, all.size() - 1)
                .forEach(column -> page.open("th", "scope", "col")
                        .leaf("span", column.name())
                        .close());
        page.close().close().open("tbody");
        Set<String> reasons = new TreeSet<>();
        for (int row = 1; row < all.size(); row++) {
            page.open("tr").leaf("th", all.get(row).name(), "scope", "row");
            for (Condition column : all.subList(0, row)) {
                cell(all.get(row), column).ifPresent(reasons::add);
            }
            page.close();
        }
        page.close().close().close();
        if (!reasons.isEmpty()) page.note("Why some pairs are impossible: " + String.join(" ", reasons));
        page.close();
    }

    /** Returns the reason if the pair is impossible. */
    private Optional<String> cell(Condition row, Condition column) {
        String pair = row.with(column);
        Optional<String> whyNever = coverage.whyNever(row, column);
        if (whyNever.isPresent()) {
            page.leaf("td", "–", "class", "excluded", "title", pair + ": " + whyNever.get());
        } else if (coverage.runsThatMet(pair) > 0) {
            page.leaf("td", Units.count(coverage.runsThatMet(pair)), "class", "met", "title", pair);
        } else if (coverage.runsInVain(pair) > 0) {
            page.leaf(
                    "td",
                    "×",
                    "class",
                    "never",
                    "title",
                    pair + ": tried in vain in " + Units.count(coverage.runsInVain(pair), "run"));
        } else {
            page.leaf("td", "·", "title", pair + ": not tried yet");
        }
        return whyNever;
    }
}
