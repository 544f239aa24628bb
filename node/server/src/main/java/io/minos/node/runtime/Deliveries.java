package io.minos.node.runtime;

import io.minos.node.replica.Effects;
import io.minos.node.rounds.Round;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Delivers the replies, or the watch events, of the replica's steps, one step at a time and in order. A small step is delivered
 * at the end of the current {@link Round}, and any other on a thread of its own.
 */
final class Deliveries implements Consumer<Effects> {
    private static final int SMALL_MAX = 64;

    private final Executor thread;
    private final ToIntFunction<Effects> size;
    private final Consumer<Effects> deliver;
    private final Queue<Effects> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock delivering = new ReentrantLock();

    /**
     * @param size counts what {@code deliver} takes of a step
     * @param deliver must not throw
     */
    Deliveries(Executor thread, ToIntFunction<Effects> size, Consumer<Effects> deliver) {
        this.thread = thread;
        this.size = size;
        this.deliver = deliver;
    }

    @Override
    public void accept(Effects step) {
        if (size.applyAsInt(step) == 0) return;
        waiting.add(step);
        if (!Round.defer(this::deliverSmall)) {
            thread.execute(this::deliverAll);
        }
    }

    private void deliverSmall() {
        if (!delivering.tryLock()) {
            return; // the holder looks at the queue again after it has unlocked
        }
        try {
            Effects next = waiting.peek();
            if (next != null && size.applyAsInt(next) <= SMALL_MAX) {
                deliver.accept(waiting.remove());
            }
        } finally {
            delivering.unlock();
        }
        if (!waiting.isEmpty()) {
            thread.execute(this::deliverAll);
        }
    }

    private void deliverAll() {
        while (!waiting.isEmpty()) {
            delivering.lock();
            try {
                Effects next = waiting.poll();
                if (next != null) {
                    deliver.accept(next);
                }
            } finally {
                delivering.unlock();
            }
        }
    }
}
