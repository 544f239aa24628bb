package io.minos.checker.workload;

import java.util.List;

/** The distributions from which a workload's parameters are drawn. A seed gives the same values in every JVM. */
public interface Choices {
    boolean chance(double probability);

    /** Returns a number from {@code min} to {@code max}, both included. */
    int between(int min, int max);

    /** Returns a number with two significant digits; each order of magnitude is as likely as the others. */
    long scaled(long min, long max);

    /** Returns one element, each as likely as the others. */
    <T> T pick(List<T> choices);
}
