package io.minos.reports.compare;

import static io.minos.reports.text.JsonReports.object;

import io.minos.reports.runs.RecordedRun;
import io.minos.reports.text.JsonReports;
import java.util.List;
import java.util.Map;

/** {@code compare.json}: the comparison for programs. Fields are added; none is removed or changes its meaning. */
public final class ComparisonFile {
    public static final String NAME = "compare.json";

    private static final int FORMAT_VERSION = 1;

    private ComparisonFile() {}

    public static String json(Comparison comparison) {
        return JsonReports.text(object(
                "formatVersion", FORMAT_VERSION,
                "verdict", comparison.verdict(),
                "reason", comparison.sentence(),
                "a", side(comparison.a()),
                "b", side(comparison.b()),
                "pairs", comparison.pairs().stream().map(ComparisonFile::pair).toList(),
                "violations",
                        comparison.findings().stream()
                                .map(finding -> finding(finding, comparison.pairs()))
                                .toList(),
                "differences",
                        comparison.differences().stream()
                                .map(ComparisonFile::difference)
                                .toList(),
                "remarks", comparison.remarks()));
    }

    private static Map<String, Object> side(Side side) {
        return object(
                "stores",
                side.stores(),
                "runs",
                side.recorded().runs().size(),
                "alone",
                directories(side.alone()),
                "unusable",
                side.recorded().unusable().stream()
                        .map(each -> each.directory().toString())
                        .toList(),
                "copies",
                side.recorded().copies());
    }

    private static Map<String, Object> pair(Pair pair) {
        return object(
                "scenario",
                pair.a().scenario(),
                "seed",
                pair.a().seed(),
                "a",
                run(pair.a()),
                "b",
                run(pair.b()),
                "unlike",
                pair.unlike());
    }

    private static Map<String, Object> run(RecordedRun run) {
        return object(
                "directory",
                run.directory().toString(),
                "verdict",
                run.judgement().verdict());
    }

    private static Map<String, Object> finding(Finding finding, List<Pair> pairs) {
        return object(
                "fingerprint",
                finding.fingerprint(),
                "id",
                finding.id(),
                "news",
                finding.news(pairs).text(),
                "a",
                directories(finding.inA()),
                "b",
                directories(finding.inB()));
    }

    private static List<String> directories(List<RecordedRun> runs) {
        return runs.stream().map(run -> run.directory().toString()).toList();
    }

    private static Map<String, Object> difference(Difference difference) {
        Map<String, Object> written = object(
                "quantity",
                difference.quantity().text(),
                "unit",
                difference.quantity().isRatio() ? "ratio" : "millis",
                "each",
                difference.each().stream()
                        .map(value -> figure(difference, value))
                        .toList(),
                "real",
                difference.isReal(),
                "morePairsNeeded",
                difference.morePairsNeeded(),
                "sentence",
                difference.sentence());
        difference
                .interval()
                .ifPresent(known -> written.put(
                        "interval",
                        object(
                                "low",
                                figure(difference, known.low()),
                                "middle",
                                figure(difference, known.middle()),
                                "high",
                                figure(difference, known.high()))));
        return written;
    }

    /** B by A, or B minus A. */
    private static double figure(Difference difference, double value) {
        return difference.quantity().isRatio() ? Math.exp(value) : value;
    }
}
