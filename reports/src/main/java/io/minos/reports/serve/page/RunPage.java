package io.minos.reports.serve.page;

import io.minos.reports.Reports;
import io.minos.reports.VerdictMark;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.NoRun;
import io.minos.reports.serve.shelf.Shelved;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run that is over: its files, and what to do with them.
 *
 * @param before the last run of the same kind before it
 */
public record RunPage(Shelved run, List<Listed> files, Optional<JudgedRun> before) {
    private static final int FILES_MAX = 300;
    private static final double STEP = 1024;

    /** @param name from the run's directory */
    public record Listed(String name, long bytes) {
        /** {@code nodes/n1.data/identity}, where {@code nodes/n1.log} is a log. */
        boolean isData() {
            return name.startsWith("nodes/") && name.indexOf('/', "nodes/".length()) > 0;
        }
    }

    public RunPage {
        files = List.copyOf(files);
    }

    public String html() {
        return Frame.page(run instanceof JudgedRun judged ? judged.verdict() + ": " + judged.subject().kind() : "Not checked: " + run.path(), Place.ELSEWHERE, Filter.ALL, this::write);
    }

    private void write(Markup page) {
        if (run instanceof JudgedRun judged) {
            page.open("header", "class", VerdictMark.css(judged.verdict())).leaf("p", run.path(), "class", "eyebrow");
            page.open("h1").leaf("span", VerdictMark.glyph(judged.verdict()), "class", "glyph", "aria-hidden", "true").text(judged.verdict()).close();
            page.leaf("p", Frame.seeded(judged.subject().scenario(), judged.subject().seed()) + " on " + judged.subject().store(), "class", "lead");
            page.leaf("p", judged.sentence(), "class", "seen");
            TriageText.html(page, judged.triage(), path -> "");
            page.close();
        } else {
            page.open("header", "class", "plain").leaf("p", run.path(), "class", "eyebrow").leaf("h1", "Not checked").leaf("p", run instanceof NoRun other ? other.why() : "", "class", "seen").close();
        }
        Frame.main(page);
        actions(page);
        files(page);
        page.close();
    }

    private void actions(Markup page) {
        page.open("p", "class", "actions");
        if (has(Reports.HTML)) {
            page.leaf("a", "Report", "href", Links.file(run.path(), Reports.HTML), "class", "principal", "data-report", "");
        }
        if (has(Reports.TIMELINE)) {
            page.leaf("a", "Timeline", "href", Links.file(run.path(), Reports.TIMELINE));
        }
        page.leaf("a", "All files as a zip", "href", Links.zip(run.path()), "download", "download");
        if (run instanceof JudgedRun judged) {
            before.ifPresent(other -> page.leaf("a", "Compare with the run before", "href", Links.compare(other.path(), judged.path())));
            page.leaf("a", "Trends of " + judged.subject().kind(), "href", Filter.ALL.withKind(judged.subject().scenario(), judged.subject().target()).on(Links.TRENDS));
        }
        page.close();
    }

    private boolean has(String name) {
        return files.stream().anyMatch(file -> file.name().equals(name));
    }

    private void files(Markup page) {
        Map<Boolean, List<Listed>> byDepth = files.stream().collect(Collectors.partitioningBy(Listed::isData));
        page.open("section").leaf("h2", "Files");
        list(page, byDepth.get(false));
        if (!byDepth.get(true).isEmpty()) {
            page.open("details").leaf("summary", "The nodes' data: " + Units.count(byDepth.get(true).size(), "file"));
            list(page, byDepth.get(true));
            page.close();
        }
        page.close();
    }

    private void list(Markup page, List<Listed> some) {
        page.open("ul", "class", "files");
        some.stream().limit(FILES_MAX).forEach(file -> page.open("li").leaf("a", file.name(), "href", Links.file(run.path(), file.name())).text(" ").leaf("span", size(file.bytes())).close());
        page.close();
        if (some.size() > FILES_MAX) {
            page.leaf("p", "… and " + Units.count(some.size() - FILES_MAX) + " more, which the zip has", "class", "muted");
        }
    }

    /** {@code 48 KiB}. */
    static String size(long bytes) {
        if (bytes < STEP) {
            return Units.count(bytes, "byte");
        }
        return bytes < STEP * STEP ? String.format(Locale.ROOT, "%.0f KiB", bytes / STEP) : String.format(Locale.ROOT, "%,.1f MiB", bytes / STEP / STEP);
    }
}
