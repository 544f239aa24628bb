package io.minos.scenarios.shrink.regression;

import io.minos.checker.history.Quantity;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.RepeatRate;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Derives how often a regression must run from its measured repeat rate. Ten failures in ten runs do not prove a rate
 * of 100%, so this uses Laplace's rule of succession, which allows for the size of the sample.
 */
public final class Repeats {
    private static final double MISS_MAX = 0.05;
    /** A pull request cannot wait for more. */
    private static final int RUNS_MAX = 20;

    private Repeats() {}

    /** Returns the fewest runs that catch the bug in 95% of the cases, up to a limit. */
    static int needed(RepeatRate rate) {
        return IntStream.range(1, RUNS_MAX)
                .filter(runs -> rate.chanceToMiss(runs) <= MISS_MAX)
                .findFirst()
                .orElse(RUNS_MAX);
    }

    /** Says how sure it is that the bug is gone if so many runs pass. */
    static String assurance(RepeatRate rate, int runs) {
        if (rate.failed() == 0) {
            return (rate.runs() == 0 ? "Its repeat rate was not measured" : "The bug showed in " + rate.text())
                    + ", so a pass may prove nothing.";
        }
        double lowest = lowestRate(rate);
        return "The bug showed in " + rate.text() + ", so it would slip through " + Quantity.of(runs, "run") + " in "
                + percent(rate.chanceToMiss(runs)) + " of jobs. That sample allows a rate as low as " + percent(lowest)
                + ", at which it would slip through in " + percent(Math.pow(1 - lowest, runs)) + ".";
    }

    /** Says how strong the evidence for a fix is, as the rest of a sentence about the scenario. */
    public static String comparison(RepeatRate before, RepeatRate now) {
        String rates = "failed " + before.text() + " before, and " + now.failed() + " of " + now.runs() + " now";
        if (now.failed() > 0) return rates + ".";
        if (before.failed() == 0) return rates + ", so a pass may prove nothing.";
        double luck = before.chanceToMiss(now.runs());
        return rates + ". If the bug were still there, that would happen in " + percent(luck) + " of tries."
                + (luck <= MISS_MAX ? "" : " That is too often to call it fixed: run it more often.");
    }

    /** Says how many runs 95% would take, if that is more than {@link #needed} asks for. */
    static Optional<String> shortfall(RepeatRate rate, int runs) {
        return Optional.of(rate)
                .filter(any -> rate.failed() > 0 && runs >= RUNS_MAX && rate.chanceToMiss(runs) > MISS_MAX)
                .map(any -> "Minos asks for at most " + RUNS_MAX + " runs by itself. To catch the bug in 95% of jobs, "
                        + IntStream.rangeClosed(runs, ScenarioFile.REPEAT_MAX)
                                .filter(more -> rate.chanceToMiss(more) <= MISS_MAX)
                                .mapToObj(more -> "set repeat to " + more + ", or ")
                                .findFirst()
                                .orElse("")
                        + "shrink it for longer.");
    }

    private static String percent(double share) {
        return share < 0.01 ? "less than 1%" : Math.min(99, Math.round(100 * share)) + "%";
    }

    /** Returns the rate below which so many failures come in less than 5% of samples (Clopper and Pearson). */
    static double lowestRate(RepeatRate rate) {
        return IntStream.range(1, 1_000)
                .mapToDouble(thousandths -> thousandths / 1e3)
                .takeWhile(lower -> 1 - chanceOfFewer(rate, lower) < MISS_MAX)
                .max()
                .orElse(0);
    }

    private static double chanceOfFewer(RepeatRate seen, double rate) {
        double logTerm = seen.runs() * Math.log(1 - rate);
        double sum = 0;
        for (int failed = 0; failed < seen.failed(); failed++) {
            sum += Math.exp(logTerm);
            logTerm += Math.log((seen.runs() - failed) / (failed + 1.0) * rate / (1 - rate));
        }
        return sum;
    }
}
