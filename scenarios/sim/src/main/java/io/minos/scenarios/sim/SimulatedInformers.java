package io.minos.scenarios.sim;

import io.minos.client.operation.RecordedStore;
import io.minos.scenarios.scenario.etcd.kubernetes.Informers;
import java.time.Duration;
import java.util.List;

/** Connects the {@link Informers} of the workload {@code kubernetes} to the simulated cluster and its clock. */
record SimulatedInformers(SimulatedSystem system) implements Informers.Driver {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    static Informers start(SimulatedSystem system, int count) {
        return new Informers(
                count, new SimulatedInformers(system), system.cluster().randomness().stream("informers", 0));
    }

    @Override
    public RecordedStore connect(int node) {
        List<Long> members = system.members();
        return system.connect(members.get(node % members.size()), TIMEOUT);
    }

    @Override
    public String process() {
        return system.ids().next();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        system.agenda().after(delay.toNanos(), task);
    }
}
