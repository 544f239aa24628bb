package io.minos.nemesis.fault.definition;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Keeps one fault from starting a node that another has down. A node that started during its power cut would see its
 * disk fail, and be blamed for crashing. Such a start is left to the last fault that holds the node. It is thread-safe.
 */
public final class NodeHolds {
    private static final Duration LAUNCHED_WITHIN = Duration.ofSeconds(20);

    private final Capabilities cluster;
    private final List<Hold> holds = new ArrayList<>();
    /** The nodes that start as soon as no fault holds them. */
    private final Set<String> waiting = new HashSet<>();

    private final List<String> starting = new CopyOnWriteArrayList<>();

    public NodeHolds(Capabilities cluster) {
        this.cluster = cluster;
    }

    /** Returns the view of a fault that takes these nodes down, which may be none. */
    public Hold of(List<String> nodes) {
        return new Hold(nodes);
    }

    /** Runs a start that is no fault's, unless a fault has the node down. Returns whether it has run. */
    public boolean launchUnlessHeld(String node, Runnable launch) {
        starting.add(node);
        try {
            synchronized (holds) {
                if (holds.stream().anyMatch(hold -> hold.nodes.contains(node))) return false;
            }
            launch.run();
            return true;
        } finally {
            starting.remove(node);
        }
    }

    /** The processes as one fault sees them. */
    public final class Hold implements Processes {
        private final List<String> nodes;
        private final Set<String> deferred = ConcurrentHashMap.newKeySet();

        private Hold(List<String> nodes) {
            this.nodes = List.copyOf(nodes);
        }

        /** Returns the capabilities that the fault must use. */
        public Capabilities cluster() {
            return cluster.find(Processes.class).isEmpty()
                    ? cluster
                    : cluster.with(Processes.class, this).with(Hold.class, this);
        }

        /** Takes the nodes. A start that is under way first gets its process, so that the fault can end that. */
        public void acquire() {
            synchronized (holds) {
                holds.add(this);
            }
            Deadline.await(
                    LAUNCHED_WITHIN,
                    () -> nodes.stream()
                            .noneMatch(
                                    node -> starting.contains(node) && pid(node).isEmpty()));
        }

        /** Gives the nodes up once the fault is healed, and starts those that have waited for this. */
        public void release() throws IOException {
            List<String> due;
            synchronized (holds) {
                holds.remove(this);
                due = nodes.stream().filter(waiting::contains).toList();
            }
            Attempts.each(due, this::start);
        }

        /** Returns whether this fault's last start of the node was left to another fault. */
        public boolean hasDeferred(String node) {
            return deferred.contains(node);
        }

        private boolean defers(String node) {
            synchronized (holds) {
                boolean held = holds.stream().anyMatch(other -> other != this && other.nodes.contains(node));
                if (held) {
                    waiting.add(node);
                    deferred.add(node);
                } else {
                    waiting.remove(node);
                    deferred.remove(node);
                }
                return held;
            }
        }

        private boolean isWaiting(String node) {
            synchronized (holds) {
                return waiting.contains(node);
            }
        }

        private void startUnlessHeld(String node, Attempts.Step start) throws IOException {
            starting.add(node);
            try {
                if (!defers(node)) {
                    start.run();
                }
            } catch (IOException e) {
                boolean isLeftToThis = isWaiting(node); // Another fault has come and gone during the start.
                if (!defers(node)) { // Otherwise another fault has ended the node while it started.
                    if (!isLeftToThis) throw e;
                    start.run();
                }
            } finally {
                starting.remove(node);
            }
        }

        @Override
        public void start(String node) throws IOException {
            startUnlessHeld(node, () -> cluster.processes().start(node));
        }

        @Override
        public void startDamaged(String node) throws IOException {
            startUnlessHeld(node, () -> cluster.processes().startDamaged(node));
        }

        /** No other fault could start the node as a new member, so this fails and is tried again. */
        @Override
        public void join(String node) throws IOException {
            startUnlessHeld(node, () -> cluster.processes().join(node));
            if (hasDeferred(node)) {
                throw new IOException(node + " cannot join while another fault has it down");
            }
        }

        @Override
        public OptionalLong pid(String node) {
            return cluster.pid(node);
        }

        @Override
        public boolean hasCrashed(String node) {
            return cluster.processes().hasCrashed(node);
        }

        @Override
        public int kill(String node) throws IOException {
            return cluster.processes().kill(node);
        }
    }
}
