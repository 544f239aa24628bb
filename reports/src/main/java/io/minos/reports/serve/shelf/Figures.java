package io.minos.reports.serve.shelf;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Performance;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * How well a store did in one run. What was not measured is NaN.
 *
 * @param p50Nanos median latency: the geometric mean over the kinds of operation, weighted by their successes, as {@code p99Nanos}
 * @param okPerSecond successes by the length of the load
 * @param awayNanos spans of a second and more without one success, together
 */
public record Figures(double p50Nanos, double p99Nanos, double okPerSecond, double awayNanos) {
    private static final double SECOND_MILLIS = 1000;

    static Figures of(Judgement judgement, long loadMillis) {
        long ok = judgement.counts().ok();
        double away = judgement.availability().windows().stream()
                .mapToDouble(window -> window.toNanos() - window.fromNanos())
                .sum();
        return new Figures(
                typical(judgement.performance(), Performance::p50Nanos),
                typical(judgement.performance(), Performance::p99Nanos),
                loadMillis == 0 ? Double.NaN : ok * SECOND_MILLIS / loadMillis,
                ok == 0 ? Double.NaN : away);
    }

    private static double typical(List<Performance> performance, ToLongFunction<Performance> figure) {
        double sum = 0;
        double weights = 0;
        for (Performance kind : performance) {
            if (figure.applyAsLong(kind) > 0) {
                sum += kind.ok() * Math.log(figure.applyAsLong(kind));
                weights += kind.ok();
            }
        }
        return weights == 0 ? Double.NaN : Math.exp(sum / weights);
    }
}
