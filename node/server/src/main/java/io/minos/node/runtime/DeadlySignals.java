package io.minos.node.runtime;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * SIGTERM and SIGINT: the member ends in order, and then its process dies of the signal itself, as etcd does (pkg/osutil). Who
 * waits for it, a shell, systemd or a supervisor, sees that it was asked to end, and that nothing went wrong.
 */
final class DeadlySignals {
    private static final List<String> NAMES = List.of("TERM", "INT");
    private static final long PATIENCE_SECONDS = 2;
    /** What shells add to a signal's number. */
    private static final int SIGNALLED = 128;

    private final Runnable close;

    private DeadlySignals(Runnable close) {
        this.close = close;
    }

    static void after(Runnable close) {
        DeadlySignals signals = new DeadlySignals(close);
        NAMES.forEach(name -> Signal.handle(new Signal(name), signals::dieOf));
    }

    /** Of the first; those that come while it closes wait here. */
    private synchronized void dieOf(Signal signal) {
        if (ProcessHandle.current().pid() == 1) {
            System.exit(
                    0); // the first process of a container is spared by signals, its own too; the shutdown hook closes
        }
        close.run();
        Signal.handle(signal, SignalHandler.SIG_DFL);
        try {
            // Java lends its hand to no signal that it does not handle
            new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "kill -" + signal.getName() + " "
                                    + ProcessHandle.current().pid())
                    .start()
                    .waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (IOException | InterruptedException noShell) {
            // the exit status has to do
        }
        Runtime.getRuntime().halt(SIGNALLED + signal.getNumber());
    }
}
