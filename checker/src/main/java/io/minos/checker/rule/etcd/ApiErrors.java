package io.minos.checker.rule.etcd;

import io.minos.checker.model.etcd.EtcdError;
import java.util.Map;
import java.util.Set;

/** The names of the errors with which etcd refuses a request because of its contents. */
public final class ApiErrors {
    /** The errors of etcd itself and of its gRPC server, whose limit is higher. */
    public static final Set<String> TOO_LARGE = Set.of("request-too-large", "message-too-large");
    /** The errors of the model by their names in the history. */
    public static final Map<String, EtcdError> OF_MODEL = Map.ofEntries(
            Map.entry("empty-key", EtcdError.EMPTY_KEY),
            Map.entry("key-not-found", EtcdError.KEY_NOT_FOUND),
            Map.entry("value-provided", EtcdError.VALUE_PROVIDED),
            Map.entry("lease-provided", EtcdError.LEASE_PROVIDED),
            Map.entry("too-many-operations", EtcdError.TOO_MANY_OPERATIONS),
            Map.entry("duplicate-key", EtcdError.DUPLICATE_KEY),
            Map.entry("compacted", EtcdError.COMPACTED),
            Map.entry("future-revision", EtcdError.FUTURE_REVISION),
            Map.entry("lease-not-found", EtcdError.LEASE_NOT_FOUND),
            Map.entry("lease-exists", EtcdError.LEASE_EXISTS),
            Map.entry("lease-ttl", EtcdError.LEASE_TTL_TOO_LARGE));

    private ApiErrors() {}

    /** Returns whether the error is about the request. Others, such as a refused connection, are about the service. */
    public static boolean contains(String error) {
        return OF_MODEL.containsKey(error) || TOO_LARGE.contains(error);
    }
}
