package io.minos.scenarios.runner;

import io.minos.scenarios.process.internal.ShutdownHook;
/** Ends an experiment with the state of each fault: when this is closed, or when the JVM is shut down before that. */
final class ClosingStates implements AutoCloseable {
    private final FaultNotices notices;
    private final ShutdownHook atShutdown;

    ClosingStates(Faults faults, FaultNotices notices) {
        this.notices = notices;
        atShutdown = new ShutdownHook("fault-states", () -> {
            try {
                faults.healAtExit();
            } finally {
                notices.printStates();
            }
        });
    }

    @Override
    public void close() {
        if (atShutdown.cancel()) {
            notices.printStates();
        }
    }
}
