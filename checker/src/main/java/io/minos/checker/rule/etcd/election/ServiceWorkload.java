package io.minos.checker.rule.etcd.election;

import io.minos.checker.rule.etcd.EtcdWorkload;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** A workload whose candidates wait in line at a service of etcd, each with a lease and a client of its own. */
interface ServiceWorkload extends EtcdWorkload {
    /** A single client does not renew its lease. */
    int UNRENEWED_TTL_SECONDS = 60;

    int ttlSeconds();

    @Override
    default Optional<String> service() {
        return Optional.of(prefix() + kind());
    }

    @Override
    default Set<Trait> traits() {
        return Set.of(Trait.NEEDS_MANY_OPERATIONS, Trait.NOT_SIMULATED);
    }

    @Override
    default Duration leases() {
        return Duration.ofSeconds(ttlSeconds());
    }
}
