package io.minos.scenarios.scenario.workload;

import io.minos.checker.history.CustomAction;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.checker.workload.OperationGenerator.Context;
import io.minos.checker.workload.OperationGenerator.Step;
import io.minos.checker.workload.UserFailure;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.operation.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Supplies the requests with which Minos sees whether a node serves, for a store that has no plain keys. They are a
 * workload's own requests, which its check judges. Each pair has a new key, because some probes are not recorded, and
 * because a node that is down leaves more indeterminate writes than a search can order. Thread-safe.
 */
public final class WorkloadProbes implements Supplier<List<Operation>> {
    private static final int SAMPLES = 200;
    /** The load never reaches these numbers, and they fit in an {@code int}. */
    private static final long FIRST_NUMBER = 1_500_000_000;

    private final List<CustomWorkload> workloads;
    private final AtomicLong number = new AtomicLong(FIRST_NUMBER);
    private final AtomicLong pairs = new AtomicLong();

    public WorkloadProbes(List<WorkloadDefinition> definitions) {
        workloads = definitions.stream()
                .filter(CustomWorkload.class::isInstance)
                .map(CustomWorkload.class::cast)
                .toList();
    }

    /** Returns a new write and a new read, as far as the workloads have such requests. */
    @Override
    public List<Operation> get() {
        long pair = pairs.incrementAndGet();
        return Stream.of(false, true)
                .flatMap(read -> workloads.stream()
                        .flatMap(workload -> samples(workload).stream()
                                .filter(request ->
                                        request.readOnly() == read && (read || isHarmless(request, workload))))
                        .limit(1))
                .map(request -> isOfSingleObject(request)
                        ? request
                        : FinalOperations.onKey(request, Anomaly.PROBE_PREFIX + request.workload() + "/" + pair))
                .map(Operation::request)
                .toList();
    }

    /** A store with a single object may ignore keys, so a probe cannot have an object of its own. */
    private boolean isOfSingleObject(CustomAction request) {
        return workloads.stream().anyMatch(workload -> request.key().equals(workload.prefix() + 0));
    }

    private boolean isHarmless(CustomAction write, CustomWorkload workload) {
        return !isOfSingleObject(write) || workload.traits().contains(WorkloadDefinition.Trait.TOLERATES_PROBES);
    }

    /** Returns one request of each name that the generator comes to if all its requests fail. */
    public List<CustomAction> samples(CustomWorkload workload) {
        return UserFailure.inGenerator(workload.prefix(), () -> {
            Map<String, CustomAction> byName = new LinkedHashMap<>();
            OperationGenerator generator = workload.generator();
            var random = new SplittableRandom(0);
            for (int client = 0; client < SAMPLES; client++) {
                Step step = generator
                        .next(new Context(random, 0, client, workload.prefix() + 0, number.incrementAndGet()))
                        .orElse(null);
                if (step != null && step.request() instanceof CustomAction request) {
                    byName.putIfAbsent(request.name(), request);
                    generator = step.next().observe(new Completion(request, null, true));
                }
            }
            return List.copyOf(byName.values());
        });
    }
}
