package io.minos.checker.rule.etcd;

import io.minos.checker.history.ApiCall;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.List;
import java.util.Optional;

/** A workload for which a run has further phases or clients, which need etcd's API. */
public interface EtcdWorkload extends WorkloadDefinition {
    /** Returns its key spaces of {@link ApiCall}s, whose keys may be any bytes. */
    default List<String> keySpaces() {
        return List.of();
    }

    /** Returns the name of its lock or election, if a service of the store makes its keys. */
    default Optional<String> service() {
        return Optional.empty();
    }

    /** Returns whether authentication must be on. */
    default boolean hasUsers() {
        return false;
    }

    /** Returns the same for one client that sends each request in turn, and so must never wait for another. */
    default WorkloadDefinition forOneClient() {
        return this;
    }

    /** Returns how many clients list a resource and then watch it. */
    default int informers() {
        return 0;
    }

    /** Returns whether the run ends with the members' hashes. */
    default boolean comparesHashes() {
        return false;
    }

    @Override
    default boolean isWatchable() {
        return service().isEmpty();
    }
}
