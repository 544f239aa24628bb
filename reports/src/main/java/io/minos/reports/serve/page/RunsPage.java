package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.Contents;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.Subject;
import io.minos.reports.serve.shelf.UnderWay;
import io.minos.reports.text.NextCommands;
import io.minos.reports.text.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All runs, the newest first.
 *
 * @param served the name of the directory
 */
public record RunsPage(Contents contents, Filter filter, String served) {
    private static final Pattern SEGMENT = Pattern.compile("(?:(.*)/)?" + LongRunReports.SEGMENTS + "/(\\d{4})");

    private static final int ROWS = 100;
    private static final int FINDINGS = 3;
    private static final int FINDINGS_OPEN_MAX = 8;
    private static final int OTHERS_MAX = 200;

    public String html() {
        return Frame.page("Runs in " + served, Place.RUNS, filter, this::write);
    }

    private void write(Markup page) {
        Frame.title(page, "Runs", "");
        Frame.main(page);
        underWay(page);
        reports(page);
        List<JudgedRun> wanted =
                contents.runs().stream().filter(filter::accepts).toList();
        if (contents.runs().isEmpty()) {
            page.open("p", "class", "lead")
                    .text("There is no checked run in " + served + " yet. ")
                    .leaf("code", NextCommands.launcher() + " run")
                    .text(" makes one.")
                    .close();
        } else {
            findings(page, triage(wanted));
            new FilterForm(page, filter, "/", contents.runs()).write();
            if (wanted.isEmpty()) {
                page.open("p", "class", "lead")
                        .text("No run matches. ")
                        .leaf("a", "Show all runs", "href", "/")
                        .close();
            } else {
                runs(page, wanted);
            }
        }
        others(page);
        page.close();
    }

    private void underWay(Markup page) {
        for (UnderWay run : contents.underWay()) {
            page.open("p", "class", "under-way")
                    .leaf("span", "●", "aria-hidden", "true")
                    .text(" ");
            Matcher segment = SEGMENT.matcher(run.path());
            Optional<JudgedRun> whole = !segment.matches()
                    ? Optional.empty()
                    : contents.runs().stream()
                            .filter(each -> each.path().equals(Objects.toString(segment.group(1), "")))
                            .findFirst();
            Subject subject =
                    whole.map(JudgedRun::subject).orElse(run.progress().subject());
            page.leaf("a", Frame.seeded(subject.scenario(), subject.seed()), "href", Links.run(run.path()));
            page.text(" on " + subject.store()
                            + whole.map(interim -> ", segment " + Integer.parseInt(segment.group(2))
                                            + (interim.verdict() == Verdict.INVALID
                                                    ? " (INVALID so far)"
                                                    : " (no violation so far)"))
                                    .orElse("")
                            + ": " + ProgressWords.phase(run.progress()))
                    .close();
        }
    }

    private void runs(Markup page, List<JudgedRun> wanted) {
        int pages = (wanted.size() + ROWS - 1) / ROWS;
        int shown = Math.min(filter.page(), pages);
        List<JudgedRun> rows = wanted.subList((shown - 1) * ROWS, Math.min(wanted.size(), shown * ROWS));
        page.open("form", "method", "get", "action", Links.COMPARE, "class", "runs");
        Table table = page.table("", "", "Verdict", "Run", "Store", "Began (UTC)", ">Load", ">Operations", "Findings");
        rows.forEach(run -> table.row(Markup.of(cells -> cells(cells, run))));
        page.open("p", "class", "pick")
                .leaf("button", "Compare")
                .text(" the two runs that are ticked")
                .close()
                .close();
        if (pages > 1) {
            page.open("p", "class", "pages");
            step(page, "← Newer", shown - 1, pages);
            page.leaf("span", "Page " + shown + " of " + pages);
            step(page, "Older →", shown + 1, pages);
            page.close();
        }
    }

    private void step(Markup page, String text, int to, int pages) {
        if (to >= 1 && to <= pages) {
            page.leaf("a", text, "href", filter.withPage(to).on("/"));
        }
    }

    private void cells(Markup page, JudgedRun run) {
        String name = Frame.seeded(run.subject().scenario(), run.subject().seed());
        page.open("td", "class", "tick")
                .empty("input", "type", "checkbox", "name", "run", "value", run.path(), "aria-label", "Compare " + name)
                .close();
        page.leaf("td", VerdictMark.badge(run.verdict()), "class", "verdict")
                .open("td", "class", "run")
                .leaf("a", name, "href", Links.file(run.path(), Reports.HTML));
        page.leaf(
                        "a",
                        run.path().isEmpty() ? served : run.path(),
                        "href",
                        Links.run(run.path()),
                        "class",
                        "path",
                        "title",
                        "Its files")
                .close();
        page.open("td", "class", "store").text(run.subject().store());
        if (hasNamesake(run)) {
            page.leaf("small", "@" + run.sha256());
        }
        page.close().leaf("td", Times.minute(run.began()), "class", "began");
        page.leaf(
                "td",
                Double.isNaN(run.figures().loadNanos())
                        ? ""
                        : Units.duration((long) run.figures().loadNanos()),
                "class",
                "number load");
        page.leaf("td", Units.count(run.operations()), "class", "number operations")
                .open("td", "class", "broken");
        List<Triage.Item> fresh = run.triage().fresh();
        fresh.stream().limit(FINDINGS).forEach(item -> finding(page, item));
        if (fresh.size() > FINDINGS) {
            page.span("muted", "and " + (fresh.size() - FINDINGS) + " more");
        }
        List<Triage.Item> known = run.triage().known();
        page.fold(known.size() + " known", () -> known.forEach(item -> finding(page, item)))
                .close();
    }

    private void finding(Markup page, Triage.Item item) {
        page.leaf("a", item.id(), "href", filter.withWords(item.id()).on("/"), "title", "Runs with this finding");
    }

    /** The runs may have had different baselines, so the newest run with a finding says whether it is new. */
    private static Triage triage(List<JudgedRun> newestFirst) {
        Map<List<String>, Triage.Item> items = new HashMap<>();
        List<Triage.Item> fresh = new ArrayList<>();
        List<Triage.Item> known = new ArrayList<>();
        for (JudgedRun run : newestFirst) {
            for (Triage.Item own : run.triage().all()) {
                items.computeIfAbsent(List.of(own.id(), own.finding().store()), first -> {
                            var item = new Triage.Item(own.finding(), new ArrayList<>(), own.note());
                            (run.triage().fresh().contains(own) ? fresh : known).add(item);
                            return item;
                        })
                        .runs()
                        .add(run.path());
            }
        }
        return new Triage(Baseline.NONE, fresh, known, List.of());
    }

    /** A long list of findings is folded as a whole, so that the runs stay in sight. */
    private static void findings(Markup page, Triage triage) {
        page.foldIf(
                triage.fresh().size() > FINDINGS_OPEN_MAX,
                triage.sentence(),
                () -> TriageText.write(page, triage, path -> Markup.link(path, Links.file(path, Reports.HTML))));
    }

    /** Returns whether another build has the same store and version. */
    private boolean hasNamesake(JudgedRun run) {
        return !run.sha256().isEmpty()
                && contents.runs().stream()
                        .anyMatch(other -> !other.sha256().equals(run.sha256())
                                && other.subject().target().equals(run.subject().target())
                                && other.subject()
                                        .version()
                                        .equals(run.subject().version()));
    }

    private void others(Markup page) {
        int count = contents.others().size();
        page.section(
                "others",
                Units.count(count) + (count == 1 ? " directory" : " directories") + " without a run to show",
                () -> {
                    page.group(
                            "dl",
                            "others",
                            () -> contents.others().stream()
                                    .limit(OTHERS_MAX)
                                    .forEach(other -> page.term(
                                            other.history()
                                                    ? Markup.link(other.path(), Links.run(other.path()))
                                                    : other.path().isEmpty() ? served : other.path(),
                                            other.why())));
                    if (count > OTHERS_MAX) page.note("… and " + Units.count(count - OTHERS_MAX) + " more");
                });
    }

    private void reports(Markup page) {
        page.foldIf(
                contents.reports().size() > FINDINGS_OPEN_MAX,
                Units.count(contents.reports().size(), "report") + " of many runs",
                () -> {
                    Table table = page.table("", "Verdict", "Hunt, campaign, gate or comparison", "");
                    contents.reports()
                            .forEach(report -> table.row(
                                    report.verdict().map(VerdictMark::badge).orElseGet(Markup::new),
                                    Markup.link(report.page(), Links.file("", report.page())),
                                    report.sentence()));
                });
    }
}
