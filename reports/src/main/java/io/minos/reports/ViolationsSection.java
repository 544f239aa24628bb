package io.minos.reports;

import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.Clue;
import io.minos.checker.measure.logs.InnerPromises;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.NodeExcerpt;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.text.Abridgement;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.Sighting;
import io.minos.reports.text.ViolationHeadline;
import java.util.List;
import java.util.Optional;

/** What was broken: a card for each new finding. Consequences and known findings are folded away. */
record ViolationsSection(Markup page, RunReport report, boolean hasTimeline) {
    private static final int CARDS_MAX = 12;
    /** What a node logged longer before does not belong to it. */
    private static final long LOGGED_BEFORE_NANOS = 2_000_000_000L;

    private static final long LOGGED_AFTER_NANOS = 500_000_000L;

    void write() {
        List<Exhibit> exhibits = report.exhibits();
        if (exhibits.isEmpty()) {
            page.note("The checks gave no counterexample; their reasons are below.");
        }
        Triage triage = Triage.of(report.judgement());
        List<Triage.Item> open = triage.foldsKnown() ? triage.fresh() : triage.all();
        List<Exhibit> leading = Exhibit.leading(exhibits, open);
        List<Exhibit> known = Exhibit.leading(exhibits, triage.known()).stream()
                .filter(exhibit -> !leading.contains(exhibit))
                .toList();
        cards(leading, true);
        folded("known finding", known);
        folded(
                "further symptom",
                exhibits.stream()
                        .filter(exhibit -> !leading.contains(exhibit) && !known.contains(exhibit))
                        .toList());
    }

    private void folded(String noun, List<Exhibit> exhibits) {
        page.fold(Units.count(exhibits.size(), noun), () -> cards(exhibits, false));
    }

    /** @param lead whether the head of the page describes the first of them */
    private void cards(List<Exhibit> exhibits, boolean lead) {
        exhibits.stream()
                .limit(CARDS_MAX)
                .forEach(exhibit -> card(exhibit, lead, lead && exhibit.equals(exhibits.get(0))));
        if (exhibits.size() > CARDS_MAX) {
            page.open("p", "class", "muted")
                    .text(Units.count(exhibits.size() - CARDS_MAX, "more kind") + " of violation in ")
                    .leaf("code", Reports.RESULT)
                    .text(".")
                    .close();
        }
    }

    private void card(Exhibit exhibit, boolean isLeading, boolean isFirst) {
        Anomaly anomaly = exhibit.anomaly();
        page.open("article");
        if (!isFirst) {
            page.leaf("h3", ViolationHeadline.of(exhibit.check(), anomaly).sentence())
                    .styled("summary", new Abridgement(anomaly).sentence(Sighting.of(anomaly)));
            RunFindings.cause(report.judgement(), anomaly)
                    .filter(any -> isLeading)
                    .ifPresent(cause -> cause.sentences().forEach(sentence -> page.paragraph(sentence)));
        }
        ClueText clues = ClueText.of(report.judgement(), exhibit.check(), anomaly);
        if (!isFirst && isLeading) {
            clues.about(Clue.Topic.CRASH, Clue.Topic.FILES, Clue.Topic.PROFILE).write(page);
        }
        // The operations of an outage are only probes that failed, and say less than the logs.
        boolean isOfNode = anomaly.calls().isEmpty() || exhibit.check().check().equals(RecoveryCheck.NAME);
        ClueText onset = isLeading ? clues.about(Clue.Topic.ONSET, Clue.Topic.STACKS) : clues.about();
        if (isOfNode) {
            onset.write(page);
            lastWords(anomaly);
        }
        if (!anomaly.cycle().isEmpty()) {
            new Cycle(page, anomaly).write();
        }
        if (!anomaly.calls().isEmpty() || report.momentNanos(exhibit) >= 0) {
            new Intervals(page, report, exhibit).write();
        }
        List<String> caption = AnomalyText.caption(anomaly);
        if (!caption.isEmpty()) {
            page.paragraph(String.join(" ", caption));
        }
        if (hasTimeline && !anomaly.calls().isEmpty()) {
            String view = TimelineViolations.link(report.exhibits().indexOf(exhibit));
            page.open("p")
                    .leaf("a", "Open this violation in the timeline →", "href", view, "class", "explore")
                    .close();
        }
        TriageText.write(page, anomaly.looksLike());
        if (!isOfNode) onset.write(page);
        prelude(exhibit, isFirst);
        steps(exhibit);
        logged(exhibit, clues);
        page.open("p", "class", "muted")
                .text("The check found " + Units.count(exhibit.check().anomalyCount(), "violation") + ", "
                        + (exhibit.count() == exhibit.check().anomalyCount()
                                ? ""
                                : Units.count(exhibit.count()) + " of them ")
                        + "with the fingerprint ")
                .leaf("code", exhibit.fingerprint())
                .close();
        page.close();
    }

    /** Unfolded on the first card. */
    private void prelude(Exhibit exhibit, boolean isFirst) {
        Prelude prelude = exhibit.anomaly().prelude();
        if (prelude == null || prelude.events().isEmpty()) {
            return;
        }
        if (isFirst) {
            page.open("details", "open", "");
        } else {
            page.open("details");
        }
        page.leaf(
                "summary",
                "The last faults, restarts and snapshots before it was seen at " + Units.moment(prelude.seenNanos()));
        Table table = page.table("narrow");
        prelude.events().forEach(entry -> table.row(Units.moment(entry.timeNanos()), entry.what()));
        page.close();
    }

    private void steps(Exhibit exhibit) {
        Anomaly anomaly = exhibit.anomaly();
        List<String> text = AnomalyText.of(anomaly, AnomalyText.WIDTH);
        if (!text.isEmpty()) {
            page.open("details").leaf("summary", "Step by step, as text for a bug report");
            page.leaf("pre", anomaly.summary() + "\n\n" + String.join("\n", text), "class", "scroll")
                    .close();
        } else if (exhibit.check().check().equals(InnerPromises.NAME)) {
            page.paragraph("The last transitions before it, from events.log, which begins with a legend:");
            page.leaf("pre", String.join("\n", anomaly.steps()), "class", "scroll");
        } else {
            page.group("ol", "steps", () -> anomaly.steps().forEach(step -> page.leaf("li", step)));
        }
    }

    /** The end of the log of a node that hangs is long after the onset, so only a crash is quoted. */
    private void lastWords(Anomaly anomaly) {
        NodeExcerpt own = anomaly.excerpt();
        if (own != null
                && !own.lines().isEmpty()
                && (anomaly.crash() != null || anomaly.calls().isEmpty())) {
            page.paragraph("What " + own.node() + " logged as it failed:");
            page.leaf("pre", String.join("\n", own.lines()), "class", "clue");
        }
    }

    /** Returns when a node began to fail, which an outage shows only a minute later. */
    private long onsetNanos(Exhibit exhibit, ClueText clues) {
        long seen = report.momentNanos(exhibit);
        if (!exhibit.check().check().equals(RecoveryCheck.NAME)) return seen;
        return clues.firstNanos()
                .orElseGet(() -> Optional.ofNullable(exhibit.anomaly().prelude())
                        .map(Prelude::origin)
                        .map(Origin::wrongNanos)
                        .orElse(seen));
    }

    private void logged(Exhibit exhibit, ClueText clues) {
        long nanos = onsetNanos(exhibit, clues);
        if (report.words().isEmpty() || nanos < 0) {
            return;
        }
        long first = exhibit.check().check().equals(RecoveryCheck.NAME)
                ? 0
                : exhibit.anomaly().calls().stream()
                        .mapToLong(Call::invokedNanos)
                        .min()
                        .orElse(nanos);
        long from = Math.max(first, nanos - LOGGED_BEFORE_NANOS) - LOGGED_AFTER_NANOS;
        NodeWords.Excerpt excerpt = report.words().get().around(from, nanos, nanos + LOGGED_AFTER_NANOS);
        List<NodeWords.Line> lines = excerpt.lines();
        String span = "from " + Units.moment(Math.max(0, from)) + " to " + Units.moment(nanos + LOGGED_AFTER_NANOS);
        if (!excerpt.undated().isEmpty()) {
            page.note("The run did not record when the lines of " + String.join(", ", excerpt.undated())
                    + " arrived, so Minos does not know what was logged there " + span
                    + ". The logs are in the run's directory, under nodes.");
        } else if (lines.isEmpty()) {
            page.note("The nodes logged nothing " + span + ".");
        }
        if (lines.isEmpty()) {
            return;
        }
        String part = excerpt.count() > lines.size() ? "the nearest " + lines.size() + " of " : "";
        page.open("details")
                .leaf("summary", "What the nodes logged " + span + ": " + part + Units.count(excerpt.count(), "line"));
        page.open("pre", "class", "scroll");
        lines.forEach(line -> page.text(Units.moment(line.nanos()) + " " + line.node() + "  " + line.text() + "\n"));
        page.close().close();
    }
}
