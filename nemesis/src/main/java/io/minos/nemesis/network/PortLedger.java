package io.minos.nemesis.network;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes the ports that the current thread is given, or has it get those of an earlier cluster again. Two clusters of
 * one scenario ask for their ports in the same order. In namespaces, the number of the subnet counts as a port.
 */
public final class PortLedger implements AutoCloseable {
    private static final ThreadLocal<PortLedger> OPEN = new ThreadLocal<>();
    /** The ports of this process's clusters. One whose node is down seems free, and is not. */
    private static final Set<Integer> HELD = ConcurrentHashMap.newKeySet();

    private final Deque<Integer> wanted;
    private final List<Integer> given = new CopyOnWriteArrayList<>();
    private final @Nullable PortLedger outer = OPEN.get();

    /** @param wanted are given first, as far as they are free */
    public PortLedger(List<Integer> wanted) {
        this.wanted = new ArrayDeque<>(wanted);
        OPEN.set(this);
    }

    private static Stream<PortLedger> open() {
        return Stream.iterate(OPEN.get(), Objects::nonNull, ledger -> ledger.outer);
    }

    public static Optional<Integer> nextWanted() {
        return open().filter(ledger -> !ledger.wanted.isEmpty()).findFirst().map(ledger -> ledger.wanted.remove());
    }

    public static int note(int port) {
        open().forEach(ledger -> ledger.given.add(port));
        return port;
    }

    public static boolean isHeld(int port) {
        return HELD.contains(port);
    }

    /** Keeps the ports that were given from every other cluster of this process, until {@link #release}. */
    public void hold() {
        HELD.addAll(given);
    }

    public void release() {
        given.forEach(HELD::remove);
    }

    public List<Integer> given() {
        return List.copyOf(given);
    }

    @Override
    public void close() {
        OPEN.set(outer);
    }
}
