package io.minos.reports.serve.page;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.VerdictMark;
import io.minos.reports.plot.Units;
import io.minos.reports.serve.shelf.Figures;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.text.Times;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * One figure of some runs, in their order: a sentence, and a picture as wide as its place.
 *
 * @param runs the oldest first
 */
record TrendPlot(Markup page, Figure figure, List<JudgedRun> runs) {
    private static final double TOP = 20;
    private static final double BOTTOM = 84;
    private static final double WHOLE = 100;

    /** What is drawn. */
    enum Figure {
        P50("Median latency", Figures::p50Nanos, TrendPlot::duration),
        P99("p99 latency", Figures::p99Nanos, TrendPlot::duration),
        THROUGHPUT("Successes", Figures::okPerSecond, Units::rate),
        AWAY("Time without success", Figures::awayNanos, TrendPlot::duration);

        private final String words;
        private final ToDoubleFunction<Figures> of;
        private final DoubleFunction<String> text;

        Figure(String words, ToDoubleFunction<Figures> of, DoubleFunction<String> text) {
            this.words = words;
            this.of = of;
            this.text = text;
        }

        String words() {
            return words;
        }

        /** NaN: not measured. */
        double of(JudgedRun run) {
            return of.applyAsDouble(run.figures());
        }

        String text(double value) {
            return Double.isNaN(value) ? "–" : text.apply(value);
        }
    }

    private static String duration(double nanos) {
        return nanos == 0 ? "0 s" : Units.duration(Math.round(nanos));
    }

    /** What a mark says when one points at it. */
    static String named(JudgedRun run) {
        return run.verdict() + ", "
                + Frame.seeded(run.subject().scenario(), run.subject().seed()) + " on "
                + run.subject().store() + ", " + Times.minute(run.began());
    }

    void write() {
        double[] measured = runs.stream()
                .mapToDouble(figure::of)
                .filter(value -> !Double.isNaN(value))
                .sorted()
                .toArray();
        if (measured.length == 0) {
            return;
        }
        double most = measured[measured.length - 1];
        page.open("figure")
                .open("p")
                .leaf("b", figure.words())
                .text(" " + figure.text(figure.of(runs.get(runs.size() - 1))));
        page.span("muted", " newest, " + figure.text(measured[(measured.length - 1) / 2]) + " usual")
                .close();
        page.open("svg", "aria-hidden", "true")
                .empty("line", "x1", "0", "x2", "100%", "y1", TOP, "y2", TOP, "class", "grid");
        page.empty("line", "x1", "0", "x2", "100%", "y1", BOTTOM, "y2", BOTTOM, "class", "grid")
                .leaf("text", figure.text(most), "x", 0, "y", TOP - 6, "class", "tick");
        lines(most);
        for (int i = 0; i < runs.size(); i++) {
            if (!Double.isNaN(figure.of(runs.get(i)))) {
                mark(runs.get(i), across(i), down(figure.of(runs.get(i)), most));
            }
        }
        page.close().close();
    }

    private void lines(double most) {
        int before = -1;
        for (int i = 0; i < runs.size(); i++) {
            double value = figure.of(runs.get(i));
            if (!Double.isNaN(value)) {
                if (before >= 0) {
                    page.empty(
                            "line",
                            "x1",
                            across(before),
                            "x2",
                            across(i),
                            "y1",
                            down(figure.of(runs.get(before)), most),
                            "y2",
                            down(value, most),
                            "class",
                            "trend");
                }
                before = i;
            }
        }
    }

    private String across(int run) {
        return Math.round((run + 0.5) / runs.size() * WHOLE * WHOLE) / WHOLE + "%";
    }

    private static double down(double value, double most) {
        return most == 0 ? BOTTOM : BOTTOM - value / most * (BOTTOM - TOP);
    }

    /** A verdict has a shape of its own. */
    private void mark(JudgedRun run, String x, double y) {
        page.open("a", "href", Links.file(run.path(), Reports.HTML), "tabindex", "-1")
                .leaf("title", named(run) + ": " + figure.text(figure.of(run)));
        page.open("svg", "x", x, "y", y, "class", VerdictMark.css(run.verdict()))
                .empty("circle", "r", 9, "class", "reachable");
        if (run.verdict() == Verdict.VALID) {
            page.empty("circle", "r", 3, "class", "mark");
        } else {
            page.empty(
                    "path",
                    "d",
                    run.verdict() == Verdict.INVALID ? "M-4.5 -4.5L4.5 4.5M-4.5 4.5L4.5 -4.5" : "M-4 -4H4V4H-4z",
                    "class",
                    "mark");
        }
        page.close().close();
    }
}
