package io.minos.scenarios.scenario.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.custom.JepsenTerms;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.OperationGenerator.Completion;
import io.minos.checker.workload.OperationGenerator.Context;
import io.minos.checker.workload.OperationGenerator.Step;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.UserFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads every object of a {@link CustomWorkload} on every node after the load. Without that, the loss of an object
 * that the load has retired would go unseen. For one thread.
 */
public final class FinalOperations {
    private static final int READS_PER_KEY_MAX = 8;
    private static final int REQUESTS_PER_KEY_MAX = 100_000;
    /** The load never reaches these numbers, and they fit in an {@code int}. */
    private static final long FIRST_NUMBER = 1_000_000_000;

    private final CustomWorkload workload;
    /** The latest distinct reads of each key. */
    private final Map<String, Set<CustomAction>> reads = new LinkedHashMap<>();

    private final Map<String, CustomAction> lastReadByName = new TreeMap<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private final Map<String, Integer> operations = new HashMap<>();
    /** A request that empties the queues of a built-in model, which has no reads. */
    private @Nullable CustomAction dequeue;

    private long number = FIRST_NUMBER;

    public FinalOperations(CustomWorkload workload) {
        this.workload = workload;
    }

    /** Takes note of a request of the load, or of its response if it has one. */
    public void observe(Action action) {
        if (!(action instanceof CustomAction custom) || !custom.workload().equals(workload.kind())) return;
        Set<CustomAction> ofKey = reads.computeIfAbsent(custom.key(), key -> new LinkedHashSet<>());
        operations.merge(custom.key(), 1, Integer::sum);
        if (isDequeue(custom)) {
            dequeue = custom;
        }
        if (custom.readOnly() && custom.result() != null) {
            lastReadByName.put(custom.name(), custom);
            ofKey.add(custom.withRequest(custom.request()));
            if (ofKey.size() > READS_PER_KEY_MAX) ofKey.remove(ofKey.iterator().next());
        }
    }

    private boolean isDequeue(CustomAction request) {
        return request.name().equals("dequeue") && workload.specification() instanceof Specification.BuiltIn;
    }

    /** Sends the operations of the node with this index, up to the first that the node does not answer. */
    public void perform(RetryingClient client, int node, int nodes) throws InterruptedException {
        if (dequeue == null && lastReadByName.isEmpty()) {
            // A short load may not have come to a read.
            for (CustomAction sample : new WorkloadProbes(List.of(workload)).samples(workload)) {
                if (isDequeue(sample)) dequeue = sample;
                if (sample.readOnly()) lastReadByName.put(sample.name(), sample);
            }
        }
        for (String key : reads.keySet()) {
            OperationGenerator generator = workload.finalGenerator()
                    .orElseGet(() -> dequeue == null
                            ? repeatedReads(key, node, nodes)
                            : drain(Generators.of(context -> onKey(dequeue, key)), operations.get(key)));
            if (!exhaust(generator, key, client)) return;
        }
    }

    /** Repeats a request until it finds nothing. The limit ends the drain of a queue that keeps delivering a value. */
    static OperationGenerator drain(OperationGenerator requests, int operationsOnKey) {
        return Generators.until(
                completion -> {
                    JsonNode result = completion.result();
                    return result.isNull() || result.has(JepsenTerms.REFUSAL) || (result.isArray() && result.isEmpty());
                },
                Generators.limit((int) Math.min(REQUESTS_PER_KEY_MAX / 2, 2L * operationsOnKey), requests));
    }

    static CustomAction onKey(CustomAction request, String key) {
        return new CustomAction(request.workload(), request.name(), key, request.readOnly(), request.request(), null);
    }

    /** The nodes divide a key's reads among themselves, and each gets at least one. */
    private OperationGenerator repeatedReads(String key, int node, int nodes) {
        List<CustomAction> all = new ArrayList<>(reads.get(key));
        lastReadByName.forEach((name, read) -> {
            if (all.stream().noneMatch(own -> own.name().equals(name))) {
                all.add(onKey(read, key));
            }
        });
        return Generators.phases(IntStream.range(0, all.isEmpty() ? 0 : Math.max(nodes, all.size()))
                .filter(i -> i % nodes == node)
                .mapToObj(i -> all.get(i % all.size()))
                .map(read -> Generators.limit(1, Generators.of(context -> read)))
                .toArray(OperationGenerator[]::new));
    }

    /** Returns whether the node has answered every request. */
    private boolean exhaust(OperationGenerator first, String key, RetryingClient client) throws InterruptedException {
        OperationGenerator generator = first;
        for (int sent = 0; sent < REQUESTS_PER_KEY_MAX; sent++) {
            OperationGenerator current = generator;
            var context = new Context(random, System.nanoTime(), 0, key, ++number);
            Step step = UserFailure.inGenerator(workload.prefix(), () -> current.next(context))
                    .orElse(null);
            if (step == null) return true;
            Optional<Action> response = client.send(step.request());
            if (response.isEmpty()) return false;
            generator = UserFailure.inGenerator(
                    workload.prefix(),
                    () -> step.next().observe(new Completion(step.request(), response.get(), false)));
        }
        throw new HarnessFailure("the final generator of the workload " + workload.kind() + " has not ended after "
                + REQUESTS_PER_KEY_MAX + " requests on " + key + "; give it a limit");
    }
}
