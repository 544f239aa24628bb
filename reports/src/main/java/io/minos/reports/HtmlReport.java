package io.minos.reports;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Patterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code report.html}: one file that needs no network, no script and no font of its own. The verdict first, then why. */
final class HtmlReport {
    private final RunReport report;
    private final Markup page = new Markup();

    /** A part of the page that its navigation leads to. */
    private record Section(String title, Runnable content) {
        String id() {
            return title.toLowerCase(Locale.ROOT).replace(' ', '-');
        }
    }

    private HtmlReport(RunReport report) {
        this.report = report;
    }

    static String of(RunReport report) {
        return new HtmlReport(report).write();
    }

    private String write() {
        List<Section> sections = sections();
        PageHead.write(page, report.judgement().verdict() + ": " + report.facts().subject());
        page.open("body");
        Patterns.define(page);
        page.open("nav", "aria-label", "Sections");
        sections.forEach(section -> page.leaf("a", section.title(), "href", "#" + section.id()));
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
            sections.add(new Section("Violations", new ViolationsSection(page, report)::write));
        }
        sections.add(new Section("Run", new RunSection(page, report)::write));
        sections.add(new Section("Checks", new ChecksSection(page, judgement)::write));
        sections.add(new Section("Faults", new FaultsSection(page, judgement.faults(), report.facts().isForeign())::write));
        sections.add(new Section("Over time", new OverTimeSection(page, report)::write));
        sections.add(new Section("Availability", new AvailabilitySection(page, judgement)::write));
        sections.add(new Section("Operations", new OperationsSection(page, report)::write));
        sections.add(new Section("Glossary", new GlossarySection(page)::write));
        return sections;
    }
}
