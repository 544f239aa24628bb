package io.minos.scenarios.store.support;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Seen;
import io.minos.checker.workload.shape.ArgumentMap;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.EncodedStore;
import io.minos.client.operation.ForwardingStore;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Deadline;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Confines the clients of a user's store to keys of the run's own, in a cluster that others use. The store sees each
 * key below a prefix, and the history has it without. Thread-safe.
 */
public final class RunKeys {
    /** The fact of a run that names its prefix. */
    public static final String FACT = "keysUnder";
    /** The operations that reach nothing but their keys. Leases, for example, have ids that all users share. */
    private static final Set<String> CONFINABLE = Set.of(
            F.READ,
            F.WRITE,
            F.CAS,
            F.DELETE,
            F.TXN,
            F.ADD,
            F.MEMBERS,
            F.FINAL_READ,
            F.LIST_TXN,
            F.COUNTER_ADD,
            F.COUNTER_READ,
            F.OPEN_ACCOUNTS,
            F.TRANSFER,
            F.BALANCES,
            F.CUSTOM,
            "total-queue",
            "fifo-queue",
            "kafka",
            "unique-ids");

    private static final Duration DRAINS_WITHIN = Duration.ofSeconds(5);
    private static final int SAMPLES_MAX = 50;

    /** A store that may be tested in an existing cluster. Its {@code StoreNodes} are {@link Clients}. */
    public interface Confinable {
        /** Returns what its user must add so that a run's data can be removed; empty if nothing. */
        Optional<String> missingForTearDown();

        /** Returns whether the store gets the key of this operation. */
        default boolean getsKeyOf(String f) {
            return true;
        }
    }

    /** The nodes of such a store. */
    public interface Clients {
        /** Makes all requests go through these keys, and omits the store's setup. It is called before any request. */
        void confineTo(RunKeys keys);

        /**
         * Omits the store's setup, since the nodes start on the files of an earlier cluster. It is called before any
         * request.
         *
         * @param earlier the requests to that cluster whose keys will be read
         * @param keys through which all requests go, if that cluster has left keys that a run would meet
         */
        default void resume(List<Action> earlier, Optional<RunKeys> keys) {
            keys.ifPresent(this::confineTo);
        }
    }

    private final String prefix;
    private final Predicate<String> keepsName;
    private final AtomicInteger pending = new AtomicInteger();
    /** The keys that were written last, oldest first. */
    private final Set<String> samples = new LinkedHashSet<>();

    private volatile boolean used;
    private volatile boolean closed;

    /** Creates keys below a prefix that no other run has. */
    public RunKeys() {
        this("minos/run-" + Long.toHexString(new SecureRandom().nextLong()) + "/", key -> false);
    }

    /** @param keepsName says of a key or a prefix whether the store gets it as it is */
    public RunKeys(String prefix, Predicate<String> keepsName) {
        this.prefix = prefix;
        this.keepsName = keepsName;
    }

    /** Returns whether this operation reaches nothing but its keys. */
    public static boolean isConfinable(String f) {
        return CONFINABLE.contains(f);
    }

    /** Returns whether a run may send this operation to an existing cluster of the store. */
    public static boolean allow(Confinable store, String f) {
        return CONFINABLE.contains(f) && store.getsKeyOf(f);
    }

    public String prefix() {
        return prefix;
    }

    /** Returns whether any request was sent. */
    public boolean areUsed() {
        return used;
    }

    public Store confine(Store client) {
        return new ConfinedClient(client, this);
    }

    /**
     * Stops all clients, removes the run's data, and reads the latest keys to see that they are gone.
     *
     * @param removal deletes all below a prefix, and returns why it has failed
     * @param client one that is not confined
     * @return why data may be left
     */
    public Optional<String> remove(Function<String, Optional<String>> removal, Store client) {
        closed = true;
        try {
            boolean drained = Deadline.await(DRAINS_WITHIN, () -> pending.get() == 0);
            return removal.apply(prefix)
                    .or(() -> drained ? remains(client) : Optional.of("requests are still pending"));
        } finally {
            client.disconnect();
        }
    }

    private synchronized Optional<String> remains(Store client) {
        for (String key : samples) {
            Outcome<Answer> outcome =
                    client.perform(Operation.request(new Action.Read(key))).join();
            if (outcome.success()
                    .filter(answer -> answer.told() instanceof Action.Read read && Seen.MISSING.equals(read.seen()))
                    .isEmpty()) {
                return Optional.of(outcome.problem()
                        .map(error -> "the removal cannot be confirmed: " + error)
                        .orElse(key + " still exists after the removal"));
            }
        }
        return Optional.empty();
    }

    private CompletableFuture<Outcome<Answer>> send(Store client, Operation operation) {
        var outcome = CompletableFuture.completedFuture(
                Outcome.<Answer>of(new CallError("run-over", true, "the run's data is being removed")));
        used = true;
        pending.incrementAndGet();
        try {
            if (!closed) outcome = client.perform(outside(operation));
        } finally {
            outcome = outcome.whenComplete((any, failure) -> pending.decrementAndGet());
        }
        // A read that overlaps the removal would show lost writes.
        return outcome.thenApply(ended -> closed && ended.success().isPresent()
                ? Outcome.of(new CallError("run-over", false, "the run's data is being removed"))
                : EncodedStore.with(
                        ended,
                        response -> withKeys(
                                response, key -> key.startsWith(prefix) ? key.substring(prefix.length()) : key)));
    }

    private Operation outside(Operation operation) {
        if (operation instanceof Operation.FinalRead read) {
            return new Operation.FinalRead(prefix + read.prefix(), read.serializable());
        } else if (operation instanceof Operation.Members members) {
            return new Operation.Members(prefix + members.prefix());
        }
        Action request = withKeys(operation.asked(), prefix::concat);
        if (request.equals(operation.asked())) {
            throw new HarnessFailure(request.says() + " has no key, so Minos does not send it to an existing cluster");
        } else if (request instanceof Action.Write write) {
            sample(write.key());
        }
        return EncodedStore.with(operation, request);
    }

    private synchronized void sample(String key) {
        samples.add(key);
        if (samples.size() > SAMPLES_MAX) samples.remove(samples.iterator().next());
    }

    private static Action withKeys(Action action, UnaryOperator<String> keys) {
        if (action instanceof CustomAction custom) {
            return new CustomAction(
                    custom.workload(),
                    custom.name(),
                    keys.apply(custom.key()),
                    custom.readOnly(),
                    custom.request(),
                    custom.result());
        }
        Action mapped = new ArgumentMap(keys, (key, value) -> value, (key, value) -> value).apply(action);
        return mapped instanceof Action.Range range
                ? new Action.Range(keys.apply(range.prefix()), range.serializable(), range.kvs(), range.count())
                : mapped;
    }

    private record ConfinedClient(Store store, RunKeys keys) implements ForwardingStore {
        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            return keys.keepsName.test(operation.asked().firstKey())
                    ? store.perform(operation)
                    : keys.send(store, operation);
        }
    }
}
