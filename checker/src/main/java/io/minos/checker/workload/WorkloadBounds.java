package io.minos.checker.workload;

/** Checks the parameters of workloads. Each method throws {@link IllegalArgumentException} with a line for the user. */
public final class WorkloadBounds {
    private WorkloadBounds() {}

    /** Limits the keys of one transaction, so that it has at most 128 parts, which is what stores allow. */
    public static void txnKeys(String name, int value, int least) {
        within(name, value, least, 64);
    }

    public static void within(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + " must be " + least + " to " + most + ", not " + value);
        }
    }

    public static void positive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
