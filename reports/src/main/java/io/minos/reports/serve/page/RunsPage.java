package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.reports.TableHead;
import io.minos.reports.VerdictMark;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.Contents;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.NoRun;
import io.minos.reports.serve.shelf.Subject;
import io.minos.reports.serve.shelf.UnderWay;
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
        List<JudgedRun> wanted = contents.runs().stream().filter(filter::accepts).toList();
        if (contents.runs().isEmpty()) {
            page.open("p", "class", "lead").text("There is no checked run in " + served + " yet. ").leaf("code", RunFacts.launcher() + " run").text(" makes one.").close();
        } else {
            findings(page, triage(wanted));
            new FilterForm(page, filter, "/", contents.runs()).write();
            if (wanted.isEmpty()) {
                page.open("p", "class", "lead").text("No run matches. ").leaf("a", "Show all runs", "href", "/").close();
            } else {
                runs(page, wanted);
            }
        }
        others(page);
        reports(page);
        page.close();
    }

    private void underWay(Markup page) {
        for (UnderWay run : contents.underWay()) {
            page.open("p", "class", "under-way").leaf("span", "●", "aria-hidden", "true").text(" ");
            Matcher segment = SEGMENT.matcher(run.path());
            Optional<JudgedRun> whole = !segment.matches() ? Optional.empty()
                    : contents.runs().stream().filter(each -> each.path().equals(Objects.toString(segment.group(1), ""))).findFirst();
            Subject subject = whole.map(JudgedRun::subject).orElse(run.progress().subject());
            page.leaf("a", Frame.seeded(subject.scenario(), subject.seed()), "href", Links.run(run.path()));
            page.text(" on " + subject.store() + whole.map(interim -> ", segment " + Integer.parseInt(segment.group(2))
                    + (interim.verdict() == Verdict.INVALID ? " (INVALID so far)" : " (no violation so far)")).orElse("")
                    + ": " + ProgressWords.phase(run.progress())).close();
        }
    }

    private void runs(Markup page, List<JudgedRun> wanted) {
        int pages = (wanted.size() + ROWS - 1) / ROWS;
        int shown = Math.min(filter.page(), pages);
        List<JudgedRun> rows = wanted.subList((shown - 1) * ROWS, Math.min(wanted.size(), shown * ROWS));
        page.open("form", "method", "get", "action", Links.COMPARE, "class", "runs").open("table");
        TableHead.write(page, "", "Verdict", "Run", "Store", "Began (UTC)", ">Load", ">Operations", "Findings");
        page.open("tbody");
        rows.forEach(run -> row(page, run));
        page.close().close();
        page.open("p", "class", "pick").leaf("button", "Compare").text(" the two runs that are ticked").close().close();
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

    private void row(Markup page, JudgedRun run) {
        String name = Frame.seeded(run.subject().scenario(), run.subject().seed());
        page.open("tr").open("td", "class", "tick").empty("input", "type", "checkbox", "name", "run", "value", run.path(), "aria-label", "Compare " + name).close();
        page.open("td", "class", "verdict");
        VerdictMark.badge(page, run.verdict());
        page.close().open("td", "class", "run").leaf("a", name, "href", Links.file(run.path(), Reports.HTML));
        page.leaf("a", run.path().isEmpty() ? served : run.path(), "href", Links.run(run.path()), "class", "path", "title", "Its files").close();
        page.open("td", "class", "store").text(run.subject().store());
        if (hasNamesake(run)) {
            page.leaf("small", "@" + run.sha256());
        }
        page.close().leaf("td", Times.minute(run.began()), "class", "began");
        page.leaf("td", run.subject().loadMillis() == 0 ? "" : Units.millis(run.subject().loadMillis()), "class", "number load");
        page.leaf("td", Units.count(run.operations()), "class", "number operations").open("td", "class", "broken");
        List<Triage.Item> fresh = run.triage().fresh();
        fresh.stream().limit(FINDINGS).forEach(item -> finding(page, item));
        if (fresh.size() > FINDINGS) {
            page.leaf("span", "and " + (fresh.size() - FINDINGS) + " more", "class", "muted");
        }
        if (!run.triage().known().isEmpty()) {
            page.open("details").leaf("summary", run.triage().known().size() + " known");
            run.triage().known().forEach(item -> finding(page, item));
            page.close();
        }
        page.close().close();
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
                }).runs().add(run.path());
            }
        }
        return new Triage(Baseline.NONE, fresh, known, List.of());
    }

    /** A long list of findings is folded as a whole, so that the runs stay in sight. */
    private static void findings(Markup page, Triage triage) {
        boolean folded = triage.fresh().size() > FINDINGS_OPEN_MAX;
        if (folded) {
            page.open("details", "class", "triage").leaf("summary", triage.sentence());
        }
        TriageText.html(page, triage, path -> Links.file(path, Reports.HTML));
        if (folded) {
            page.close();
        }
    }

    /** Returns whether another build has the same store and version. */
    private boolean hasNamesake(JudgedRun run) {
        return !run.sha256().isEmpty() && contents.runs().stream().anyMatch(other ->
                !other.sha256().equals(run.sha256()) && other.subject().target().equals(run.subject().target())
                        && other.subject().version().equals(run.subject().version()));
    }

    private void others(Markup page) {
        if (contents.others().isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", Units.count(contents.others().size(), "directory").replace("directorys", "directories") + " without a run to show").open("dl", "class", "others");
        for (NoRun other : contents.others().subList(0, Math.min(OTHERS_MAX, contents.others().size()))) {
            page.open("dt");
            if (other.history()) {
                page.leaf("a", other.path(), "href", Links.run(other.path()));
            } else {
                page.text(other.path().isEmpty() ? served : other.path());
            }
            page.close().leaf("dd", other.why());
        }
        page.close();
        if (contents.others().size() > OTHERS_MAX) {
            page.leaf("p", "… and " + Units.count(contents.others().size() - OTHERS_MAX) + " more", "class", "muted");
        }
        page.close();
    }

    private void reports(Markup page) {
        if (contents.reports().isEmpty()) {
            return;
        }
        page.open("section").leaf("h2", "Reports of many runs").open("ul", "class", "reports");
        for (String report : contents.reports()) {
            int name = report.lastIndexOf('/') + 1;
            String directory = report.substring(0, Math.max(0, name - 1));
            String file = report.substring(name).equals("campaign.json") ? Reports.SUMMARY : report.substring(name);
            page.open("li").leaf("a", (directory.isEmpty() ? "" : directory + "/") + file, "href", Links.file(directory, file)).close();
        }
        page.close().close();
    }
}
