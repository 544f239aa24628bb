package io.minos.reports.serve.page;

import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.finding.TriageText;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.NoRun;
import io.minos.reports.serve.shelf.Shelved;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
        return Frame.page(
                run instanceof JudgedRun judged
                        ? judged.verdict() + ": " + judged.subject().kind()
                        : "Not checked: " + run.path(),
                Place.ELSEWHERE,
                Filter.ALL,
                this::write);
    }

    private void write(Markup page) {
        if (run instanceof JudgedRun judged) {
            Page.openHeader(page, judged.verdict(), "", judged.verdict(), run.path());
            page.styled(
                    "lead",
                    Frame.seeded(judged.subject().scenario(), judged.subject().seed()) + " on "
                            + judged.subject().store());
            page.styled("seen", judged.sentence());
            TriageText.write(page, judged.triage());
            page.close();
        } else {
            page.open("header", "class", "plain")
                    .styled("eyebrow", run.path())
                    .leaf("h1", "Not checked")
                    .styled("seen", run instanceof NoRun other ? other.why() : "")
                    .close();
        }
        Frame.main(page);
        actions(page);
        files(page);
        page.close();
    }

    private void actions(Markup page) {
        page.open("p", "class", "actions");
        if (has(Reports.HTML)) {
            page.leaf(
                    "a",
                    "Report",
                    "href",
                    Links.file(run.path(), Reports.HTML),
                    "class",
                    "principal",
                    "data-report",
                    "");
        }
        if (has(Reports.TIMELINE)) {
            page.leaf("a", "Timeline", "href", Links.file(run.path(), Reports.TIMELINE));
        }
        page.leaf("a", "All files as a zip", "href", Links.zip(run.path()), "download", "download");
        if (run instanceof JudgedRun judged) {
            before.ifPresent(other ->
                    page.leaf("a", "Compare with the run before", "href", Links.compare(other.path(), judged.path())));
            page.leaf(
                    "a",
                    "Trends of " + judged.subject().kind(),
                    "href",
                    Filter.ALL
                            .withKind(
                                    judged.subject().scenario(),
                                    judged.subject().target())
                            .on(Links.TRENDS));
        }
        page.close();
    }

    private boolean has(String name) {
        return files.stream().anyMatch(file -> file.name().equals(name));
    }

    private void files(Markup page) {
        List<Listed> data = files.stream().filter(Listed::isData).toList();
        page.section("Files", () -> {
            list(page, files.stream().filter(file -> !file.isData()).toList());
            page.fold("The nodes' data: " + Units.count(data.size(), "file"), () -> list(page, data));
        });
    }

    private void list(Markup page, List<Listed> some) {
        page.list(
                "files",
                some.stream()
                        .limit(FILES_MAX)
                        .map(file -> Markup.link(file.name(), Links.file(run.path(), file.name()))
                                .text(" ")
                                .leaf("span", size(file.bytes())))
                        .toList());
        if (some.size() > FILES_MAX) {
            page.note("… and " + Units.count(some.size() - FILES_MAX) + " more, which the zip has");
        }
    }

    /** {@code 48 KiB}. */
    static String size(long bytes) {
        if (bytes < STEP) {
            return Units.count(bytes, "byte");
        }
        return bytes < STEP * STEP
                ? String.format(Locale.ROOT, "%.0f KiB", bytes / STEP)
                : String.format(Locale.ROOT, "%,.1f MiB", bytes / STEP / STEP);
    }
}
