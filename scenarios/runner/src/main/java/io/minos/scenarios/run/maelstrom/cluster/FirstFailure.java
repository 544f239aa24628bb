package io.minos.scenarios.run.maelstrom.cluster;

import io.minos.checker.history.HarnessFailure;
import io.minos.nemesis.threads.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The first thing that went wrong with a node or a client. It ends every wait of the run. Thread-safe. */
final class FirstFailure {
    interface Task {
        void run() throws InterruptedException;
    }

    /** Threads that were started together. */
    final class Tasks {
        private final List<Thread> threads;

        private Tasks(List<Thread> threads) {
            this.threads = threads;
            threads.forEach(Thread::start);
            whenFailed(this::cancel);
        }

        /** @throws HarnessFailure if the run has failed */
        void await() throws InterruptedException {
            try {
                for (Thread thread : threads) {
                    thread.join();
                }
                rethrow();
            } finally {
                cancel();
            }
        }

        void cancel() {
            threads.forEach(Thread::interrupt);
        }
    }

    private final CompletableFuture<HarnessFailure> first = new CompletableFuture<>();
    private final CountDownLatch failed = new CountDownLatch(1);

    void fail(HarnessFailure failure) {
        first.complete(failure);
        failed.countDown();
    }

    void whenFailed(Runnable action) {
        first.thenRun(action);
    }

    /** @throws HarnessFailure if the run has failed */
    void rethrow() {
        if (first.isDone()) {
            throw first.join();
        }
    }

    /** @throws HarnessFailure as soon as the run has failed */
    void sleep(Duration time) throws InterruptedException {
        if (failed.await(time.toNanos(), TimeUnit.NANOSECONDS)) {
            rethrow();
        }
    }

    /** Starts a task for each of these nodes. What a task throws fails the run. */
    Tasks inParallel(List<String> nodes, Function<String, Task> task) {
        return new Tasks(
                nodes.stream().map(node -> thread(node, task.apply(node))).toList());
    }

    private Thread thread(String node, Task task) {
        return Daemons.named("client-of-" + node).newThread(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                // the run is over
            } catch (HarnessFailure e) {
                fail(e);
            } catch (RuntimeException e) {
                fail(new HarnessFailure("the client of node " + node + " failed: " + e, e));
            }
        });
    }
}
