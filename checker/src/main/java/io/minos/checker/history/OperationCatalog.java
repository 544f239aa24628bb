package io.minos.checker.history;

import java.util.Optional;

/** Tells the reader of histories which operations the workloads define. The registry of workloads provides it. */
public interface OperationCatalog {
    /** Returns the record of the operation that some workload defines under this name. */
    Optional<Class<?>> operation(String f);
}
