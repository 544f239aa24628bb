package io.minos.nemesis.members;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.fault.OperatorActions.Request;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.trigger.MomentSources;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the faults their {@link Operators} and {@link Membership} from the actions that a store declares. It reports
 * each action to the triggers, and does not take the store's word for its effect.
 */
public final class DeclaredOperators implements Operators, Membership {
    private static final Duration ANSWERS_WITHIN = Duration.ofMillis(700);
    private static final Duration CHANGE_WITHIN = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 250;

    /** @param effectWithin how long the effect of a successful action may take to show */
    public record Declaration(Set<OperatorAction> declared, OperatorActions actions, Duration effectWithin)
            implements MomentSources.Reporter {
        public Declaration(Set<OperatorAction> declared, OperatorActions actions) {
            this(declared, actions, Duration.ofSeconds(10));
        }

        @Override
        public Capabilities stackOn(Capabilities cluster) {
            var operators = new DeclaredOperators(cluster, this);
            Capabilities all = cluster.with(DeclaredOperators.class, operators).with(Operators.class, operators);
            return declared.contains(OperatorAction.REMOVE_MEMBER) ? all.with(Membership.class, operators) : all;
        }
    }

    private final Capabilities cluster;
    private final Declaration store;
    /** A new member has the name of the one that it replaces, so the removals tell them apart. */
    private final Map<String, Integer> removals = new ConcurrentHashMap<>();

    private DeclaredOperators(Capabilities cluster, Declaration store) {
        this.cluster = cluster;
        this.store = store;
    }

    @Override
    public String handOver(String leader, String next) throws IOException {
        perform(request(OperatorAction.TRANSFER_LEADER, next, leader, 0));
        return "the action succeeded";
    }

    void promoteStandby(String node) throws IOException {
        perform(request(OperatorAction.PROMOTE, node, node, 0));
    }

    /** Repeats the action, since the cluster may still be recovering from another fault. */
    void addReplica(String node) throws IOException {
        Deadline deadline = Deadline.after(CHANGE_WITHIN);
        while (true) {
            try {
                String via = runningLeaderFirst().stream().findFirst().orElse(node);
                perform(request(OperatorAction.ADD_REPLICA, node, via, 0));
                return;
            } catch (IOException e) {
                if (deadline.hasPassed() || !Deadline.pause(POLL_MILLIS)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public String compact(String node, long keep) throws IOException {
        return maintain(OperatorAction.COMPACT, node, keep);
    }

    @Override
    public String defragment(String node) throws IOException {
        return maintain(OperatorAction.DEFRAGMENT, node, 0);
    }

    @Override
    public String snapshot(String node) throws IOException {
        return maintain(OperatorAction.SNAPSHOT, node, 0);
    }

    String maintain(OperatorAction action, String node, long keep) throws IOException {
        Request request = request(action, node, cluster.leader().orElse(node), keep);
        if (store.actions() instanceof VerifiedActions) {
            return perform(request);
        }
        Optional<String> before = store.actions().evidence(request);
        if (before.isEmpty()) {
            perform(request);
            return action.text() + " succeeded; the store declares no evidence of its effect";
        }
        Deadline.pause(POLL_MILLIS);
        boolean steady = before.equals(store.actions().evidence(request));
        perform(request);
        if (!steady) {
            throw new IOException("the evidence of " + action.text() + " changes by itself, so it proves nothing");
        }
        Deadline deadline = Deadline.after(store.effectWithin());
        String problem;
        do {
            try {
                String after = store.actions().evidence(request).orElse(before.get());
                if (!after.equals(before.get())) {
                    return "its evidence changed from \"" + before.get() + "\" to \"" + after + "\"";
                }
                problem = "its evidence is still \"" + after + "\"";
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage()); // A fault that waited for the action may have hit the node.
            }
        } while (!deadline.hasPassed() && Deadline.pause(POLL_MILLIS));
        throw new IOException(action.text() + " succeeded at " + node + ", but " + problem);
    }

    @Override
    public Set<String> list() throws IOException {
        Set<String> listed = new TreeSet<>();
        reach(Optional.empty(), "", members -> true)
                .forEach((node, votes) -> listed.add(node
                        + (removals.containsKey(node) ? "#" + (removals.get(node) + 1) : "")
                        + (votes ? "" : " (learner)")));
        return listed;
    }

    @Override
    public void remove(String node) throws IOException {
        if (reach(Optional.empty(), node, members -> true).containsKey(node)) {
            reach(Optional.of(OperatorAction.REMOVE_MEMBER), node, members -> !members.containsKey(node));
            removals.merge(node, 1, Integer::sum);
        }
    }

    @Override
    public void add(String node, boolean learner) throws IOException {
        Optional<OperatorAction> action = Optional.of(learner ? OperatorAction.ADD_LEARNER : OperatorAction.ADD_MEMBER)
                .filter(store.declared()::contains);
        if (removals.containsKey(node)) awaitForgotten(node);
        if (action.isEmpty() || store.actions().startsBeforeAdding()) {
            cluster.processes().join(node);
        }
        reach(action, node, members -> Objects.equals(members.get(node), !learner));
    }

    @Override
    public void promote(String node) throws IOException {
        reach(Optional.of(OperatorAction.PROMOTE), node, members -> members.getOrDefault(node, false));
    }

    /**
     * A new member has the name of the one that it replaces, and an empty log. A node that has missed the removal would
     * take its vote for that of the old member, and could be elected without the acknowledged writes.
     */
    private void awaitForgotten(String node) throws IOException {
        if (cluster.pid(node).isPresent()) return; // An earlier try has started the new member.
        Set<String> unaware =
                new TreeSet<>(reach(Optional.empty(), node, members -> true).keySet());
        if (unaware.contains(node)) return; // An earlier try has added it.
        Deadline deadline = Deadline.after(CHANGE_WITHIN);
        do {
            unaware.removeIf(other -> hasForgotten(other, node));
        } while (!unaware.isEmpty() && !deadline.hasPassed() && Deadline.pause(POLL_MILLIS));
        if (!unaware.isEmpty()) {
            throw new IOException(String.join(", ", unaware) + " did not learn that " + node + " was removed");
        }
    }

    private boolean hasForgotten(String other, String node) {
        try {
            return cluster.pid(other).isPresent()
                    && !store.actions().members(other).containsKey(node);
        } catch (IOException notListed) { // Some stores list their members only at the leader.
            return cluster.find(Restarts.class)
                    .map(restarts -> restarts.serves(other))
                    .orElse(true);
        }
    }

    /** Repeats the action until it succeeds, and returns the members once another node lists them as wanted. */
    private Map<String, Boolean> reach(
            Optional<OperatorAction> action, String node, Predicate<Map<String, Boolean>> wanted) throws IOException {
        long endNanos = System.nanoTime() + CHANGE_WITHIN.toNanos();
        boolean succeeded = false;
        int attempts = 0;
        String problem;
        do {
            try {
                List<String> running = runningLeaderFirst();
                Map<String, Boolean> members = members(running, node);
                if (action.isPresent() && !succeeded && !wanted.test(members)) {
                    perform(request(action.get(), node, running.get(attempts++ % running.size()), 0));
                    succeeded = true;
                    endNanos = System.nanoTime() + store.effectWithin().toNanos();
                    members = members(running, node);
                }
                if (wanted.test(members)) {
                    return members;
                }
                problem = "the members, and whether each votes, are " + new TreeMap<>(members);
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
            }
        } while (System.nanoTime() - endNanos < 0 && Deadline.pause(POLL_MILLIS));
        throw new IOException(action.map(one -> one.text() + " for " + node).orElse("waiting for the members")
                + (succeeded ? " succeeded, but " : " failed for " + CHANGE_WITHIN.toSeconds() + " s: ")
                + problem);
    }

    private List<String> runningLeaderFirst() {
        return Stream.concat(cluster.leader().stream(), cluster.names().stream())
                .distinct()
                .filter(node -> cluster.pid(node).isPresent())
                .toList();
    }

    /** The node that joins or leaves is asked only if it leads, and last, since it may know least of the change. */
    private Map<String, Boolean> members(List<String> running, String subject) throws IOException {
        IOException failure = new IOException("no node answers");
        for (String node : Stream.concat(
                        running.stream().filter(one -> !one.equals(subject)),
                        cluster.leader().filter(subject::equals).stream())
                .toList()) {
            try {
                if (cluster.nodes().answers(node, ANSWERS_WITHIN)) {
                    Map<String, Boolean> members = store.actions().members(node);
                    if (members.containsKey(node)) {
                        return members;
                    }
                    failure = new IOException(node + " does not list itself among the members " + members.keySet());
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private Request request(OperatorAction action, String node, String via, long keep) throws IOException {
        return new Request(action, node, via, cluster.get(DataFiles.class).data(node), keep);
    }

    private String perform(Request request) throws IOException {
        OperatorAction action = request.action();
        if (!store.declared().contains(action)) {
            throw new IOException("the store does not declare the operator action " + action.text());
        }
        return MomentSources.send(cluster, action.work(), action.text(), request.node(), request.node(), () -> {
            if (store.actions() instanceof VerifiedActions verified) {
                return verified.performAndVerify(request);
            }
            store.actions().perform(request);
            return "";
        });
    }

    /** Sends a request that the history does not show, and reports it to the triggers unless this class will. */
    static String announced(
            Capabilities cluster,
            Moment.Work work,
            String name,
            String node,
            String subject,
            MomentSources.Unrecorded request)
            throws IOException {
        return cluster.find(DeclaredOperators.class).isPresent()
                ? request.send()
                : MomentSources.send(cluster, work, name, node, subject, request);
    }
}
