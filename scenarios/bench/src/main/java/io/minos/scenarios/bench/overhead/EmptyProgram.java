package io.minos.scenarios.bench.overhead;

/** Does nothing, so that the start of a JVM can be timed. */
public final class EmptyProgram {
    private EmptyProgram() {}

    public static void main(String[] arguments) {}
}
