package io.minos.scenarios.runner.internal.schedule;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.runner.Faults;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Faults of which no more is injected from one moment on. An injection that is under way is cut short then, since its heal comes next. */
public final class StoppableFaults implements Faults {
    private final Faults faults;
    private @Nullable Thread injecting;
    private boolean stopped;

    public StoppableFaults(Faults faults) {
        this.faults = faults;
    }

    /** From any thread. */
    public synchronized void stop() {
        stopped = true;
        interrupt();
    }

    private synchronized void injecting(@Nullable Thread thread) {
        injecting = thread;
        interrupt();
    }

    synchronized boolean isInjecting() {
        return injecting != null;
    }

    private void interrupt() {
        if (stopped && injecting != null) {
            injecting.interrupt();
        }
    }

    private synchronized boolean goOn() {
        return !stopped;
    }

    @Override
    public void keepTo(int nodes) {
        faults.keepTo(nodes);
    }

    /** Asking who leads takes a while. */
    @Override
    public boolean hasTarget(FaultSpec spec) {
        return faults.hasTarget(spec) && goOn();
    }

    @Override
    public Injected inject(FaultSpec spec) {
        return inject(spec, List.of());
    }

    @Override
    public Injected inject(FaultSpec spec, List<Evidence> known) {
        injecting(Thread.currentThread());
        try {
            return faults.inject(spec, known);
        } finally {
            injecting(null);
        }
    }

    @Override
    public void observe() {
        if (goOn()) {
            faults.observe();
        }
    }

    @Override
    public void healAll() {
        faults.healAll();
    }
}
