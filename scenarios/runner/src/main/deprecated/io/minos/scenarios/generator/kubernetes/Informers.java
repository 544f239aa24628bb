package io.minos.scenarios.generator.kubernetes;

import java.util.random.RandomGenerator;

/** @deprecated a run starts the informers of its workload {@code kubernetes} itself */
@Deprecated
public final class Informers {
    public interface Driver extends io.minos.scenarios.etcd.internal.kubernetes.Informers.Driver {}

    private final io.minos.scenarios.etcd.internal.kubernetes.Informers moved;

    public Informers(int count, Driver driver, RandomGenerator random) {
        moved = new io.minos.scenarios.etcd.internal.kubernetes.Informers(count, driver, random);
    }

    public void stop() {
        moved.stop();
    }

    public boolean areIdle() {
        return moved.areIdle();
    }
}
