package io.minos.node.runtime;

import io.minos.node.replica.Effects;
import io.minos.node.replica.Event;
import io.minos.node.replica.Replica;
import io.minos.node.rounds.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Steps the replica, on one thread at a time: takes all events that have arrived, steps once, and hands the effects on. A
 * thread that posts an event during a {@link Round} takes the step at the end of that round. The loop's own thread takes the
 * other steps, and keeps the time.
 *
 * <p>After a pause of the whole process a single tick is given for all that were missed, and after the messages that
 * waited: a member that slept hears of its successor before it would campaign or act as leader.
 */
final class Loop extends Thread {
    private static final int EVENTS_MAX = 4096;
    /** Calls are bounded, and so are the events of the node's own; what clients of watches ask is refused from here on. */
    private static final int WAITING_MAX = 100_000;

    private final Replica replica;
    private final long tickNanos;
    private final ObjLongConsumer<Effects> executor;
    private final Consumer<Throwable> failed;
    private final LinkedBlockingQueue<Event> arrived = new LinkedBlockingQueue<>();
    private final Runnable stepInRound = this::stepInRound;
    /** Guards the replica and {@link #events}. A thread that releases it must then check for new events. */
    private final ReentrantLock stepping = new ReentrantLock();

    private final List<Event> events = new ArrayList<>();
    private volatile long nextTick;
    private volatile boolean started;
    private volatile boolean stopped;

    /** @param executor is also told how long the step took, in nanoseconds */
    Loop(Replica replica, long tickNanos, ObjLongConsumer<Effects> executor, Consumer<Throwable> failed) {
        super("loop");
        this.replica = replica;
        this.tickNanos = tickNanos;
        this.executor = executor;
        this.failed = failed;
        setDaemon(true);
    }

    void post(Event event) {
        arrived.add(event);
        if (!Round.defer(stepInRound)) {
            LockSupport.unpark(this);
        }
    }

    boolean isOverloaded() {
        return arrived.size() > WAITING_MAX;
    }

    /** No step is under way at return, unless it has taken seconds. */
    void shutDown() throws InterruptedException {
        stopped = true;
        LockSupport.unpark(this);
        join(TimeUnit.SECONDS.toMillis(5));
    }

    @Override
    public void run() {
        nextTick = System.nanoTime() + tickNanos;
        started = true;
        Round round = new Round();
        for (boolean going = true; going; ) {
            if (arrived.isEmpty() && !stopped) {
                LockSupport.parkNanos(nextTick - System.nanoTime());
            }
            round.begin();
            stepping.lock();
            try {
                going = !stopped;
                step();
            } finally {
                stepping.unlock();
            }
            round.end();
        }
    }

    private void stepInRound() {
        if (!started || !stepping.tryLock()) {
            return;
        }
        try {
            step();
        } finally {
            stepping.unlock();
        }
        if (!arrived.isEmpty() && !Round.defer(stepInRound)) {
            LockSupport.unpark(this);
        }
    }

    private void step() {
        if (stopped) {
            arrived.clear();
            return;
        }
        try {
            arrived.drainTo(events, EVENTS_MAX);
            long now = System.nanoTime();
            if (now - nextTick >= 0) {
                events.add(new Event.Tick());
                nextTick = now + tickNanos;
            }
            if (!events.isEmpty()) {
                Effects step = replica.step(now, events);
                executor.accept(step, System.nanoTime() - now);
            }
        } catch (Throwable broken) {
            stopped = true;
            failed.accept(broken);
        } finally {
            events.clear();
        }
    }
}
