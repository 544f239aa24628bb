package io.minos.scenarios.cluster.maelstrom;

import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.io.Closeable;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Carries messages. Between nodes they are subject to the weather, and to the faults in force; services are always reached.
 * Thread-safe.
 */
public final class Network implements Closeable {
    private final Set<String> nodes;
    private final Weather weather;
    private final SplittableRandom random;
    private final Traffic traffic;
    private final Map<String, Party> parties = new ConcurrentHashMap<>();
    private final ScheduledExecutorService later =
            new ScheduledThreadPoolExecutor(1, Daemons.named("maelstrom-network"));
    private final LongAdder betweenNodes = new LongAdder();
    private final LongAdder toOtherNodes = new LongAdder();
    private final AtomicLong ids = new AtomicLong();
    private final LinkRules rules = new LinkRules(this::chance);
    private final MessageTrap trap = new MessageTrap();
    private final Set<String> pastFaults = ConcurrentHashMap.newKeySet();
    /** Those of {@link #cut}. */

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
        if (nodes.contains(from) && nodes.contains(message.dest())) {
            betweenNodes.increment();
            if (!from.equals(message.dest())) {
                toOtherNodes.increment();
                if (trap.holds(new Way(from, message.dest()), () -> route(from, message, letter))) {
                    return;
                }
            }
        }
        route(from, message, letter);
    }

    private void route(String from, Message message, Traffic.Letter letter) {
        String to = message.dest();
        if (Services.NAMES.contains(from) || Services.NAMES.contains(to)) {
            carry(message, letter, weather.delaysServices() ? latencyNanos() : 0);
            return;
        }
        boolean amongNodes = nodes.contains(from) && nodes.contains(to);
        LinkRules.Fate fate = fate(from, to);
        int copies = fate.copies();
        if (amongNodes) {
            copies = copies == 0 || happens(weather.loss()) ? 0 : copies + (happens(weather.duplication()) ? 1 : 0);
        }
        for (int copy = 0; copy < copies; copy++) {
            carry(message, letter, fate.delayNanos() + (amongNodes ? latencyNanos() : 0));
        }
    }

    private LinkRules.Fate fate(String from, String to) {
        String sender = nodes.contains(from) ? from : Way.CLIENTS;
        String receiver = nodes.contains(to) ? to : Way.CLIENTS;
        if (sender.equals(receiver) || pastFaults.contains(from) || pastFaults.contains(to)) {
            return LinkRules.Fate.UNTOUCHED;
        }
        return rules.fateOn(new Way(sender, receiver));
    }

    private long latencyNanos() {
        return (long) (weather.distribution().draw(chance()) * weather.latency().toNanos());
    }

    private void carry(Message message, Traffic.Letter letter, long delayNanos) {
        if (delayNanos <= 0) {
            deliver(message, letter);
            return;
        }
        try {
            later.schedule(() -> deliver(message, letter), delayNanos, TimeUnit.NANOSECONDS);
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

    /** Returns what the nemesis breaks the links with. */
    public Messages faults() {
        return rules;
    }

    /** Lets this client's messages pass every fault from now on. */
    void exempt(String client) {
        pastFaults.add(client);
    }

    /** Takes a party off the network: what is sent to it is lost. */
    void leave(String name, Party party) {
        parties.remove(name, party);
    }

    public MessageTrap trap() {
        return trap;
    }

    /** Messages that nodes have sent to other nodes: those that a cut can swallow. */
    public long toOtherNodes() {
        return toOtherNodes.sum();
    }

    /** Messages that nodes have sent to nodes. */
    public long betweenNodes() {
        return betweenNodes.sum();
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
