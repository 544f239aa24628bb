package io.minos.reports;

import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.episode.EpisodesSection;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Patterns;
import io.minos.reports.text.ServiceTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code report.html}: one file that needs no network, no script and no font of its own. The verdict first, then why. */
final class HtmlReport {
    private final RunReport report;
    private final Optional<String> noTimeline;
    private final Markup page = new Markup();

    /** A part of the page that its navigation leads to. */
    private record Section(String title, Runnable content) {
        String id() {
            return title.toLowerCase(Locale.ROOT).replaceAll(",? ", "-");
        }
    }

    private HtmlReport(RunReport report, Optional<String> noTimeline) {
        this.report = report;
        this.noTimeline = noTimeline;
    }

    /** @param noTimeline why there is no timeline to link to; empty if there is one */
    static String of(RunReport report, Optional<String> noTimeline) {
        return new HtmlReport(report, noTimeline).write();
    }

    private String write() {
        List<Section> sections = sections();
        PageHead.write(page, report.judgement().verdict() + ": " + report.facts().subject());
        page.open("body");
        Patterns.define(page);
        page.open("nav", "aria-label", "Sections");
        sections.forEach(section -> page.leaf("a", section.title(), "href", "#" + section.id()));
        if (noTimeline.isEmpty()) {
            page.leaf("a", "Timeline →", "href", Reports.TIMELINE, "class", "explore");
        }
        page.close();
        new VerdictHeader(page, report).write();
        page.open("main");
        for (Section section : sections) {
            page.open("section", "id", section.id()).leaf("h2", section.title());
            section.content().run();
            page.close();
        }
        page.close();
        page.open("footer").text("Written by Minos from ").leaf("code", Reports.HISTORY).text(" and ").leaf("code", Reports.RESULT).text(" of this run.").close();
        return page.close().close().toString() + "\n";
    }

    /** As they stand on the page: whoever has a violation wants to see nothing else first. */
    private List<Section> sections() {
        Judgement judgement = report.judgement();
        List<Section> sections = new ArrayList<>();
        if (judgement.verdict() == Verdict.INVALID) {
            sections.add(new Section("Violations", new ViolationsSection(page, report, noTimeline.isEmpty())::write));
        }
        if (!report.lines().stackDumps().isEmpty()) {
            sections.add(new Section("Stack dumps", new StackDumpsSection(page, report.lines().stackDumps())::write));
        }
        // An experiment that has only missed its limits opens with the figures that they are about.
        boolean isSafe = judgement.checks().stream()
                .noneMatch(check -> check.verdict() == Verdict.INVALID && !check.check().equals(AvailabilityCheck.NAME));
        ServiceTable.of(judgement).ifPresent(table -> sections.add(isSafe ? 0 : sections.size(),
                new Section(ServiceTable.TITLE, new ServiceSection(page, table)::write)));
        sections.add(new Section("Over time", new OverTimeSection(page, report, noTimeline)::write));
        sections.add(new Section("Run", new RunSection(page, report)::write));
        sections.add(new Section("Checks", new ChecksSection(page, judgement)::write));
        if (!PlayedEpisode.in(judgement.run()).isEmpty()) {
            sections.add(new Section("Episodes", new EpisodesSection(page, judgement)::write));
        }
        sections.add(new Section("Faults", new FaultsSection(page, judgement.faults(), FaultGroups.notable(judgement),
                report.facts().isForeign())::write));
        if (!judgement.coverage().isEmpty()) {
            sections.add(new Section("Coverage", new CoverageSection(page, judgement.coverage())::write));
        }
        sections.add(new Section("Availability", new AvailabilitySection(page, judgement)::write));
        sections.add(new Section("Operations", new OperationsSection(page, report)::write));
        sections.add(new Section("Glossary", new GlossarySection(page)::write));
        return sections;
    }
}
