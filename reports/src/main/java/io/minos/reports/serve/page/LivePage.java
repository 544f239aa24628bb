package io.minos.reports.serve.page;

import io.minos.reports.document.Markup;
import io.minos.reports.plot.Spark;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.page.Frame.Place;
import io.minos.reports.serve.shelf.Progress;
import io.minos.reports.serve.shelf.UnderWay;
import java.util.function.Consumer;

/** A run that is under way. The script replaces the parts that change, and goes to the report when there is one. */
public record LivePage(UnderWay run) {
    public String html() {
        return Frame.page("Under way: " + run.progress().subject().kind(), Place.ELSEWHERE, Filter.ALL, this::write);
    }

    private void write(Markup page) {
        Progress progress = run.progress();
        page.open("header", "class", "live").styled("eyebrow", run.path());
        page.open("h1")
                .leaf("span", "▶", "class", "glyph", "aria-hidden", "true")
                .text("Under way")
                .close();
        page.styled(
                "lead",
                Frame.seeded(progress.subject().scenario(), progress.subject().seed()) + " on "
                        + progress.subject().store());
        part(page, "p", "phase", inside -> inside.text(capital(ProgressWords.phase(progress)) + "."));
        page.leaf(
                "p",
                "Minos no longer responds. Start it again, and this page will resume.",
                "id",
                "silence",
                "class",
                "flaw",
                "role",
                "alert",
                "hidden",
                "hidden");
        page.open("noscript")
                .open("p")
                .leaf("a", "Show newer figures", "href", "")
                .close()
                .close()
                .close();
        Frame.main(page);
        part(page, "div", "figures", inside -> figures(inside, progress));
        part(page, "section", "faults", inside -> faults(inside, progress));
        part(page, "section", "notes", inside -> notes(inside, progress));
        page.open("p", "class", "actions")
                .leaf("a", "All files so far as a zip", "href", Links.zip(run.path()), "download", "download")
                .close();
        page.close();
    }

    private static void part(Markup page, String element, String id, Consumer<Markup> content) {
        page.open(element, "id", id, "data-live", "");
        content.accept(page);
        page.close();
    }

    private static void figures(Markup page, Progress progress) {
        page.open("div", "class", "tiles");
        page.tile("ok", Units.count(progress.ok()), "happened");
        page.tile("fail", Units.count(progress.fail()), "certainly did not");
        page.tile("info", Units.count(progress.info()), "nobody knows");
        page.tile(
                "Leader",
                progress.leader().isEmpty() ? "–" : progress.leader().split(" ")[0],
                progress.leader().isEmpty() ? "none was seen" : progress.leader());
        page.open("div", "class", "tile").styled("name", "ok a second, in the last minute");
        page.text(Spark.columns(progress.okPerSecond()));
        page.styled(
                "note",
                progress.okPerSecond().isEmpty()
                        ? ""
                        : Units.rate(progress.okPerSecond()
                                        .get(progress.okPerSecond().size() - 1)) + " in the last second");
        page.close().close();
    }

    private static void faults(Markup page, Progress progress) {
        page.leaf("h2", "Faults in force");
        if (progress.faults().isEmpty()) {
            page.note("None.");
            return;
        }
        page.open("ul", "class", "in-force");
        for (Progress.Fault fault : progress.faults()) {
            page.open("li")
                    .leaf("b", fault.says())
                    .text(" for " + ProgressWords.seconds(progress.nowNanos() - fault.sinceNanos()))
                    .close();
        }
        page.close();
    }

    private static void notes(Markup page, Progress progress) {
        page.leaf("h2", "What happened").open("ol", "class", "notes");
        progress.notes()
                .forEach(note -> page.open("li")
                        .leaf("span", Units.moment(note.nanos()))
                        .text(" " + note.says())
                        .close());
        page.close();
    }

    private static String capital(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
