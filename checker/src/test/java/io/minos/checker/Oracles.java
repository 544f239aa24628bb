package io.minos.checker;

/** The sizes and seeds of the tests with the tag {@code oracle}, which {@code ./minos test --deep} changes. */
public final class Oracles {
    private Oracles() {}

    public static boolean isDeep() {
        return Boolean.getBoolean("minos.deep");
    }

    /** Returns how many histories to compare. {@code -Dminos.histories=N} replaces both sizes. */
    public static int histories(int usual, int deep) {
        return Integer.getInteger("minos.histories", isDeep() ? deep : usual);
    }

    /** Returns a test's fixed seed, or with {@code -Dminos.seed=N} one that no other N gives. */
    public static long seed(long fixed) {
        return (Long.getLong("minos.seed", 0) << 32) + fixed;
    }
}
