package io.minos.reports.serve.shelf;

import io.minos.checker.verdict.Judgement;

/**
 * How well a store did in one run, as its result has it. What was not measured is NaN.
 *
 * @param loadNanos how long the load lasted
 * @param awayNanos spans of a second and more without one success, together
 */
public record Figures(double loadNanos, double p50Nanos, double p99Nanos, double okPerSecond, double awayNanos) {

    static Figures of(Judgement judgement) {
        double away = judgement.counts().ok() == 0
                ? Double.NaN
                : judgement.availability().windows().stream()
                        .mapToDouble(window -> window.toNanos() - window.fromNanos())
                        .sum();
        return judgement
                .availability()
                .load()
                .map(load -> new Figures(
                        load.nanos(), load.p50Nanos(), load.p99Nanos(), load.perSecond(load.successes()), away))
                .orElse(new Figures(Double.NaN, Double.NaN, Double.NaN, Double.NaN, away));
    }
}
