package io.minos.scenarios.shrink;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * What is known of how often one play of a scenario fails: a probability distribution over a few hazards. A play with
 * the hazard h fails with the probability 1 - exp(-h). The hazards are zero, and the powers of two from 1/128 to 16.
 * Immutable.
 */
final class FailureRate {
    private static final int LEVELS = 13;
    private static final double[] HAZARDS = IntStream.range(0, LEVELS)
            .mapToDouble(level -> level == 0 ? 0 : Math.pow(2, level - 8))
            .toArray();
    /** Nothing has been seen, so every hazard explains it equally well. */
    static final FailureRate UNSEEN = of(hazard -> 1);
    /** A scenario that fails in fewer runs than this is of no use, and counts as one that never fails. */
    private static final double RUN_HAZARD_MIN = 0.125;
    /** The chances that a hazard moves by -3 to +3 levels. */
    private static final double[] AFTER_CUT = {0.03, 0.04, 0.11, 0.72, 0.08, 0.02, 0};

    private static final double[] AFTER_CHANGE = {0.08, 0.12, 0.17, 0.25, 0.18, 0.12, 0.08};

    private final double[] weights;

    private FailureRate(double[] unscaled) {
        double sum = Arrays.stream(unscaled).sum();
        weights = Arrays.stream(unscaled)
                .map(weight -> Math.max(weight / sum, Double.MIN_NORMAL))
                .toArray();
    }

    private static FailureRate of(DoubleUnaryOperator weightOfHazard) {
        return new FailureRate(Arrays.stream(HAZARDS).map(weightOfHazard).toArray());
    }

    /** Returns the guess for a scenario that can fail with this chance, and of which a run has so many plays. */
    static FailureRate guess(double chance, double plays) {
        return of(hazard -> hazard * plays < RUN_HAZARD_MIN ? 0 : hazard > 2 && plays > 1 ? 0.3 : 1)
                .ifAtAll(chance);
    }

    /** Returns the guess for a variant of the scenario with this rate. */
    FailureRate ofVariant(double chance, Variant.Kinship kinship) {
        double[] moves = kinship == Variant.Kinship.CUT ? AFTER_CUT : AFTER_CHANGE;
        double[] moved = new double[LEVELS];
        for (int level = 1; level < LEVELS; level++) {
            for (int move = 0; move < moves.length; move++) {
                moved[Math.max(1, Math.min(LEVELS - 1, level + move - moves.length / 2))] +=
                        weights[level] * moves[move];
            }
        }
        return new FailureRate(moved).ifAtAll(chance * (1 - weights[0]));
    }

    private FailureRate ifAtAll(double chance) {
        double[] scaled = Arrays.stream(weights).map(weight -> weight * chance).toArray();
        scaled[0] = 1 - chance;
        return new FailureRate(scaled);
    }

    FailureRate afterMisses(double plays) {
        return and(of(hazard -> Math.exp(-hazard * plays)));
    }

    /** @param otherwise the chance that something else in the same run would have caused that failure */
    FailureRate afterFailure(double plays, double otherwise) {
        return and(of(hazard -> 1 - (1 - otherwise) * Math.exp(-hazard * plays)));
    }

    /** Combines independent evidence, by Bayes's rule. */
    FailureRate and(FailureRate other) {
        return new FailureRate(IntStream.range(0, LEVELS)
                .mapToDouble(level -> weights[level] * other.weights[level])
                .toArray());
    }

    /** Returns the expected value of a function of the hazard. */
    double expected(DoubleUnaryOperator ofHazard) {
        double sum = 0;
        for (int level = 0; level < LEVELS; level++) sum += weights[level] * ofHazard.applyAsDouble(HAZARDS[level]);
        return sum;
    }

    /** Returns the chance that one of so many plays fails. */
    double within(double plays) {
        return expected(hazard -> within(plays, hazard));
    }

    static double within(double plays, double hazard) {
        return 1 - Math.exp(-hazard * plays);
    }

    double chanceAtAll() {
        return 1 - weights[0];
    }
}
