package io.minos.reports;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.plot.Patterns;
import java.util.Optional;

/** Writes {@code report.html}, which begins with the verdict, and needs no network, script or font. */
final class HtmlReport {
    private HtmlReport() {}

    /** @param noTimeline why there is no timeline to link to; empty if there is one */
    static String of(RunReport report, Optional<String> noTimeline) {
        Markup main = sections(report, noTimeline);
        Markup page = Markup.of(Patterns::define)
                .text(Page.navigation(
                        main,
                        noTimeline.isPresent()
                                ? ""
                                : Markup.of("a", "Timeline →", "href", Reports.TIMELINE, "class", "explore")));
        new VerdictHeader(page, report).write();
        page.leaf("main", main)
                .open("footer")
                .text(
                        "Written by Minos from ",
                        Markup.code(Reports.HISTORY),
                        " and ",
                        Markup.code(Reports.RESULT),
                        " of this run.")
                .close();
        return Page.html(report.judgement().verdict() + ": " + report.facts().subject(), "", page);
    }

    /** Violations come first, but an experiment that has only missed its limits opens with their figures. */
    private static Markup sections(RunReport report, Optional<String> noTimeline) {
        Judgement judgement = report.judgement();
        var page = new Markup();
        var availability = new AvailabilitySection(page, judgement);
        boolean isSafe = judgement.checks().stream()
                .noneMatch(check ->
                        check.verdict() == Verdict.INVALID && !check.check().equals(AvailabilityCheck.NAME));
        if (isSafe) availability.service();
        if (judgement.verdict() == Verdict.INVALID) {
            page.section("Violations", new ViolationsSection(page, report, noTimeline.isEmpty())::write);
        }
        page.section("Stack dumps", new StackDumpsSection(page, report.lines().stackDumps())::write);
        if (!isSafe) availability.service();
        return page.section("Over time", new OverTimeSection(page, report, noTimeline)::write)
                .section("Run", () -> new RunSection(page, judgement, report.facts()).write(report.series()))
                .section("Checks", new ChecksSection(page, judgement)::write)
                .section("Episodes", new EpisodesSection(page, judgement)::write)
                .section("Faults", new FaultsSection(page, judgement)::write)
                .section("Coverage", new CoverageSection(page, judgement.coverage())::write)
                .section("Availability", availability::write)
                .section("Operations", new OperationsSection(page, report)::write)
                .section("Glossary", new GlossarySection(page)::write);
    }
}
