package io.minos.scenarios.scenario;

/** @deprecated Use {@link Overrides#size}. */
@Deprecated
public final class Sizes {
    private Sizes() {}

    public static long parse(String option, String text) {
        return Overrides.size(option, text);
    }
}
