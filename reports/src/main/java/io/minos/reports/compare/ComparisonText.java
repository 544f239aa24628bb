package io.minos.reports.compare;

import io.minos.reports.compare.Finding.News;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.List;

/** A comparison for the terminal. Texts from runs are in it as they are, and may have several lines. */
public final class ComparisonText {
    /** Of each kind; the files have all. */
    private static final int SHOWN_MAX = 10;

    private final Comparison comparison;
    private final List<Row> rows = new ArrayList<>();

    /** @param mark a word on what kind of fact it is; empty: the same as above */
    public record Row(String mark, String says) {}

    private ComparisonText(Comparison comparison) {
        this.comparison = comparison;
    }

    /** All but the verdict. */
    public static List<Row> rows(Comparison comparison) {
        return new ComparisonText(comparison).write();
    }

    /** The verdict, on one line. */
    public static String conclusion(Comparison comparison) {
        return comparison.words() + ": " + comparison.sentence() + " " + comparison.speed();
    }

    private List<Row> write() {
        comparison.newAndKnown().ifPresent(sentence -> rows.add(new Row("findings", sentence)));
        for (Side side : List.of(comparison.a(), comparison.b())) {
            rows.add(new Row(
                    side.name(),
                    comparison.builds(side) + ", "
                            + Units.count(side.recorded().runs().size(), "run")));
        }
        rows(
                "verdict",
                comparison.pairs().stream()
                        .filter(Pair::changed)
                        .map(ComparisonText::verdicts)
                        .toList());
        for (News news : News.values()) {
            rows(
                    news == News.NEW ? "NEW" : news.text(),
                    comparison.findings(news).stream().map(this::seen).toList());
        }
        for (Difference difference : comparison.differences()) {
            rows.add(new Row(
                    difference.isReal() ? "DIFFERS" : isNoise(difference) ? "noise" : "unknown",
                    difference.sentence()));
        }
        rows("note", comparison.remarks());
        return rows;
    }

    private static boolean isNoise(Difference difference) {
        return difference.interval().isPresent() && difference.morePairsNeeded() == 0;
    }

    private static String verdicts(Pair pair) {
        return pair.name() + " is " + pair.a().judgement().verdict() + " in A and "
                + pair.b().judgement().verdict() + " in B: " + pair.b().directory();
    }

    private String seen(Finding finding) {
        return finding.id() + " in " + finding.inA().size() + " of "
                + Units.count(comparison.a().recorded().runs().size(), "run") + " of A and "
                + finding.inB().size() + " of "
                + comparison.b().recorded().runs().size() + " of B: "
                + finding.example().directory();
    }

    private void rows(String mark, List<String> all) {
        all.stream().limit(SHOWN_MAX).forEach(says -> rows.add(new Row(mark, says)));
        if (all.size() > SHOWN_MAX) {
            rows.add(new Row("", "… and " + Units.count(all.size() - SHOWN_MAX) + " more, which --out DIR writes"));
        }
    }
}
