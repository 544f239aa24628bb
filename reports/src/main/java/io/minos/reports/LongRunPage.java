package io.minos.reports;

import io.minos.checker.history.SegmentEnd;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Segment;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.document.Table;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Spark;
import io.minos.reports.plot.Units;
import io.minos.reports.text.NextCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;

/** The {@code report.html} of a long run. Counterexamples are drawn in the reports of its segments, to which it links. */
final class LongRunPage {
    private static final double MEBIBYTE = 1 << 20;

    private final Judgement judgement;
    private final List<Segment> segments;
    private final Path run;
    private final RunFacts facts;

    LongRunPage(Judgement judgement, List<Segment> segments, Path run) {
        this.judgement = judgement;
        this.segments = segments;
        this.run = run;
        facts = new RunFacts(judgement.run(), run.toString());
    }

    String html() {
        var main = new Markup();
        main.section("Segments", () -> segments(main))
                .section("Over time", () -> overTime(main))
                .section("Checks", new ChecksSection(main, judgement)::write)
                .section("Faults", new FaultsSection(main, judgement)::writeNotable)
                .section("Availability", new AvailabilitySection(main, judgement)::distributions)
                .section("Coverage", new CoverageSection(main, judgement.coverage())::write)
                .section("Run", new RunSection(main, judgement, facts)::writeOfSegments);
        return Page.html(
                judgement.verdict() + ": " + facts.subject(),
                "",
                Page.navigation(main, "").text(header()).leaf("main", main));
    }

    private Markup header() {
        Markup page = Page.openHeader(
                new Markup(), judgement.verdict(), "", judgement.verdict(), "Minos report", facts.subject());
        TriageText.write(page, Triage.of(judgement));
        page.styled(
                "lead",
                TriageText.outcome(judgement).orElse(Headline.of(judgement).sentence()));
        page.styled(
                "seen",
                Units.count(judgement.counts().operations(), "operation") + " in " + checkedSegments()
                        + ", all on the same cluster.");
        segments.stream()
                .filter(segment -> segment.verdict() == Verdict.INVALID)
                .findFirst()
                .ifPresent(first -> page.paragraph(report("The counterexample, in segment " + first.number(), first)));
        Caveats.of(judgement).forEach(caveat -> page.styled("meaning", caveat.sentence()));
        return page.close();
    }

    private String checkedSegments() {
        long planned = judgement.run().get(SegmentEnd.SEGMENTS) instanceof Number number
                ? number.longValue()
                : segments.size();
        return (planned == segments.size() ? "" : Units.count(segments.size()) + " of ")
                + Units.count(planned, "segment");
    }

    private static Markup report(String text, Segment segment) {
        return Markup.of(
                "a",
                text + " →",
                "href",
                LongRunReports.name(segment.number()) + "/" + Reports.HTML,
                "class",
                "explore");
    }

    private void segments(Markup page) {
        List<Segment> failed = segments.stream()
                .filter(segment -> segment.verdict() != Verdict.VALID)
                .toList();
        table(page, failed);
        if (failed.isEmpty()) {
            page.paragraph(
                    segments.isEmpty()
                            ? "No segment has been checked yet."
                            : "Every segment that has been checked is VALID.");
        }
        segments.stream()
                .filter(segment -> segment.verdict() == Verdict.VALID)
                .findFirst()
                .ifPresent(valid -> page.fold("Every segment that was checked", () -> table(page, segments))
                        .note(
                                "A VALID segment gets its report and its timeline when you check it again: ",
                                Markup.code(NextCommands.of(judgement.run())
                                        .line("recheck", LongRunReports.segment(run, valid.number())))));
    }

    private static void table(Markup page, List<Segment> shown) {
        Table table = page.table("", ">Segment", ">Began", "Verdict", ">Operations", ">Faults", "Reason");
        for (Segment segment : shown) {
            table.row(
                    segment.number(),
                    clock(segment.startNanos()),
                    VerdictMark.badge(segment.verdict()),
                    Units.count(segment.operations()),
                    Units.count(segment.faults()),
                    new Markup()
                            .text(
                                    segment.reason() + " ",
                                    segment.verdict() == Verdict.VALID ? "" : report("Report", segment)));
        }
    }

    private static String clock(long nanos) {
        Duration time = Duration.ofNanos(nanos);
        return String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
    }

    private void overTime(Markup page) {
        Table table = page.table("", "Process", "Memory", "Disk", "Median latency", "p99 latency");
        for (String node : segments.stream()
                .flatMap(segment -> segment.nodes().keySet().stream())
                .distinct()
                .toList()) {
            List<Segment.Node> all = segments.stream()
                    .map(segment -> segment.nodes().get(node))
                    .filter(Objects::nonNull)
                    .toList();
            table.row(
                    Markup.strong(node),
                    chart(all, Segment.Node::memoryBytes, LongRunPage::size),
                    chart(all, Segment.Node::diskBytes, LongRunPage::size),
                    chart(all, Segment.Node::p50Nanos, Units::duration),
                    chart(all, Segment.Node::p99Nanos, Units::duration));
        }
        table.row(
                Markup.strong("Minos").text(" (heap)"),
                chart(segments, Segment::driverHeapBytes, LongRunPage::size),
                "",
                "",
                "");
        page.note(
                "Each chart has a column for every segment, from zero to its own maximum. Memory and disk are measured"
                        + " at the end of a segment; memory is resident, without mapped files.");
    }

    private static <T> Markup chart(List<T> sources, Function<T, Long> figure, LongFunction<String> unit) {
        List<Long> figures = sources.stream().map(figure).toList();
        List<Long> measured = figures.stream().filter(value -> value > 0).toList();
        return measured.isEmpty()
                ? Markup.of("span", "not measured", "class", "muted")
                : Spark.columns(figures)
                        .leaf("div", unit.apply(measured.getFirst()) + " → " + unit.apply(measured.getLast()))
                        .leaf("div", "at most " + unit.apply(Collections.max(measured)), "class", "muted");
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, bytes < 10 * MEBIBYTE ? "%.1f MiB" : "%,.0f MiB", bytes / MEBIBYTE);
    }
}
