package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.minos.client.Outcome;
import io.minos.scenarios.run.load.LoadPlan;
import java.lang.management.ManagementFactory;

/** How busy the clients of a load are, and this JVM: what keeps a load from being faster. For one thread; it begins now. */
final class DriverGauge {
    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final int clients;
    private final boolean rests;
    private final long startNanos = System.nanoTime();
    private final long startProcessorNanos = system.getProcessCpuTime();
    private long waitedNanos;
    private long restedNanos;

    /** @param rests whether a client rests after an error */
    DriverGauge(int clients, boolean rests) {
        this.rests = rests;
        this.clients = clients;
        system.getCpuLoad(); // the next call tells of the time since this one
    }

    /** An operation of one of the clients. */
    void ended(long nanos, Outcome<?> outcome) {
        waitedNanos += nanos;
        restedNanos += rests ? LoadPlan.rest(outcome).toNanos() : 0;
    }

    /** So far, as {@link io.minos.checker.verdict.Experiment.Driver} explains it; to be asked once. */
    void tell(ObjectNode rate) {
        double nanos = System.nanoTime() - startNanos;
        rate.put("waiting", part(waitedNanos / nanos / clients))
                .put("resting", part(restedNanos / nanos / clients))
                .put("processors", Math.round((system.getProcessCpuTime() - startProcessorNanos) / nanos * 100) / 100.0)
                .put("ofProcessors", system.getAvailableProcessors())
                .put("machine", part(system.getCpuLoad()));
    }

    private static double part(double exact) {
        return Math.round(Math.max(0, Math.min(1, exact)) * 1000) / 1000.0;
    }
}
