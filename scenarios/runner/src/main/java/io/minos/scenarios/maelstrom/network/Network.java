package io.minos.scenarios.maelstrom.network;

import io.minos.nemesis.network.Way;
import io.minos.scenarios.maelstrom.Message;
import java.io.Closeable;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Carries messages. Between nodes they are subject to the weather, and vanish where a way is cut; clients and services are always reached.
 * Thread-safe.
 */
public final class Network implements Closeable {
    private final Set<String> nodes;
    private final Weather weather;
    private final SplittableRandom random;
    private final Traffic traffic;
    private final Map<String, Party> parties = new ConcurrentHashMap<>();
    private final ScheduledExecutorService later = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "maelstrom-network");
        thread.setDaemon(true);
        return thread;
    });
    private final LongAdder betweenNodes = new LongAdder();
    private final LongAdder cutOff = new LongAdder();
    private final LongAdder toOtherNodes = new LongAdder();
    private final AtomicLong ids = new AtomicLong();
    private volatile Set<Way> cuts = Set.of();
    private volatile CountDownLatch firstDrop = new CountDownLatch(1);

    /**
     * @param seed decides which messages are lost, late and doubled, as far as their order is the same
     * @param traffic is told of each message
     */
    public Network(Collection<String> nodes, Weather weather, long seed, Traffic traffic) {
        this.nodes = Set.copyOf(nodes);
        this.weather = weather;
        random = new SplittableRandom(seed);
        this.traffic = traffic;
    }

    public void join(String name, Party party) {
        parties.put(name, party);
    }

    /**
     * Whoever is not there gets nothing.
     *
     * @param from who sends it now; a node that hands a client's request on leaves the client's name in it
     */
    public void send(String from, Message unnumbered) {
        Message message = unnumbered.numbered(ids.getAndIncrement());
        Traffic.Letter letter = traffic.sends(from, message);
        if (!nodes.contains(from) || !nodes.contains(message.dest())) {
            boolean ofService = Services.NAMES.contains(from) || Services.NAMES.contains(message.dest());
            if (ofService && weather.delaysServices()) {
                carry(message, letter);
            } else {
                deliver(message, letter);
            }
            return;
        }
        betweenNodes.increment();
        if (!from.equals(message.dest())) {
            toOtherNodes.increment();
        }
        Set<Way> now = cuts;
        if (!now.isEmpty() && !from.equals(message.dest()) && now.contains(new Way(from, message.dest()))) {
            cutOff.increment();
            firstDrop.countDown();
        } else if (!happens(weather.loss())) {
            carry(message, letter);
            if (happens(weather.duplication())) {
                carry(message, letter);
            }
        }
    }

    private void carry(Message message, Traffic.Letter letter) {
        if (weather.latency().isZero()) {
            deliver(message, letter);
            return;
        }
        try {
            later.schedule(() -> deliver(message, letter), (long) (weather.distribution().draw(chance()) * weather.latency().toNanos()), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // the network is closed: nobody listens any more
        }
    }

    private boolean happens(double share) {
        return share > 0 && chance() < share;
    }

    private double chance() {
        synchronized (random) {
            return random.nextDouble();
        }
    }

    private void deliver(Message message, Traffic.Letter letter) {
        Party party = parties.get(message.dest());
        if (party != null) {
            traffic.arrives(letter, message);
            party.take(message);
        }
    }

    /** From now on, nothing goes these ways; all others are open. */
    public void cut(Collection<Way> ways) {
        firstDrop = new CountDownLatch(1);
        cuts = Set.copyOf(ways);
    }

    /** Waits until the present cut has swallowed a message, and returns whether it has. */
    public boolean awaitDrop(Duration within) throws InterruptedException {
        return firstDrop.await(within.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Messages that nodes have sent to other nodes: those that a cut can swallow. */
    public long toOtherNodes() {
        return toOtherNodes.sum();
    }

    /** Messages that nodes have sent to nodes. */
    public long betweenNodes() {
        return betweenNodes.sum();
    }

    /** Of them, those that a cut has swallowed. */
    public long cutOff() {
        return cutOff.sum();
    }

    /** How long a message can be on its way; with exponential latencies, how long most are. */
    public Duration latencyMax() {
        return weather.latency().multipliedBy(2);
    }

    @Override
    public void close() {
        later.shutdownNow();
    }
}
