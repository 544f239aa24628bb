package io.minos.reports;

import io.minos.checker.history.SegmentEnd;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Segment;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Spark;
import io.minos.reports.plot.Units;
import io.minos.reports.text.NextCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;

/** The {@code report.html} of a long run. Counterexamples are drawn in the reports of its segments, to which it links. */
final class LongRunPage {
    private static final double MEBIBYTE = 1 << 20;

    private final Judgement judgement;
    private final List<Segment> segments;
    private final Path run;
    private final RunFacts facts;
    private final Markup page = new Markup();

    LongRunPage(Judgement judgement, List<Segment> segments, Path run) {
        this.judgement = judgement;
        this.segments = segments;
        this.run = run;
        facts = new RunFacts(judgement.run(), run.toString());
    }

    String html() {
        Map<String, Runnable> sections = new LinkedHashMap<>();
        sections.put("Segments", this::segments);
        sections.put("Over time", this::overTime);
        sections.put("Checks", new ChecksSection(page, judgement)::write);
        sections.put("Faults", new FaultsSection(page, judgement.faults(), Set.of(), false)::writeCounts);
        sections.put("Availability", new AvailabilitySection(page, judgement)::distributions);
        if (!judgement.coverage().isEmpty()) {
            sections.put("Coverage", new CoverageSection(page, judgement.coverage())::write);
        }
        sections.put("Run", this::run);
        PageHead.write(page, judgement.verdict() + ": " + facts.subject());
        page.open("body").open("nav", "aria-label", "Sections");
        sections.keySet().forEach(title -> page.leaf("a", title, "href", "#" + id(title)));
        page.close();
        header();
        page.open("main");
        sections.forEach((title, content) -> {
            page.open("section", "id", id(title)).leaf("h2", title);
            content.run();
            page.close();
        });
        return page.close().close().close() + "\n";
    }

    private static String id(String title) {
        return title.toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    private void header() {
        Verdict verdict = judgement.verdict();
        page.open("header", "class", VerdictMark.css(verdict));
        page.open("p", "class", "eyebrow").text("Minos report").leaf("span", facts.subject()).close();
        page.open("h1").leaf("span", VerdictMark.glyph(verdict), "class", "glyph", "aria-hidden", "true").text(verdict).close();
        TriageText.html(page, Triage.of(judgement), name -> "");
        page.leaf("p", TriageText.outcome(judgement).orElse(Headline.of(judgement).sentence()), "class", "lead");
        page.leaf("p", Units.count(judgement.counts().operations(), "operation") + " in " + checkedSegments()
                + ", all on the same cluster.", "class", "seen");
        segments.stream().filter(segment -> segment.verdict() == Verdict.INVALID).findFirst().ifPresent(first -> page.open("p")
                .leaf("a", "The counterexample, in segment " + first.number() + " →", "href", report(first), "class", "explore").close());
        Caveats.of(judgement).forEach(caveat -> page.leaf("p", caveat.sentence(), "class", "meaning"));
        page.close();
    }

    private String checkedSegments() {
        long planned = judgement.run().get(SegmentEnd.SEGMENTS) instanceof Number number ? number.longValue() : segments.size();
        return (planned == segments.size() ? "" : Units.count(segments.size()) + " of ") + Units.count(planned, "segment");
    }

    private static String report(Segment segment) {
        return LongRunReports.name(segment.number()) + "/" + Reports.HTML;
    }

    private void segments() {
        List<Segment> failed = segments.stream().filter(segment -> segment.verdict() != Verdict.VALID).toList();
        if (!failed.isEmpty()) {
            table(failed);
        } else {
            page.leaf("p", segments.isEmpty() ? "No segment has been checked yet." : "Every segment that has been checked is VALID.");
        }
        segments.stream().filter(segment -> segment.verdict() == Verdict.VALID).findFirst().ifPresent(valid -> {
            page.open("details").leaf("summary", "Every segment that was checked");
            table(segments);
            page.close();
            page.open("p", "class", "muted").text("A VALID segment gets its report and its timeline when you check it again: ")
                    .leaf("code", NextCommands.of(judgement.run())
                            .line("recheck", LongRunReports.segment(run, valid.number())))
                    .close();
        });
    }

    private void table(List<Segment> shown) {
        page.open("div", "class", "scroll").open("table");
        TableHead.write(page, ">Segment", ">Began", "Verdict", ">Operations", ">Faults", "Reason");
        page.open("tbody");
        for (Segment segment : shown) {
            page.open("tr").leaf("td", segment.number(), "class", "number")
                    .leaf("td", clock(segment.startNanos()), "class", "number").open("td");
            VerdictMark.badge(page, segment.verdict());
            page.close().leaf("td", Units.count(segment.operations()), "class", "number")
                    .leaf("td", Units.count(segment.faults()), "class", "number").open("td").text(segment.reason() + " ");
            if (segment.verdict() != Verdict.VALID) {
                page.leaf("a", "Report →", "href", report(segment), "class", "explore");
            }
            page.close().close();
        }
        page.close().close().close();
    }

    private static String clock(long nanos) {
        Duration time = Duration.ofNanos(nanos);
        return String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
    }

    private void overTime() {
        page.open("div", "class", "scroll").open("table");
        TableHead.write(page, "Process", "Memory", "Disk", "Median latency", "p99 latency");
        page.open("tbody");
        for (String node : segments.stream().flatMap(segment -> segment.nodes().keySet().stream()).distinct().toList()) {
            List<Segment.Node> figures = segments.stream().map(segment -> segment.nodes().get(node)).filter(Objects::nonNull).toList();
            page.open("tr").open("td").leaf("strong", node).close();
            cell(figures.stream().map(Segment.Node::memoryBytes).toList(), LongRunPage::size);
            cell(figures.stream().map(Segment.Node::diskBytes).toList(), LongRunPage::size);
            cell(figures.stream().map(Segment.Node::p50Nanos).toList(), Units::duration);
            cell(figures.stream().map(Segment.Node::p99Nanos).toList(), Units::duration);
            page.close();
        }
        page.open("tr").open("td").leaf("strong", "Minos").text(" (heap)").close();
        cell(segments.stream().map(Segment::driverHeapBytes).toList(), LongRunPage::size);
        page.leaf("td", "", "colspan", 3).close().close().close().close();
        page.leaf("p", "Each chart has a column for every segment, from zero to its own maximum. Memory and disk are measured"
                + " at the end of a segment; memory is resident, without mapped files.", "class", "muted");
    }

    private void cell(List<Long> figures, LongFunction<String> unit) {
        List<Long> measured = figures.stream().filter(figure -> figure > 0).toList();
        page.open("td");
        if (measured.isEmpty()) {
            page.leaf("span", "not measured", "class", "muted");
        } else {
            Spark.columns(page, figures);
            page.leaf("div", unit.apply(measured.get(0)) + " → " + unit.apply(measured.get(measured.size() - 1)));
            page.leaf("div", "at most " + unit.apply(Collections.max(measured)), "class", "muted");
        }
        page.close();
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, bytes < 10 * MEBIBYTE ? "%.1f MiB" : "%,.0f MiB", bytes / MEBIBYTE);
    }

    private void run() {
        judgement.experiment().sentences().forEach(sentence -> page.leaf("p", "In one segment: " + sentence));
        page.open("dl", "class", "facts");
        facts.readable().forEach((label, text) -> page.open("div").leaf("dt", label).leaf("dd", text).close());
        page.close().open("dl", "class", "commands");
        facts.again().ifPresent(command -> page.leaf("dt", "Run it again").open("dd").leaf("code", command).close());
        page.leaf("dt", "Check all segments again").open("dd").leaf("code", facts.recheck()).close().close();
    }
}
