package io.minos.scenarios.scenario;

/** Checks the parameters of workloads. Each method throws {@link IllegalArgumentException} with a line for the user. */
final class WorkloadBounds {
    private WorkloadBounds() {}

    /** Limits the keys of one transaction, so that its parts stay within the 128 that etcd allows. */
    static void txnKeys(String name, int value, int least) {
        within(name, value, least, 64);
    }

    static void within(String name, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + " must be " + least + " to " + most + ", not " + value);
        }
    }

    static void positive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
