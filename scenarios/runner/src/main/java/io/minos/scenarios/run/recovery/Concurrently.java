package io.minos.scenarios.run.recovery;

import io.minos.nemesis.threads.Daemons;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs the same task for several clients, each on a thread of its own. */
public final class Concurrently {
    /** The work of one client, whose requests all have timeouts. */
    public interface Task {
        void run(int client) throws InterruptedException;
    }

    private Concurrently() {}

    /** Returns when all have ended, and throws the first failure. */
    public static void run(String name, int clients, Task task) throws InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool(Daemons.named(name));
        try {
            List<Callable<Integer>> calls = IntStream.range(0, clients)
                    .<Callable<Integer>>mapToObj(client -> () -> {
                        task.run(client);
                        return client;
                    })
                    .toList();
            for (Future<Integer> ended : threads.invokeAll(calls)) {
                ended.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }
}
