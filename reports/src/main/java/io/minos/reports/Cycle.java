package io.minos.reports;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Precedence;
import io.minos.reports.document.Markup;
import io.minos.reports.text.Abridgement;
import java.util.List;

/** Transactions that each came before the next, and the last before the first: a graph with the reason on each arrow. */
record Cycle(Markup page, Anomaly anomaly) {
    void write() {
        List<Precedence> cycle = anomaly.cycle();
        Abridgement abridgement = new Abridgement(anomaly);
        page.open("ol", "class", "cycle");
        for (int i = 0; i < cycle.size(); i++) {
            Precedence each = cycle.get(i);
            String whole = says(each.from());
            String abridged = abridgement.operation(whole);
            page.open("li");
            if (abridged.equals(whole)) {
                page.open("p", "class", "txn")
                        .leaf("b", "T" + (i + 1))
                        .text(" " + whole)
                        .close();
            } else {
                page.open("details", "class", "txn")
                        .open("summary")
                        .leaf("b", "T" + (i + 1))
                        .text(" " + abridged);
                page.close().text(whole).close();
            }
            String next = i + 1 == cycle.size() ? "T1 again, which is impossible" : "T" + (i + 2);
            page.open("p", "class", "before")
                    .leaf("span", "before " + next)
                    .text(" because " + abridgement.sentence(each.because()))
                    .close()
                    .close();
        }
        page.close();
    }

    private String says(long operation) {
        return anomaly.calls().stream()
                .filter(call -> call.index() == operation)
                .findFirst()
                .map(Cycle::says)
                .orElse("#" + operation);
    }

    private static String says(Call call) {
        return call.says() + (call.node().isEmpty() ? "" : " on " + call.node());
    }
}
