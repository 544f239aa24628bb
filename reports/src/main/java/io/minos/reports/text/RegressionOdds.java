package io.minos.reports.text;

import java.util.function.IntToDoubleFunction;

/**
 * How often a regression scenario failed before its bug was fixed.
 *
 * @param runs 0 if that is not known
 * @param chanceToMiss returns the probability that so many runs pass although the bug is still there
 */
public record RegressionOdds(int failed, int runs, IntToDoubleFunction chanceToMiss) {
    public static final RegressionOdds UNKNOWN = new RegressionOdds(0, 0, passed -> 1);
    /** A gate adds this fact to the runs of a regression scenario. No result file has it. */
    public static final String FACT = "regressionOdds";
}
