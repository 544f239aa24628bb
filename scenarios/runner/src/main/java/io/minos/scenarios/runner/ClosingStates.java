package io.minos.scenarios.runner;

/** Ends an experiment with the state of each fault: when this is closed, or when the JVM is shut down before that. */
final class ClosingStates implements AutoCloseable {
    private final boolean wanted;
    private final Faults faults;
    private final FaultNotices notices;
    private final Thread atShutdown = new Thread(this::healAndPrint, "fault-states");

    /** @param wanted false for a run whose faults all end with it, of which nothing is printed */
    ClosingStates(boolean wanted, Faults faults, FaultNotices notices) {
        this.wanted = wanted;
        this.faults = faults;
        this.notices = notices;
        if (wanted) {
            Runtime.getRuntime().addShutdownHook(atShutdown);
        }
    }

    private void healAndPrint() {
        try {
            faults.healAtExit();
        } finally {
            notices.printStates();
        }
    }

    @Override
    public void close() {
        try {
            if (wanted && Runtime.getRuntime().removeShutdownHook(atShutdown)) {
                notices.printStates();
            }
        } catch (IllegalStateException e) {
            // The JVM is being shut down, and the hook prints the states.
        }
    }
}
