package io.minos.scenarios.hunt.draw;

import io.minos.checker.workload.Choices;
import io.minos.scenarios.scenario.section.Odds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

/** The distributions from which scenarios are drawn. They give the same values in every JVM. */
public record Dice(RandomGenerator random) implements Choices {
    /** Returns the dice for one aspect of a seed, so that a change to one aspect leaves the others as they are. */
    static Dice of(long seed, String aspect) {
        return new Dice(new StratifiedRandom(seed, aspect));
    }

    @Override
    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    boolean chance(Odds odds) {
        return odds.draw(random);
    }

    /** Returns a number from {@code min} to {@code max}, both included. */
    @Override
    public int between(int min, int max) {
        return min + random.nextInt(max - min + 1);
    }

    /** Returns a number with two significant digits; each order of magnitude is as likely as the others. */
    @Override
    public long scaled(long min, long max) {
        double exact = min * StrictMath.pow((double) max / min, random.nextDouble());
        return Math.min(max, Math.max(min, rounded(exact)));
    }

    private static long rounded(double exact) {
        long unit = 1;
        while (exact / unit >= 100) {
            unit *= 10;
        }
        return Math.round(exact / unit) * unit;
    }

    /** Returns a rate as {@link #scaled} does, with five decimal places. */
    public double scaledRate(double min, double max) {
        return Math.max(1, Math.round(min * StrictMath.pow(max / min, random.nextDouble()) * 100_000)) / 100_000.0;
    }

    /** Returns one of the choices. One that is listed twice is twice as likely. */
    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns one element, each as likely as the others. */
    @Override
    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns one element, in proportion to the weights. */
    public <T> T weighted(List<T> choices, ToDoubleFunction<T> weight) {
        double left = random.nextDouble() * choices.stream().mapToDouble(weight).sum();
        for (T choice : choices) {
            left -= weight.applyAsDouble(choice);
            if (left < 0) {
                return choice;
            }
        }
        return choices.get(choices.size() - 1);
    }

    /** Returns the time until an event that happens once in {@code mean} on average. */
    public long exponential(long mean) {
        return Math.round(-StrictMath.log(1 - random.nextDouble()) * mean);
    }

    /** Returns the elements in a random order. */
    <T> List<T> shuffled(List<T> all) {
        List<T> order = new ArrayList<>(all);
        for (int left = order.size(); left > 1; left--) {
            Collections.swap(order, left - 1, random.nextInt(left));
        }
        return order;
    }

    /** Returns {@code count} of the elements, in their order. */
    public <T> List<T> some(List<T> all, int count) {
        List<T> left = new ArrayList<>(all);
        while (left.size() > count) {
            left.remove(random.nextInt(left.size()));
        }
        return left;
    }
}
