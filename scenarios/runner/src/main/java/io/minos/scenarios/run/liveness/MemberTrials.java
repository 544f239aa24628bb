package io.minos.scenarios.run.liveness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the bare majorities that must commit a write, until each member has been part of one. Two trials cover a
 * sound cluster of any size. The leader is never paused, because an election may cure a member.
 */
final class MemberTrials {
    /** The time for a first trial, unless the store guarantees that any majority serves. It may need all its nodes. */
    private static final Duration BRIEFLY = Duration.ofSeconds(2);
    /** A store that needs no majority acknowledges a write as quickly as ever. */
    private static final Duration CONTROL = Duration.ofMillis(700);

    /** The cluster on which the trials run. */
    interface Cluster {
        Duration recoveryBound();

        Optional<String> leader();

        /** Returns how the other nodes fare while these are paused. */
        Outcome writeWithout(List<String> paused, Duration within) throws InterruptedException;

        /** Lets all nodes run for this time. */
        void rest(Duration time) throws InterruptedException;
    }

    enum Outcome {
        COMMITTED,
        FAILED,
        ABANDONED
    }

    private final Cluster cluster;
    private final List<String> suspects;
    private final boolean isGuaranteed;
    private final Set<String> unshown;
    /** The nodes without which a trial has failed. */
    private final Set<String> missed = new HashSet<>();
    /** The nodes without which a trial has committed. */
    private final Set<String> dispensable = new HashSet<>();

    /**
     * @param suspects all members, those with the latest faults first
     * @param isGuaranteed whether the store declares that any majority serves
     */
    MemberTrials(Cluster cluster, List<String> suspects, boolean isGuaranteed) {
        this.cluster = cluster;
        this.suspects = List.copyOf(suspects);
        this.isGuaranteed = isGuaranteed;
        unshown = new HashSet<>(suspects);
    }

    /** Returns how many nodes a trial pauses. The control pauses one more. */
    static int minority(int nodes) {
        return (nodes - 1) / 2;
    }

    /**
     * Each round shows a further member or misses a further node, so the rounds end.
     *
     * @param pausedMax there is no control if it would pause more nodes
     */
    void perform(int pausedMax) throws InterruptedException {
        List<List<String>> failed = new ArrayList<>();
        for (List<String> paused = nextMinority(); !paused.isEmpty(); paused = nextMinority()) {
            Outcome outcome = isGuaranteed ? insist(paused) : cluster.writeWithout(paused, BRIEFLY);
            if (outcome == Outcome.COMMITTED) {
                unshown.retainAll(paused);
                dispensable.addAll(paused);
            } else if (outcome == Outcome.ABANDONED || isGuaranteed) {
                return;
            } else {
                missed.addAll(paused);
                failed.add(paused);
            }
        }
        // One bare majority has served, so the store does not need all its nodes. The other may only be slow.
        if (!failed.isEmpty() && !unshown.isEmpty() && unshown.size() < suspects.size()) {
            if (insist(failed.get(0)) != Outcome.COMMITTED) return;
        }
        if (!dispensable.isEmpty() && minority(suspects.size()) < pausedMax) {
            cluster.writeWithout(oneTooMany(), CONTROL);
        }
    }

    /** Returns the nodes whose pause leaves one less than a majority. The trials show nothing if those commit too. */
    private List<String> oneTooMany() {
        String leader = cluster.leader().orElse("");
        return suspects.stream()
                .filter(node -> !node.equals(leader))
                .sorted(Comparator.comparing(node -> !dispensable.contains(node)))
                .limit(minority(suspects.size()) + 1L)
                .sorted()
                .toList();
    }

    /**
     * A member may need the paused nodes to finish its recovery, as one does that has returned without a vote and is
     * yet to be promoted. So the whole cluster gets the rest of the bound before the trial that can be a violation.
     */
    private Outcome insist(List<String> paused) throws InterruptedException {
        Duration bound = cluster.recoveryBound();
        // Some stores go on without a silent node only after they have excluded it.
        Duration patience = bound.dividedBy(4);
        Outcome first = cluster.writeWithout(paused, patience);
        if (first != Outcome.FAILED) return first;
        cluster.rest(bound.minus(patience));
        return cluster.writeWithout(paused, bound);
    }

    /** Returns the nodes to pause next, or none if no further trial can show a member. */
    private List<String> nextMinority() {
        if (unshown.isEmpty()) return List.of();
        int size = minority(suspects.size());
        String leader = cluster.leader().orElse("");
        List<String> minority = suspects.stream()
                .filter(node -> !node.equals(leader))
                .sorted(Comparator.<String, Boolean>comparing(missed::contains)
                        .thenComparing(unshown::contains)
                        .thenComparingInt(node -> -suspects.indexOf(node)))
                .limit(size)
                .sorted()
                .toList();
        return missed.containsAll(minority) || minority.containsAll(unshown) ? List.of() : minority;
    }
}
