package io.minos.reports.plot;

import io.minos.reports.document.Markup;
import java.util.List;

/** Small pictures for a table's cell. */
public final class Spark {
    private static final double WIDTH = 150;
    private static final double HEIGHT = 24;

    private Spark() {}

    /** Figures over time, as columns side by side; the highest takes the whole height. */
    public static Markup columns(List<Long> figures) {
        double most = figures.stream().mapToLong(Long::longValue).max().orElse(0);
        double step = WIDTH / Math.max(1, figures.size());
        StringBuilder d = new StringBuilder(OverviewPlot.path("M", 0, HEIGHT));
        for (int i = 0; i < figures.size(); i++) {
            d.append(OverviewPlot.path(
                    "V", HEIGHT - (most == 0 ? 0 : figures.get(i) / most * (HEIGHT - 2)), "H", (i + 1) * step));
        }
        return open().empty("path", "d", d.append(OverviewPlot.path("V", HEIGHT, "z")), "class", "area-ok")
                .close();
    }

    /**
     * A latency on a logarithmic scale: a mark at the median, a bar on to the 99th percentile, a line on to the longest.
     *
     * @param least where the scale begins, as {@code most} is where it ends; nanoseconds
     */
    public static Markup latency(long p50, long p99, long max, long least, long most) {
        Axis axis = Axis.decades(least, most, 3, WIDTH - 3);
        double middle = HEIGHT / 2;
        Markup page = open().empty("path", "d", OverviewPlot.path("M", 0, HEIGHT - 0.5, "H", WIDTH), "class", "grid");
        page.empty(
                "path", "d", OverviewPlot.path("M", axis.pixel(p99), middle, "H", axis.pixel(max)), "class", "longest");
        page.empty(
                "rect",
                "x",
                axis.pixel(p50),
                "y",
                middle - 4,
                "width",
                Math.max(1, axis.pixel(p99) - axis.pixel(p50)),
                "height",
                8.0,
                "class",
                "most");
        return page.empty(
                        "rect",
                        "x",
                        axis.pixel(p50) - 1.5,
                        "y",
                        middle - 8,
                        "width",
                        3.0,
                        "height",
                        16.0,
                        "class",
                        "median")
                .close();
    }

    private static Markup open() {
        return new Markup()
                .open(
                        "svg",
                        "viewBox",
                        "0 0 150 24",
                        "width",
                        150,
                        "height",
                        24,
                        "class",
                        "spark",
                        "aria-hidden",
                        "true");
    }
}
