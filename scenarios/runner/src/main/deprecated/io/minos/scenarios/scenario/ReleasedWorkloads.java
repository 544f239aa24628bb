package io.minos.scenarios.scenario;

import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** Converts between definitions and the records that earlier releases had for them. A new workload needs no entry. */
@SuppressWarnings("deprecation")
final class ReleasedWorkloads {
    /** By kind, in the order in which these releases listed them. */
    private static final Map<String, Workload> RECORDS = new LinkedHashMap<>();
    private static final Map<Class<?>, String> KINDS = new HashMap<>();
    /** A conversion takes reflection, and draws and plans ask each record many times. */
    private static final Map<Workload, WorkloadDefinition> DEFINITIONS =
            Collections.synchronizedMap(new WeakHashMap<>());

    static {
        for (Workload record : List.of(new Workload.Register(), new Workload.Set(), new Workload.Txn(),
                new ApiWorkload(), new KubernetesWorkload(), new AuthWorkload(), new Workload.Bank(),
                new Workload.ListAppend(), new Workload.Counter(), new Workload.LongFork(), new Workload.Lease(),
                new Workload.Lock(), new LockServiceWorkload(), new ElectionWorkload(), new MaintenanceWorkload(),
                new Workload.Sessions(), new Workload.Watch(), new Workload.Readers())) {
            String kind = record.getClass().getSimpleName().replace("Workload", "").replaceAll("(?<=.)(?=[A-Z])", "-")
                    .toLowerCase(Locale.ROOT);
            RECORDS.put(kind, record);
            KINDS.put(record.getClass(), kind);
        }
    }

    /** The released kinds come first, and the others by their names. */
    static final Comparator<WorkloadDefinition> ORDER = Comparator.<WorkloadDefinition>comparingInt(workload ->
            RECORDS.containsKey(workload.kind()) ? List.copyOf(RECORDS.keySet()).indexOf(workload.kind())
                    : RECORDS.size()).thenComparing(WorkloadDefinition::kind);

    private ReleasedWorkloads() {}

    static WorkloadDefinition definitionOf(Workload record) {
        return DEFINITIONS.computeIfAbsent(record, absent ->
                (WorkloadDefinition) filled(WorkloadRegistry.named(kindOf(record)).orElseThrow(), record));
    }

    static String kindOf(Workload record) {
        return KINDS.get(record.getClass());
    }

    /** Returns nothing if the kind is new, or if the definition uses a parameter that its record lacks. */
    static Optional<Workload> recordOf(WorkloadDefinition definition) {
        return Optional.ofNullable(RECORDS.get(definition.kind())).map(record -> (Workload) filled(record, definition))
                .filter(record -> record.definition().equals(definition));
    }

    private static Record filled(Object defaults, Object parameters) {
        return Components.changed((Record) defaults, Components.of((Record) parameters)::getOrDefault);
    }
}
