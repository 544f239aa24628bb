package io.minos.scenarios.store.zookeeper;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Sessions that nobody uses now, by the server they are with. To begin one is a change that the whole cluster has to make, so they are passed on. Thread-safe. */
final class Sessions implements AutoCloseable {
    private final Map<InetSocketAddress, Queue<Session>> free = new ConcurrentHashMap<>();

    private Queue<Session> free(InetSocketAddress server) {
        return free.computeIfAbsent(server, none -> new ConcurrentLinkedQueue<>());
    }

    /** For whoever asks the server something within this time; to be {@linkplain #giveBack given back}. */
    Session take(InetSocketAddress server, Duration timeout) {
        Session session = free(server).poll();
        while (session != null && !session.isUsable()) {
            session.end();
            session = free(server).poll();
        }
        return (session == null ? new Session(server) : session).within(timeout);
    }

    void giveBack(InetSocketAddress server, Session session) {
        if (session.isUsable()) {
            free(server).add(session);
        } else {
            session.end();
        }
    }

    @Override
    public void close() {
        free.values().forEach(sessions -> sessions.forEach(Session::end));
    }
}
