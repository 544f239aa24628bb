package io.minos.scenarios.run.companion;

import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Daemons;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * Aborts a client now and then, at a random point within the time that the last request of that kind took. If the
 * response comes first, the next request is tried. Thread-safe.
 */
public final class VanishingClients {
    /** A read is aborted less often than a write, which has more to leave behind. */
    private static final int READS_ONE_IN = 4;

    private final VanishingWorkload workload;
    private final RandomGenerator random;
    private final UnansweredRequests unanswered;
    private final Map<String, Long> latencyNanos = new ConcurrentHashMap<>();
    private long dueNanos = System.nanoTime();

    public VanishingClients(VanishingWorkload workload, long seed, UnansweredRequests unanswered) {
        this.workload = workload;
        this.random = new SplittableRandom(seed);
        this.unanswered = unanswered;
    }

    /** Returns the same client, which may vanish. It has lost its session then. */
    public Store wrap(Store store) {
        return new Client(store);
    }

    /** The workloads of leases and locks let their own clients disappear, and model what follows. */
    private static boolean isOfData(Action request) {
        Effects.Subject subject = request.effects().subject();
        return (subject == Effects.Subject.KEYS || subject == Effects.Subject.OBJECTS)
                && !(request instanceof LeaseAction || request instanceof LockAction);
    }

    private synchronized OptionalLong abortAfterNanos(Operation request) {
        Long latency = latencyNanos.get(request.f());
        return latency == null
                        || System.nanoTime() - dueNanos < 0
                        || (request.readOnly() && random.nextInt(READS_ONE_IN) > 0)
                ? OptionalLong.empty()
                : OptionalLong.of(random.nextLong(latency + 1));
    }

    private synchronized boolean takeTurn() {
        if (System.nanoTime() - dueNanos < 0) return false;
        dueNanos = System.nanoTime() + (long) (workload.every().toNanos() * random.nextDouble(0.5, 1.5));
        return true;
    }

    /** The client had no connection yet, or can never drop one. */
    private synchronized void returnTurn() {
        dueNanos = System.nanoTime() + workload.every().toNanos() / 10;
    }

    private final class Client implements Store {
        private final Store store;
        private long ended;
        private boolean vanished;

        Client(Store store) {
            this.store = store;
        }

        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation request) {
            synchronized (this) {
                if (vanished) { // An operation of several requests ends here.
                    return CompletableFuture.completedFuture(error(true));
                } else if (isOfData(request.asked())) {
                    long number = ended;
                    abortAfterNanos(request)
                            .ifPresent(delay -> Daemons.start("vanishing", () -> {
                                LockSupport.parkNanos(delay);
                                vanishDuring(number);
                            }));
                }
            }
            long startNanos = System.nanoTime();
            return store.perform(request).thenApply(outcome -> end(request, outcome, System.nanoTime() - startNanos));
        }

        private synchronized void vanishDuring(long request) {
            if (request != ended || !takeTurn()) return;
            vanished = store.abort();
            if (!vanished) returnTurn();
        }

        /** After an abort, no error proves that a write had no effect. */
        private synchronized Outcome<Answer> end(Operation request, Outcome<Answer> outcome, long nanos) {
            ended++;
            boolean ok = outcome.success().isPresent();
            if (ok) latencyNanos.put(request.f(), nanos);
            Outcome<Answer> recorded = vanished && !ok ? error(request.readOnly()) : outcome;
            if (isOfData(request.asked())) unanswered.observe(request, recorded);
            return recorded;
        }

        private static Outcome<Answer> error(boolean definite) {
            return Outcome.of(new CallError(VanishingWorkload.ERROR, definite, ""));
        }

        @Override
        public boolean mayBlock() {
            return store.mayBlock();
        }

        @Override
        public void keepSession() {
            store.keepSession();
        }

        @Override
        public synchronized boolean lostSession() {
            return vanished || store.lostSession();
        }

        @Override
        public void disconnect() {
            store.disconnect();
        }
    }
}
