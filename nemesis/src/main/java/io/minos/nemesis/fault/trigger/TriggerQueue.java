package io.minos.nemesis.fault.trigger;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wakes one thread as soon as the event that its fault waits for has happened. Any thread may report an event. */
public final class TriggerQueue implements AutoCloseable {
    /** An older event is not acted on: the fault would not come right after it. */
    private static final long AGE_NANOS_MAX = Duration.ofMillis(250).toNanos();

    private static final int EVENTS_MAX = 64;

    /**
     * @param holds whether the moment still lasts, as it does while a request has no response
     * @param sequel what has come of it since, as the end of a sentence
     */
    private record Occurrence(String node, String what, long nanos, BooleanSupplier holds, Supplier<String> sequel) {}

    private final BlockingQueue<Occurrence> occurrences = new ArrayBlockingQueue<>(EVENTS_MAX);
    private final Moment.OnEvent moment;
    private final long createdNanos = System.nanoTime();
    private long askedNanos = createdNanos - 2 * AGE_NANOS_MAX;
    private long armedNanos = createdNanos;
    private volatile @Nullable Occurrence taken;
    private volatile @Nullable Thread waiter;
    private volatile boolean closed;

    TriggerQueue(Moment.OnEvent moment) {
        this.moment = moment;
    }

    Moment.OnEvent moment() {
        return moment;
    }

    /** Never blocks: when the queue is full, the oldest event is dropped. */
    void report(String node, String what, BooleanSupplier holds, Supplier<String> sequel) {
        Occurrence occurrence = new Occurrence(node, what, System.nanoTime(), holds, sequel);
        while (!closed && !occurrences.offer(occurrence)) {
            occurrences.poll();
        }
    }

    /**
     * Waits for the next event, and then for the moment's delay. Events count from the first of a series of calls on.
     *
     * @return empty if none came in time, or the thread was interrupted
     */
    public Optional<Moment.Seen> await(Duration timeout) {
        waiter = Thread.currentThread();
        long startNanos = System.nanoTime();
        if (startNanos - askedNanos > AGE_NANOS_MAX) {
            armedNanos = startNanos;
        }
        try {
            return next(startNanos + timeout.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            askedNanos = System.nanoTime();
        }
    }

    private Optional<Moment.Seen> next(long endNanos) throws InterruptedException {
        do {
            Occurrence next = occurrences.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                break;
            }
            long dueNanos = next.nanos() + moment.delay().toNanos();
            if (next.nanos() - armedNanos >= 0 && System.nanoTime() - dueNanos <= AGE_NANOS_MAX) {
                TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
                if (next.holds().getAsBoolean()) {
                    taken = next;
                    return Optional.of(new Moment.Seen(Optional.empty(), next.what(), Optional.of(next.node())));
                }
            }
        } while (System.nanoTime() - endNanos < 0);
        return Optional.empty();
    }

    /** Returns how the event that was taken last relates to a fault whose injection began at this time. */
    Optional<Evidence> evidence(long injectedNanos) {
        return Optional.ofNullable(taken)
                .map(event -> Evidence.note(
                        "moment",
                        String.format(
                                Locale.ROOT,
                                "%.1f ms after %s%s",
                                (injectedNanos - event.nanos()) / 1e6,
                                event.what(),
                                event.sequel().get())));
    }

    boolean isAwaitedBy(Thread thread) {
        return thread.equals(waiter);
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
    }
}
