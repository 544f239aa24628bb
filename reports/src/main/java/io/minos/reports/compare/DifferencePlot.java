package io.minos.reports.compare;

import io.minos.reports.document.Markup;
import java.util.stream.DoubleStream;

/** A difference as a sentence and a picture, which is as wide as the page. */
record DifferencePlot(Markup page, Difference difference) {
    private static final double ROOM = 1.15;
    private static final double WHOLE = 100;
    private static final double MIDDLE = 50;
    /** Wide intervals of a few pairs are cut: else they would hide the pairs. */
    private static final double BEYOND_PAIRS = 2.5;

    void write() {
        page.open("div", "class", difference.isReal() ? "quantity real" : "quantity")
                .styled("says", difference.sentence());
        double reach = reach();
        if (reach > 0) {
            picture(reach);
            page.open("p", "class", "ends")
                    .leaf("span", difference.signed(-reach))
                    .leaf("span", "same")
                    .leaf("span", difference.signed(reach))
                    .close();
        }
        page.close();
    }

    /** What the right end of the picture stands for; the left one stands for as much less. */
    private double reach() {
        double pairs = difference.each().stream().mapToDouble(Math::abs).max().orElse(0);
        double interval = difference
                .interval()
                .map(known -> DoubleStream.of(known.low(), known.high())
                        .map(Math::abs)
                        .max()
                        .orElse(0))
                .orElse(0.0);
        return ROOM * Math.max(pairs, Math.min(interval, BEYOND_PAIRS * pairs));
    }

    private void picture(double reach) {
        page.open("svg", "aria-hidden", "true")
                .empty("line", "x1", "0", "x2", "100%", "y1", 20, "y2", 20, "class", "grid");
        difference.interval().ifPresent(known -> {
            double low = place(known.low(), reach);
            page.empty(
                    "rect",
                    "x",
                    low + "%",
                    "width",
                    Math.max(0, place(known.high(), reach) - low) + "%",
                    "y",
                    13,
                    "height",
                    14,
                    "class",
                    "reach");
        });
        page.empty("line", "x1", "50%", "x2", "50%", "y1", 2, "y2", 38, "class", "same");
        difference
                .each()
                .forEach(value ->
                        page.empty("circle", "cx", place(value, reach) + "%", "cy", 20, "r", 4, "class", "each"));
        difference
                .interval()
                .ifPresent(known -> page.empty(
                        "rect",
                        "x",
                        place(known.middle(), reach) + "%",
                        "width",
                        4,
                        "y",
                        7,
                        "height",
                        26,
                        "transform",
                        "translate(-2 0)",
                        "class",
                        "middle"));
        page.close();
    }

    /** In percent of the width. */
    private static double place(double value, double reach) {
        double place = MIDDLE + MIDDLE * Math.max(-1, Math.min(1, value / reach));
        return Math.rint(place * WHOLE) / WHOLE;
    }
}
