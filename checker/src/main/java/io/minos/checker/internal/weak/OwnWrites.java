package io.minos.checker.internal.weak;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.RegisterAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Read-your-writes for one register: the writes have an order in which no process observes anything older than its own
 * last write. A write comes after whatever its process wrote or observed before; real time does not count.
 *
 * <p>The order is built from its end. A write can be put in front once every write that must follow it is placed and,
 * if its process then found the key missing, one of the deletes that can explain that. Placing a write never hinders
 * another, so the writes that remain are exactly those without an order.
 */
final class OwnWrites {
    /** @param shownBy the later operation of a process, which orders the two writes */
    private record Edge(Node later, Operation shownBy) {}

    private static final class Node {
        final Operation write;
        final List<Edge> followers = new ArrayList<>();
        final List<Node> predecessors = new ArrayList<>();
        /** The first operation of its process that found the key missing after it. */
        @Nullable Operation foundMissing;
        int unplacedFollowers;
        boolean placed;

        Node(Operation write) {
            this.write = write;
        }
    }

    private static final class Session {
        @Nullable RegisterAccess lastWrite;
        /** Its last write, and the writes that it has observed since. */
        final Map<Node, Operation> known = new LinkedHashMap<>();
    }

    private final String key;
    private final Map<Long, Node> nodes = new LinkedHashMap<>();
    private final TreeSet<Long> placedDeletes = new TreeSet<>();
    private long readsAfterOwnWrite;

    /** @param writers the write of each value that the accesses observe */
    OwnWrites(List<RegisterAccess> accesses, Map<String, RegisterAccess> writers) {
        key = accesses.get(0).key();
        Map<String, Session> sessions = new HashMap<>();
        for (RegisterAccess access : accesses) {
            if (access.writes() || access.mayDelete()) node(access);
            Session session = sessions.computeIfAbsent(access.operation().process(), absent -> new Session());
            if (access.observes()) {
                observe(session, access.operation(), access.expected() == null ? null : writers.get(access.expected()));
            }
            if (access.isAcknowledgedWrite()) {
                session.known.forEach((earlier, shownBy) -> order(earlier, node(access), shownBy));
                session.known.clear();
                session.known.put(node(access), access.operation());
                session.lastWrite = access;
            }
        }
    }

    long readsAfterOwnWrite() {
        return readsAfterOwnWrite;
    }

    private void observe(Session session, Operation reader, @Nullable RegisterAccess writer) {
        if (writer != null) session.known.putIfAbsent(node(writer), reader);
        if (session.lastWrite == null) return;
        readsAfterOwnWrite++;
        Node own = node(session.lastWrite);
        if (writer != null) order(own, node(writer), reader);
        else if (session.lastWrite.written() != null && own.foundMissing == null) own.foundMissing = reader;
    }

    private Node node(RegisterAccess write) {
        return nodes.computeIfAbsent(write.operation().index(), absent -> new Node(write.operation()));
    }

    private static void order(Node earlier, Node later, Operation shownBy) {
        if (earlier == later) return;
        earlier.followers.add(new Edge(later, shownBy));
        earlier.unplacedFollowers++;
        later.predecessors.add(earlier);
    }

    void judge(Ruling ruling) {
        List<Node> ready = nodes.values().stream().filter(node -> node.unplacedFollowers == 0)
                .collect(Collectors.toCollection(ArrayList::new));
        for (boolean progress = true; progress; ) {
            progress = false;
            List<Node> waiting = new ArrayList<>();
            for (int i = 0; i < ready.size(); i++) {
                Node node = ready.get(i);
                if (node.foundMissing == null || isExplained(node.foundMissing)) {
                    place(node, ready);
                    progress = true;
                } else {
                    waiting.add(node);
                }
            }
            ready = waiting;
        }
        Optional<Node> unplaced = nodes.values().stream().filter(node -> !node.placed).findFirst();
        if (!ready.isEmpty()) reportMissing(ready.get(0), ruling);
        else unplaced.ifPresent(node -> reportCycle(node, ruling));
    }

    private boolean isExplained(Operation foundMissing) {
        return placedDeletes.headSet(foundMissing.completed()).stream().anyMatch(index -> index != foundMissing.index());
    }

    private void place(Node node, List<Node> ready) {
        node.placed = true;
        if (node.write.action() instanceof Action.Delete) placedDeletes.add(node.write.index());
        for (Node earlier : node.predecessors) if (--earlier.unplacedFollowers == 0) ready.add(earlier);
    }

    private void reportMissing(Node node, Ruling ruling) {
        ruling.anomaly("own-write", "Process " + node.write.process() + " wrote " + key + " and then found it missing,"
                + " and no delete can have come after the write.", key, node.write,
                Objects.requireNonNull(node.foundMissing));
    }

    /** Every write that is not placed has a follower that is not, so following them ends in a cycle. */
    private void reportCycle(Node start, Ruling ruling) {
        Map<Node, Edge> path = new LinkedHashMap<>();
        Node node = start;
        while (!path.containsKey(node)) {
            Edge edge = node.followers.stream().filter(follower -> !follower.later().placed).findFirst().orElseThrow();
            path.put(node, edge);
            node = edge.later();
        }
        Map<Long, Operation> involved = new TreeMap<>();
        for (Edge edge = path.remove(node); edge != null; edge = path.remove(edge.later())) {
            involved.put(edge.later().write.index(), edge.later().write);
            involved.put(edge.shownBy().index(), edge.shownBy());
        }
        ruling.anomaly("own-write", "A process read a value of " + key + " that is older than its own write, in"
                + " whatever order the writes took effect.", key, involved.values().toArray(Operation[]::new));
    }
}
