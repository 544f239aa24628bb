package io.minos.checker.measure.liveness;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says which nodes were seen to take part again after the faults. A response that another node gave in a node's place
 * shows nothing about that node. A node has to respond itself, or belong to a bare majority that accepted a write.
 */
public final class CatchUpEvidence {

    private CatchUpEvidence() {}

    /** Returns whether the clients of every node had a success after the last heal, whichever node responded. */
    public static boolean everyClientWasServed(History history) {
        EventIndex events = EventIndex.of(history);
        long healed = events.allHealedNanos();
        Set<String> unserved = new HashSet<>(events.header().nodes());
        history.operations().stream()
                .filter(one -> one.ok() && one.invokedNanos() >= healed && RecoveryCheck.needsQuorum(one))
                .forEach(one -> unserved.remove(one.node()));
        return unserved.isEmpty();
    }

    /** Returns the nodes whose clients were served after the faults, but never demonstrably by the node itself. */
    public static List<String> unshownNodes(History history) {
        EventIndex events = EventIndex.of(history);
        boolean isRouted = RunHeader.hasClientRouting(history);
        boolean isRedirected = history.operations().stream().anyMatch(Operation::redirected);
        // A store that sends its clients to another node does not answer in that node's place.
        boolean mayForward = isRouted
                || (!isRedirected && history.run().path(RunHeader.HIDDEN_COPIES).asBoolean());
        if (events.header().nodes().size() < 2 || !(mayForward || isRedirected)) return List.of();
        var trials = new MemberTrialCheck(history);
        // The fault that leaves a bare majority is part of the proof.
        long proofNanos = history.notes(F.PHASE).stream()
                .filter(note -> LivenessNotes.value(note).path("name").asText().equals(LivenessNotes.MAJORITY))
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        List<RecordedFault> faults = events.faultsAfterAgeing().stream()
                .filter(fault ->
                        fault.wasInjected() && !fault.targets().isEmpty() && fault.injectedNanos() < proofNanos)
                .toList();
        if (faults.isEmpty() || !everyClientWasServed(history)) return List.of();
        return events.header().nodes().stream()
                .filter(node -> {
                    long since = faults.stream()
                            .mapToLong(fault ->
                                    fault.targets().contains(node) ? fault.healedNanos() : fault.injectedNanos())
                            .max()
                            .orElseThrow();
                    return (mayForward || !respondedItself(history, node, since))
                            && !trials.shows(node)
                            && !MajorityProgress.neededForWrite(history, node, since);
                })
                .toList();
    }

    /** Returns the words that qualify a recovery, if {@link #unshownNodes} has returned these nodes. */
    public static String words(List<String> unshown) {
        return "it was not shown that " + String.join(", ", unshown)
                + " caught up, since other nodes may have responded" + " in " + (unshown.size() == 1 ? "its" : "their")
                + " place";
    }

    /** Returns what the reason of a VALID adds about the {@link #unshownNodes}, and why no trial has shown them. */
    static String qualification(History history) {
        List<String> unshown = unshownNodes(history);
        if (unshown.isEmpty()) return "";
        Optional<String> obstacle = history.run().has("attached")
                ? Optional.of("Minos pauses no member of an existing cluster for that")
                : new MemberTrialCheck(history).obstacle();
        return "; " + words(unshown) + obstacle.map(reason -> ", and " + reason).orElse("");
    }

    /** A follower's own copy counts in a final read, since the check of convergence compares that with the others. */
    private static boolean respondedItself(History history, String node, long sinceNanos) {
        return history.operations().stream()
                .anyMatch(one -> one.ok()
                        && one.invokedNanos() >= sinceNanos
                        && node.equals(one.answeredBy())
                        && (RecoveryCheck.needsQuorum(one) || one.f().equals(F.FINAL_READ)));
    }
}
