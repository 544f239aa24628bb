package io.minos.checker.measure.liveness;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.verdict.Anomaly;
import java.util.List;
import java.util.Optional;

/** Judges the {@linkplain MemberTrial trials} in which a bare majority had to commit a write. */
final class MemberTrialCheck {
    private final History history;
    private final List<MemberTrial> trials;

    MemberTrialCheck(History history) {
        this.history = history;
        trials = MemberTrial.of(history);
    }

    /** Returns whether the node was part of a bare majority that committed a write. */
    boolean shows(String node) {
        return !commitsWithoutMajority()
                && trials.stream()
                        .anyMatch(trial ->
                                trial.hasCommitted() && trial.majority().contains(node));
    }

    /** If fewer nodes can commit a write, a bare majority may have done so without one of its members. */
    private boolean commitsWithoutMajority() {
        return trials.stream().anyMatch(trial -> trial.hasCommitted() && trial.isControl());
    }

    /** Returns why the trials do not show every member, if the history says so. */
    Optional<String> obstacle() {
        if (commitsWithoutMajority()) return Optional.of("the store also commits writes without a majority");
        return MemberTrial.skipReason(history)
                .or(() -> trials.stream()
                        .filter(trial -> !trial.hasCommitted())
                        .findFirst()
                        .map(trial -> "no write succeeded while " + werePaused(trial)));
    }

    /** Returns what the reason of a VALID adds about the trials. */
    String check(Ruling ruling) {
        for (MemberTrial trial : trials) {
            if (trial.paused().isEmpty()) {
                judgeWholeCluster(trial, ruling);
            } else if (!trial.hasCommitted() && isPermanent(trial)) {
                judge(trial, ruling);
            }
        }
        return !trials.isEmpty()
                        && EventIndex.of(history).header().nodes().stream().allMatch(this::shows)
                ? "; each member was part of a bare majority that committed a write"
                : "";
    }

    private boolean isPermanent(MemberTrial trial) {
        return trial.waited().compareTo(RecoveryCheck.bound(history)) >= 0;
    }

    /** No trial follows one that has failed for the whole bound. */
    private Starvation starvation(MemberTrial failed) {
        return Starvation.before(history, history.notes(MemberTrial.EVENT).getLast(), failed.waited());
    }

    private void judgeWholeCluster(MemberTrial trial, Ruling ruling) {
        String outage = "committed no write for " + trial.waited().toSeconds() + " s after Minos had paused and resumed"
                + " a minority of its nodes, to show that the others have recovered (last error: " + trial.error()
                + ")";
        if (isPermanent(trial)) {
            Anomaly found = new Anomaly("no-writes", "The cluster " + outage + ".", null, List.of(), List.of())
                    .at(trial.majority());
            starvation(trial).report(found, ruling);
        } else {
            ruling.doubt("the cluster " + outage);
        }
    }

    private void judge(MemberTrial trial, Ruling ruling) {
        String leader = leaderAt(Long.MAX_VALUE);
        List<String> suspects = trial.majority().stream()
                .filter(node -> !shows(node) && !node.equals(leader))
                .toList();
        String outage = String.join(", ", trial.majority()) + " are a majority, and committed no write for "
                + trial.waited().toSeconds() + " s while " + werePaused(trial) + " (last error: " + trial.error() + ")";
        String blame = (suspects.isEmpty() ? "a member" : String.join(" or ", suspects)) + " has not recovered";
        if (trial.isGuaranteed() || hasServedWithout(trial.paused())) {
            String basis = trial.isGuaranteed()
                    ? ""
                    : " During a fault, the store took writes without "
                            + String.join(", ", trial.paused())
                            + " or without its leader. If it may need all its nodes even so,"
                            + " put guarantees: {availableWith: all} into its profile.";
            Anomaly found = new Anomaly(
                            RecoveryCheck.NEVER_CATCHES_UP,
                            "After the last fault was healed, " + blame + ": " + outage + "." + basis,
                            null,
                            List.of(),
                            List.of())
                    .at(suspects.isEmpty() ? trial.majority() : suspects);
            starvation(trial).report(found, ruling);
        } else {
            ruling.suspect(outage + ", so either " + blame + ", or the store needs " + String.join(", ", trial.paused())
                    + "; put guarantees: {availableWith: majority} or {availableWith: all} into its profile");
        }
    }

    private static String werePaused(MemberTrial trial) {
        return String.join(", ", trial.paused()) + (trial.paused().size() == 1 ? " was" : " were") + " paused";
    }

    /**
     * A store that has taken writes while these nodes were silent, or without its leader, depends on no fixed node. A
     * kill is no silence, because it closes connections, and a store may wait for a replica until that happens.
     */
    private boolean hasServedWithout(List<String> nodes) {
        return EventIndex.of(history).faults().stream()
                .filter(fault -> fault.record().effective() && (silences(fault) || fault.has(FaultTrait.CRASHES)))
                .filter(fault -> (silences(fault) && fault.targets().containsAll(nodes))
                        || (fault.targets().size() >= nodes.size()
                                && fault.targets().contains(leaderAt(fault.injectedNanos()))))
                .anyMatch(this::hasWriteDuring);
    }

    private static boolean silences(RecordedFault fault) {
        return List.of("pause", "partition").contains(fault.record().kind());
    }

    /** The writes of a partition's own targets show nothing about the other nodes. */
    private boolean hasWriteDuring(RecordedFault fault) {
        long healNanos = history.notes(F.FAULT_HEAL).stream()
                .filter(note -> LivenessNotes.value(note).path("id").asText().equals(fault.id()))
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(fault.healedNanos());
        return history.operations().stream()
                .anyMatch(one -> one.didChange()
                        && one.invokedNanos() > fault.inForceNanos()
                        && one.completedNanos() < healNanos
                        && !fault.targets().contains(String.valueOf(one.answeredBy())));
    }

    private String leaderAt(long nanos) {
        return history.notes(F.LEADER).stream()
                .filter(note -> note.timeNanos() < nanos)
                .reduce((earlier, later) -> later)
                .map(note -> LivenessNotes.value(note).path("node").asText())
                .orElse("");
    }
}
