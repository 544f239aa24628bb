package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What chooses among the runs: links for the verdict with their numbers, and a form for the rest. */
record FilterForm(Markup page, Filter filter, String address, List<JudgedRun> all) {
    /** A longer list helps nobody; the words find the others. */
    private static final int CHOICES_MAX = 500;

    void write() {
        List<JudgedRun> others =
                all.stream().filter(filter::acceptsButForVerdict).toList();
        page.open("p", "class", "verdicts");
        verdict(Optional.empty(), others.size());
        for (Verdict verdict : Verdict.values()) {
            verdict(
                    Optional.of(verdict),
                    others.stream().filter(run -> run.verdict() == verdict).count());
        }
        page.close();
        page.open(
                "form",
                "method",
                "get",
                "action",
                address,
                "class",
                "filter",
                "role",
                "search",
                "aria-label",
                "Filter");
        if (!filter.verdict().isEmpty()) {
            page.empty("input", "type", "hidden", "name", "verdict", "value", filter.verdict());
        }
        choice("Scenario", "scenario", filter.scenario(), subject -> Stream.of(subject.scenario()));
        choice("Store", "store", filter.store(), subject -> Stream.of(subject.target(), subject.store()));
        input("From", "date", "from", filter.from());
        input("To", "date", "to", filter.to());
        input("Words or bug", "search", "q", filter.words());
        page.leaf("button", "Filter");
        if (!filter.isAll()) {
            page.leaf("a", "All runs", "href", address);
        }
        page.close();
    }

    private void verdict(Optional<Verdict> verdict, long count) {
        String css = verdict.map(VerdictMark::css).orElse("");
        String text = verdict.map(each -> VerdictMark.glyph(each) + " " + each).orElse("All") + " ";
        page.open(
                "a",
                "href",
                filter.withVerdict(css).on(address),
                "class",
                css,
                "aria-current",
                String.valueOf(filter.verdict().equals(css)));
        page.text(text).leaf("b", Units.count(count)).close().text(" ");
    }

    private void choice(String label, String name, String chosen, Function<Subject, Stream<String>> choices) {
        page.open("label").text(label + " ").open("select", "name", name).leaf("option", "all", "value", "");
        Stream.concat(Stream.of(chosen), all.stream().map(JudgedRun::subject).flatMap(choices))
                .filter(choice -> !choice.isEmpty())
                .distinct()
                .limit(CHOICES_MAX)
                .sorted()
                .forEach(choice -> {
                    if (choice.equals(chosen)) {
                        page.leaf("option", choice, "selected", "selected");
                    } else {
                        page.leaf("option", choice);
                    }
                });
        page.close().close();
    }

    private void input(String label, String type, String name, String value) {
        page.open("label")
                .text(label + " ")
                .empty("input", "type", type, "name", name, "value", value)
                .close();
    }
}
