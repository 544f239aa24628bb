package io.minos.junit;

import java.util.Map;

/** Breaks the cluster, and records evidence that it did. Kinds, targets and parameters are those of the manual's page about faults. Thread-safe. */
public interface Nemesis {
    /**
     * Returns when the fault is in force. It is healed by {@link Fault#close}, at the latest at the end of the test.
     *
     * @param kind such as {@code kill}, {@code pause}, {@code partition}, {@code latency} or {@code disk-full}
     * @param target {@code leader}, {@code follower}, {@code random}, {@code all}, or nodes by name: {@code n1,n2}
     * @throws MinosException if the cluster cannot have this fault, or it had to be {@linkplain MinosCluster#faults declared}
     */
    default Fault inject(String kind, String target) {
        return inject(kind, target, Map.of());
    }

    /** @param parameters such as {@code Map.of("latency", "200ms")} */
    Fault inject(String kind, String target, Map<String, String> parameters);
}
