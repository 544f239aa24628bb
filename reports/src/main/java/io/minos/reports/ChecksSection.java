package io.minos.reports;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.plot.Units;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What was promised, and whether it held: a line each, which opens to the promise and the check's figures. */
record ChecksSection(Markup page, Judgement judgement) {
    private static final Set<String> SHOWN_ELSEWHERE =
            Set.of(Excuse.FACT, Ruling.PASSED, Ruling.LOST_WRITES, AssertionCoverage.MET, AssertionCoverage.UNMET);

    void write() {
        judgement.checks().stream()
                .sorted(Comparator.comparing(CheckResult::verdict).reversed())
                .forEach(this::check);
        judgement.skipped().forEach(this::skipped);
        if (judgement.checks().isEmpty()) {
            page.note("No check ran.");
        }
    }

    private void skipped(SkippedCheck check) {
        page.open("details", "class", "check held").open("summary").span("badge skipped", "– skipped");
        page.leaf("strong", check.check()).span("reason", check.reason()).close();
        page.paragraph("A skipped check neither passes nor fails, and a gate does not count it.")
                .close();
    }

    private void messages(String introduction, @Nullable Object fact) {
        if (fact instanceof List<?> messages) page.paragraph(introduction).list("", messages);
    }

    private void check(CheckResult check) {
        page.open("details", "class", check.verdict() == Verdict.VALID ? "check held" : "check")
                .open("summary")
                .text(VerdictMark.badge(check.verdict()));
        page.leaf("strong", check.check()).open("span", "class", "reason");
        if (check.verdict() == Verdict.VALID) {
            CheckResult.Basis basis = check.basis().orElseThrow();
            page.span(basis == CheckResult.Basis.PROVED ? "passed proved" : "passed", basis.toString())
                    .text(" ");
        }
        String losses =
                check.lostWriteCount() == 0 ? "" : " (" + Units.count(check.lostWriteCount(), "lost write") + ")";
        page.text(check.reason() + losses).close().close();
        page.paragraph(check.promise());
        if (check.lostWriteCount() > 0) {
            page.paragraph("The guarantee holds if faults undid these writes:")
                    .list("lost-writes", Caveats.lostWrites(check, Integer.MAX_VALUE));
        }
        messages("This run did not meet these assertions:", check.facts().get(AssertionCoverage.UNMET));
        messages("This run met or reached these assertions:", check.facts().get(AssertionCoverage.MET));
        page.open("p", "class", "figures");
        check.facts().forEach((name, value) -> {
            if (SHOWN_ELSEWHERE.contains(name) || CrossCheck.FACTS.contains(name)) return;
            page.open("span")
                    .text(Fact.label(name) + " ")
                    .leaf("b", Fact.text(name, value))
                    .close()
                    .text(" ");
        });
        page.open("span")
                .text("took ")
                .leaf("b", check.millis() == 0 ? "<1 ms" : Units.millis(check.millis()))
                .close();
        page.close().close();
    }
}
