package io.minos.checker.workload;

/**
 * Judges the operations of a {@link CustomWorkload}. It is a {@link SequentialModel}, a {@link NondeterministicModel},
 * a {@link HistoryChecker} or a built-in model. If it is {@link java.io.Closeable}, Minos closes it after the check.
 */
public sealed interface Specification permits NondeterministicModel, HistoryChecker, Specification.BuiltIn {
    /** A model of {@code minos check --models}. The operations must have its names and values. */
    record BuiltIn(String model) implements Specification {}
}
